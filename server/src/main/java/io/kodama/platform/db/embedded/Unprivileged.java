package io.kodama.platform.db.embedded;

import io.kodama.platform.runtime.FileOwner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What stands before a command of PostgreSQL when we are root, because PostgreSQL refuses to run as
 * root.
 */
final class Unprivileged {

  /**
   * A user namespace without any mapping. In it PostgreSQL sees itself, and all our files, as
   * nobody; to the kernel it is still root outside, so that it reaches a data folder that only root
   * may open.
   */
  private static final List<String> NAMESPACE = List.of("unshare", "-U");

  /**
   * Where there are no namespaces to be had, as in most containers: really nobody, whom no
   * permissions of files keep out.
   */
  private static final List<String> NOBODY =
      List.of(
          "setpriv",
          "--reuid=65534",
          "--regid=65534",
          "--clear-groups",
          "--securebits=+no_setuid_fixup", // or access(2) would not heed the capability
          "--inh-caps=+dac_override",
          "--ambient-caps=+dac_override");

  /** The first that works is taken. */
  static final List<List<String>> WAYS = List.of(NAMESPACE, NOBODY);

  private Unprivileged() {}

  /** Whether we are root. */
  static boolean isNeeded() {
    return "root".equals(System.getProperty("user.name"))
        && System.getProperty("os.name", "").startsWith("Linux");
  }

  /** Nothing when we are not root. Asks the system, which takes some milliseconds. */
  static List<String> prefix() {
    return isNeeded()
        ? WAYS.stream().filter(way -> works(way, "true")).findFirst().orElse(NAMESPACE)
        : List.of();
  }

  /**
   * How root has PostgreSQL run as the user whose server it is, so that its files stay theirs.
   * Nothing when that user is root too, has no name, which PostgreSQL asks for, or cannot reach the
   * folder.
   */
  static Optional<List<String>> as(FileOwner owner, Path folder) {
    List<String> prefix =
        List.of(
            "setpriv",
            "--reuid=" + Integer.toUnsignedString(owner.user()),
            "--regid=" + Integer.toUnsignedString(owner.group()),
            "--clear-groups");
    return isNeeded()
            && !owner.isRoot()
            && works(prefix, "sh", "-c", "id -un && test -w \"$0\"", folder.toString())
        ? Optional.of(prefix)
        : Optional.empty();
  }

  private static boolean works(List<String> prefix, String... trial) {
    List<String> command = new ArrayList<>(prefix);
    command.addAll(List.of(trial));
    try {
      return new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start()
              .waitFor()
          == 0;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
