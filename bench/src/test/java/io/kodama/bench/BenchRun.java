package io.kodama.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.bench.report.Result;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;

/** The tool as a person calls it, in this process or in one of its own. */
final class BenchRun {

  /** The jar that people start. */
  static final Path JAR = Path.of("../server/target/kodama.jar");

  /** A server that the tool starts from that jar. */
  static final List<String> EMBEDDED = List.of("--embedded", "--server-jar", JAR.toString());

  private BenchRun() {}

  /** Runs a scenario to its end; it must hold, and say so in all the ways it has. */
  static Result run(Path folder, List<String> target, String scenario, String... flags)
      throws IOException {
    Result result = measure(folder, target, scenario, flags);
    assertThat(result.held()).as("%s %s", result.line(), result.notes()).isTrue();
    return result;
  }

  /** Runs a scenario to its end. It must lose no message, but may miss its speed target. */
  static Result measure(Path folder, List<String> target, String scenario, String... flags)
      throws IOException {
    Path out = folder.resolve(scenario);
    List<String> arguments = new ArrayList<>(List.of(scenario, "--out", out.toString()));
    arguments.addAll(target);
    arguments.addAll(List.of(flags));
    StringWriter text = new StringWriter();
    StringWriter errors = new StringWriter();
    CommandLine line =
        Main.commandLine().setOut(new PrintWriter(text)).setErr(new PrintWriter(errors));
    int status = line.execute(arguments.toArray(String[]::new));
    assertThat(out).as("%s%s", text, errors).exists();
    Result result = Result.read(out);
    assertThat(result.reconciliation().problems()).isEmpty();
    assertThat(status).as(text.toString()).isEqualTo(result.held() ? 0 : 1);
    assertThat(text.toString().lines().toList().getLast()).isEqualTo(result.line());
    assertThat(out.resolve("report.html")).content().contains("Reconciled:").doesNotContain("src=");
    return result;
  }

  static double figure(Result result, String name) {
    return result.figure(name).orElseThrow().value();
  }

  /**
   * Starts the tool in a process of its own.
   *
   * @param folder for its temporary files
   */
  static Process start(Path folder, List<String> arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1", // it lives for seconds
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Djava.io.tmpdir=" + folder,
                "-cp",
                classPath(),
                Main.class.getName()));
    command.addAll(arguments);
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("output.txt").toFile())
        .start();
  }

  private static String classPath() {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(entry -> Path.of(entry).toAbsolutePath().toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Ends the tool and all that it has started, whatever came of it. */
  static void end(Process tool) {
    started(tool).forEach(ProcessHandle::destroyForcibly);
    tool.destroyForcibly();
  }

  /** All that the tool has started and that still runs. */
  static List<ProcessHandle> started(Process tool) {
    return tool.descendants().filter(ProcessHandle::isAlive).toList();
  }
}
