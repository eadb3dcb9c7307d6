package io.kodama.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Runs the verification tool against the packaged server jar. */
final class VerifyToolRunner {

  private static final Path JAR = Path.of("../server/target/kodama.jar");

  private VerifyToolRunner() {}

  /** Runs {@code verify}, asserts its exit status, and returns its output. */
  static List<String> verify(Path out, int expected, String... flags) {
    return run("verify", out, expected, flags);
  }

  /** Runs a command, asserts its exit status, and returns its output. */
  static List<String> run(String command, Path out, int expected, String... flags) {
    assertThat(JAR).as("the server's jar, built by: mvn -pl server -am package").exists();
    List<String> arguments =
        new ArrayList<>(List.of(command, "--server-jar", JAR.toString(), "--out", out.toString()));
    arguments.addAll(List.of(flags));
    StringWriter text = new StringWriter();
    CommandLine line = Main.commandLine().setOut(new PrintWriter(text));
    int status = line.execute(arguments.toArray(String[]::new));
    assertThat(status).as(() -> text + serverWarnings(out)).isEqualTo(expected);
    return text.toString().lines().toList();
  }

  /**
   * Returns the last warnings of each gateway, because the logs are deleted with the test's
   * directory.
   */
  private static String serverWarnings(Path out) {
    StringBuilder text = new StringBuilder();
    for (String name : List.of("gateway-1", "gateway-2")) {
      try (Stream<String> lines = Files.lines(out.resolve("servers").resolve(name + ".log"))) {
        lines
            .filter(line -> line.matches(".*(WARN|ERROR|Exception).*"))
            .toList()
            .reversed()
            .stream()
            .limit(5)
            .forEach(line -> text.append(name).append(": ").append(line).append('\n'));
      } catch (IOException e) {
        text.append(name).append(" has no log\n");
      }
    }
    return text.toString();
  }
}
