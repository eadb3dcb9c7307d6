package io.kodama.platform.db.embedded;

import io.kodama.platform.runtime.FileOwner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds the command prefix that drops root privileges, because PostgreSQL refuses to run as root.
 */
final class PrivilegeDrop {

  /**
   * A user namespace without mappings. Inside it, PostgreSQL and all files appear to belong to
   * {@code nobody}. To the kernel the process is still root, so it can access a data directory that
   * only root may open.
   */
  private static final List<String> NAMESPACE = List.of("unshare", "-U");

  /**
   * The fallback where namespaces are unavailable, as in most containers: run as {@code nobody},
   * with the capability to bypass file permissions.
   */
  private static final List<String> NOBODY =
      List.of(
          "setpriv",
          "--reuid=65534",
          "--regid=65534",
          "--clear-groups",
          "--securebits=+no_setuid_fixup", // otherwise access(2) ignores the capability
          "--inh-caps=+dac_override",
          "--ambient-caps=+dac_override");

  /** The first prefix that works is used. */
  static final List<List<String>> PREFIXES = List.of(NAMESPACE, NOBODY);

  private PrivilegeDrop() {}

  /** Returns whether this process runs as root on Linux. */
  static boolean isNeeded() {
    return "root".equals(System.getProperty("user.name"))
        && System.getProperty("os.name", "").startsWith("Linux");
  }

  /**
   * Returns the prefix, which is empty if this process is not root. Runs a test command, which
   * takes a few milliseconds.
   */
  static List<String> prefix() {
    return isNeeded()
        ? PREFIXES.stream()
            .filter(candidate -> works(candidate, "true"))
            .findFirst()
            .orElse(NAMESPACE)
        : List.of();
  }

  /**
   * Returns the prefix with which root runs PostgreSQL as the directory's owner, so that the files
   * keep their owner. Returns empty if the owner is root, has no username (which PostgreSQL
   * requires) or cannot access the directory.
   */
  static Optional<List<String>> prefixForOwner(FileOwner owner, Path folder) {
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

  private static boolean works(List<String> prefix, String... testCommand) {
    List<String> command = new ArrayList<>(prefix);
    command.addAll(List.of(testCommand));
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
