package io.kodama.bench;

import static io.kodama.bench.BenchRunner.metric;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.bench.report.BenchmarkResult;
import io.kodama.bench.target.ServerUnderTest;
import io.kodama.local.KodamaProcess;
import io.kodama.local.ServerProgram;
import io.kodama.testing.TestSettings;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs small versions of the scenarios against one shared embedded server, started from the release
 * jar.
 */
@Tag("system")
class BenchIT {

  private static final String KEY = "kdm_0123456789abcdef0123456789abcdef";

  @TempDir static Path folder;
  private static KodamaProcess server;

  @BeforeAll
  static void startServer() {
    assertThat(BenchRunner.JAR)
        .as("the server's jar, built by: mvn -pl server -am package")
        .exists();
    server =
        KodamaProcess.embedded(
            folder.resolve("server"),
            ServerProgram.jar(BenchRunner.JAR),
            ServerUnderTest.settings(KEY, TestSettings.with(Map.of())));
    server.start();
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  private static List<String> target() {
    return List.of("--url", server.url().orElseThrow(), "--api-key", KEY);
  }

  private static BenchmarkResult run(String scenario, String... flags) throws Exception {
    BenchmarkResult result = BenchRunner.run(folder, target(), scenario, flags);
    assertThat(result.command())
        .startsWith("./kodama bench " + scenario + " --")
        .doesNotContain(KEY);
    return result;
  }

  @Test
  void shouldMeasureLatencyByRate() throws Exception {
    BenchmarkResult result = run("latency", "--users", "20", "--rates", "50,100", "--seconds", "1");

    assertThat(result.reconciliation().sent()).isPositive();
    assertThat(result.reconciliation().history()).isEqualTo(result.reconciliation().sent());
    assertThat(result.reconciliation().copiesDelivered())
        .isEqualTo(2 * result.reconciliation().sent());
    assertThat(metric(result, "delivered_p99_at_100")).isPositive();
  }

  @Test
  @Tag("long")
  void shouldReportCapacityWithoutLosingMessages() throws Exception {
    BenchmarkResult result =
        BenchRunner.measure(
            folder, target(), "capacity", "--users", "20", "--rates", "50,100", "--seconds", "1");

    assertThat(result.command()).startsWith("./kodama bench capacity --").doesNotContain(KEY);
    assertThat(result.reconciliation().sent()).isPositive();
    assertThat(metric(result, "capacity")).isBetween(0.0, 100.0);
    assertThat(result.held()).isEqualTo(metric(result, "capacity") > 0);
  }

  /**
   * A rate passes only if its p99 latency is at most one second, which requires an idle machine.
   */
  @Test
  @Tag("long")
  void shouldFindSustainableRate() throws Exception {
    BenchmarkResult result =
        run("capacity", "--users", "20", "--rates", "50,100", "--seconds", "1");

    assertThat(metric(result, "capacity")).isPositive();
  }

  @Test
  @Tag("long")
  void shouldDrainBurst() throws Exception {
    BenchmarkResult result = run("burst", "--users", "20", "--messages", "2000");

    assertThat(result.reconciliation().sent()).isGreaterThanOrEqualTo(2000);
    assertThat(metric(result, "drain_seconds")).isPositive();
    assertThat(compare("burst", "burst"))
        .containsPattern("time to drain 2,000 messages .* s +1\\R");
  }

  private static String compare(String before, String after) {
    StringWriter text = new StringWriter();
    String[] arguments = {
      "compare", folder.resolve(before).toString(), folder.resolve(after).toString()
    };

    int status = Main.commandLine().setOut(new PrintWriter(text)).execute(arguments);

    assertThat(status).isZero();
    return text.toString();
  }

  @Test
  @Tag("long")
  void shouldDeliverToConnectionsOfSeveralGeneratorProcesses() throws Exception {
    BenchmarkResult result =
        run("connections", "--users", "350", "--processes", "2", "--seconds", "1");
    int all = 350;

    assertThat(metric(result, "online")).isEqualTo(all);
    assertThat(metric(result, "success")).isEqualTo(100);
    assertThat(result.reconciliation().copiesDelivered()).isEqualTo(all);
  }

  @Test
  @Tag("long")
  void shouldFanOutToAllRoomMembers() throws Exception {
    BenchmarkResult result = run("fanout", "--users", "200", "--messages", "50");

    assertThat(metric(result, "last_p99")).isPositive();
    assertThat(result.reconciliation().copiesDelivered())
        .isEqualTo(200 * result.reconciliation().sent());
  }

  @Test
  @Tag("long")
  void shouldCountLiveEventsForEveryServer() throws Exception {
    BenchmarkResult result = run("events", "--users", "20", "--seconds", "1", "--warm-up", "0");

    List<List<String>> rows = result.tables().getFirst().rows();
    assertThat(rows).map(List::getFirst).contains("Kodama", "baseline server");
    assertThat(rows).allSatisfy(row -> assertThat(row.subList(1, 5)).doesNotContain("0", ""));
    assertThat(rows.getLast().getLast()).as("messages lost in the baseline").isEqualTo("0");
  }

  @Test
  @Tag("long")
  void shouldDeliverLatestRetainedValues() throws Exception {
    for (String scenario : List.of("game", "prices")) {
      BenchmarkResult result = run(scenario, "--users", "20", "--seconds", "1", "--warm-up", "0");

      assertThat(metric(result, "offered")).isEqualTo(scenario.equals("game") ? 4_000 : 100);
      assertThat(metric(result, "received")).isPositive();
    }
  }

  @Test
  @Tag("long")
  void shouldRunSoakScenario() throws Exception {
    BenchmarkResult result = run("soak", "--users", "30", "--seconds", "2");

    assertThat(result.reconciliation().events()).containsKey("lost connections");
  }

  @Test
  void shouldStopChildProcessesWhenKilled() throws Exception {
    Path directory = Files.createDirectory(folder.resolve("killed"));
    List<String> arguments = new ArrayList<>(List.of("connections", "--seconds", "600"));
    arguments.addAll(target());
    arguments.addAll(List.of("--users", "20", "--processes", "2"));
    Process tool = BenchRunner.start(directory, arguments);
    try {
      await()
          .atMost(Duration.ofMinutes(2))
          .until(
              () ->
                  Files.readString(directory.resolve("output.txt"))
                      .contains("all connections requested"));
      List<ProcessHandle> children = BenchRunner.liveDescendants(tool);
      assertThat(children).hasSize(2);

      tool.destroyForcibly(); // SIGKILL: no shutdown hook runs

      await().until(() -> children.stream().noneMatch(ProcessHandle::isAlive));
    } finally {
      BenchRunner.kill(tool);
    }
  }

  @Test
  void shouldListScenariosInUsage() {
    StringWriter text = new StringWriter();

    int status = Main.commandLine().setOut(new PrintWriter(text)).execute();

    assertThat(status).isZero();
    assertThat(text.toString())
        .contains(
            "latency", "capacity", "burst", "overload", "connections", "fanout", "storm", "soak")
        .contains("history", "compare", "jmh")
        .doesNotContain("generator ");
  }
}
