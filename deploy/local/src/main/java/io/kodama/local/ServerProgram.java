package io.kodama.local;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What runs when the server is started: the jar that people start, or the classes that a test runs
 * with, which are there before any jar is.
 *
 * @param javaArguments what stands between the JVM's flags and the server's own arguments
 */
public record ServerProgram(List<String> javaArguments) {

  private static final String MAIN_CLASS = "io.kodama.app.cli.Main";

  public ServerProgram {
    javaArguments = List.copyOf(javaArguments);
  }

  /**
   * The server's jar. Classes that an earlier run left beside it in an archive are loaded from
   * there, which halves the time to start; the JVM ignores an archive that does not fit.
   */
  public static ServerProgram jar(Path jar) {
    Path program = jar.toAbsolutePath();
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
