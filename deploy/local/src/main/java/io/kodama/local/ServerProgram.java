package io.kodama.local;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How to launch the server: from the release jar, or from the test class path before a jar is
 * built.
 *
 * @param javaArguments the arguments between the JVM flags and the server's arguments
 */
public record ServerProgram(List<String> javaArguments) {

  private static final String MAIN_CLASS = "io.kodama.app.cli.Main";

  public ServerProgram {
    javaArguments = List.copyOf(javaArguments);
  }

  /** Returns this program with additional JVM options, which override the launcher's. */
  public ServerProgram withOptions(List<String> options) {
    return new ServerProgram(Stream.concat(options.stream(), javaArguments.stream()).toList());
  }

  /**
   * Launches the server's jar. Uses the class archive of an earlier run if there is one, which
   * halves the startup time. The JVM ignores an incompatible archive. Tests name an AOT cache to
   * use instead in {@code TEST_AOT_CACHE}.
   */
  public static ServerProgram jar(Path jar) {
    Path program = jar.toAbsolutePath();
    String cache = System.getenv("TEST_AOT_CACHE");
    if (cache != null) {
      return new ServerProgram(
          List.of(
              "-XX:AOTCache=" + cache,
              "-Xlog:aot*=off",
              "-Xlog:cds=off",
              "-jar",
              program.toString()));
    }
    Path archive = program.resolveSibling("kodama.jsa");
    return Files.isReadable(archive)
        ? new ServerProgram(
            List.of(
                "-XX:SharedArchiveFile=" + archive,
                "-Xshare:auto",
                "-Xlog:cds=off",
                "-Xlog:cds+dynamic=off",
                "-jar",
                program.toString()))
        : new ServerProgram(List.of("-jar", program.toString()));
  }

  /**
   * Returns the server under test. Maven names the jar that it has just built in the system
   * property {@code kodama.test.jar}, because a jar starts faster. Otherwise, as in an IDE, the
   * server runs from the class path of this JVM, with the C1 compiler only.
   */
  public static ServerProgram underTest() {
    String jar = System.getProperty("kodama.test.jar");
    if (jar != null) {
      return jar(Path.of(jar));
    }
    String classPath =
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(entry -> Path.of(entry).toAbsolutePath().toString())
            .collect(Collectors.joining(File.pathSeparator));
    return new ServerProgram(List.of("-XX:TieredStopAtLevel=1", "-cp", classPath, MAIN_CLASS));
  }
}
