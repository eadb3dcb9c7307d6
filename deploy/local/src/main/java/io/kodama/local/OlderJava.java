package io.kodama.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Finds an older JDK for programs that do not run on the current one. */
final class OlderJava {

  /** The environment variable that holds its directory, if it is not in a standard location. */
  private static final String VARIABLE = "JAVA17_HOME";

  private OlderJava() {}

  /** Returns the {@code java} executable of the given version. */
  static Path find(int version) {
    return Programs.variable(VARIABLE)
        .map(home -> Stream.of(Path.of(home).toAbsolutePath()))
        .orElseGet(OlderJava::system)
        .filter(home -> isVersion(home, version))
        .map(home -> home.resolve("bin/java"))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(
            () ->
                new LocalFailure(
                    "this needs a Java %d beside the newer one: install openjdk-%d-jre-headless, or name its folder in %s"
                        .formatted(version, version, VARIABLE)));
  }

  private static Stream<Path> system() {
    return Stream.concat(
        Programs.list(Path.of("/usr/lib/jvm")).stream(),
        Programs.list(Path.of("/Library/Java/JavaVirtualMachines")).stream()
            .map(bundle -> bundle.resolve("Contents/Home")));
  }

  private static boolean isVersion(Path home, int version) {
    Path release = home.resolve("release");
    try {
      return Files.isReadable(release)
          && Files.readString(release).contains("JAVA_VERSION=\"" + version);
    } catch (IOException e) {
      return false;
    }
  }
}
