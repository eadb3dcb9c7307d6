package io.kodama.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Finds an older JDK for programs that do not run on the current one. */
final class JdkLocator {

  /** The environment variable that holds its directory, if it is not in a standard location. */
  private static final String HOME_VARIABLE = "JAVA17_HOME";

  private JdkLocator() {}

  /** Returns the {@code java} executable of the given version. */
  static Path find(int version) {
    return SystemPrograms.getenv(HOME_VARIABLE)
        .map(home -> Stream.of(Path.of(home).toAbsolutePath()))
        .orElseGet(JdkLocator::systemJdks)
        .filter(home -> isVersion(home, version))
        .map(home -> home.resolve("bin/java"))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(
            () ->
                new LocalClusterException(
                    "Java %d is also required. Install openjdk-%d-jre-headless, or set %s to its directory."
                        .formatted(version, version, HOME_VARIABLE)));
  }

  private static Stream<Path> systemJdks() {
    return Stream.concat(
        SystemPrograms.list(Path.of("/usr/lib/jvm")).stream(),
        SystemPrograms.list(Path.of("/Library/Java/JavaVirtualMachines")).stream()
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
