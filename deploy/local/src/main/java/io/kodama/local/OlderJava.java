package io.kodama.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a Java for programs that do not run on ours. */
final class OlderJava {

  /** Names its folder, where it is not among the system's. */
  private static final String VARIABLE = "JAVA17_HOME";

  private OlderJava() {}

  /** The program {@code java} of that version. */
  static Path find(int version) {
    Stream<Path> named = Optional.ofNullable(System.getenv(VARIABLE)).map(Path::of).stream();
    return Stream.concat(named, system())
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
    Path all = Path.of("/usr/lib/jvm");
    if (!Files.isDirectory(all)) {
      return Stream.empty();
    }
    try (Stream<Path> homes = Files.list(all)) {
      return homes.sorted().toList().stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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
