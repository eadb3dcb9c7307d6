package io.kodama.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.bench.report.BenchmarkResult;
import io.kodama.testing.TestSettings;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Runs the load generator's command line, in this process or in a child process. */
final class BenchRunner {

  /** The release jar of the server. */
  static final Path JAR = Path.of("../server/target/kodama.jar");

  /** Flags that start an embedded server from that jar. */
  static final List<String> EMBEDDED =
      Stream.concat(
              Stream.of("--embedded", "--server-jar", JAR.toString()),
              TestSettings.with(Map.of()).entrySet().stream().map(setting -> "--set=" + setting))
          .toList();

  private BenchRunner() {}

  /** Runs a scenario to completion and asserts that every output reports success. */
  static BenchmarkResult run(Path folder, List<String> target, String scenario, String... flags)
      throws IOException {
    BenchmarkResult result = measure(folder, target, scenario, flags);
    assertThat(result.held()).as("%s %s", result.summary(), result.notes()).isTrue();
    return result;
  }

  /** Runs a scenario to completion. It must lose no message, but may miss its speed target. */
  static BenchmarkResult measure(Path folder, List<String> target, String scenario, String... flags)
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
    BenchmarkResult result = BenchmarkResult.read(out);
    assertThat(result.reconciliation().problems()).isEmpty();
    assertThat(status).as(text.toString()).isEqualTo(result.held() ? 0 : 1);
    assertThat(text.toString().lines().toList().getLast()).isEqualTo(result.summary());
    assertThat(out.resolve("report.html")).content().contains("Reconciled:").doesNotContain("src=");
    return result;
  }

  static double metric(BenchmarkResult result, String name) {
    return result.findMetric(name).orElseThrow().value();
  }

  /**
   * Starts the load generator in a child process.
   *
   * @param folder the directory for its temporary files
   */
  static Process start(Path folder, List<String> arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1", // short-lived process
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Djava.io.tmpdir=" + folder,
                "-Dkodama.server.jar=" + JAR,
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

  /** Kills the load generator and all its descendants. */
  static void kill(Process tool) {
    liveDescendants(tool).forEach(ProcessHandle::destroyForcibly);
    tool.destroyForcibly();
  }

  /** Returns the live descendants of the load generator. */
  static List<ProcessHandle> liveDescendants(Process tool) {
    return tool.descendants().filter(ProcessHandle::isAlive).toList();
  }
}
