package io.kodama.bench;

import static io.kodama.bench.BenchRun.figure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.bench.report.Result;
import io.kodama.bench.target.Target;
import io.kodama.local.KodamaProcess;
import io.kodama.local.ServerProgram;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
    assertThat(BenchRun.JAR).as("the server's jar, built by: mvn -pl server -am package").exists();
    server =
        KodamaProcess.embedded(
            folder.resolve("server"), ServerProgram.jar(BenchRun.JAR), Target.settings(KEY));
    server.start();
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  private static List<String> target() {
    return List.of("--url", server.url().orElseThrow(), "--api-key", KEY);
  }

  private static Result run(String scenario, String... flags) throws Exception {
    Result result = BenchRun.run(folder, target(), scenario, flags);
    assertThat(result.command())
        .startsWith("./kodama bench " + scenario + " --")
        .doesNotContain(KEY);
    return result;
  }

  @Test
  void shouldMeasureLatencyByRate() throws Exception {
    Result result = run("latency", "--users", "20", "--rates", "50,100", "--seconds", "1");

    assertThat(result.reconciliation().sent()).isPositive();
    assertThat(result.reconciliation().history()).isEqualTo(result.reconciliation().sent());
    assertThat(result.reconciliation().copiesDelivered())
        .isEqualTo(2 * result.reconciliation().sent());
    assertThat(figure(result, "delivered_p99_at_100")).isPositive();
  }

  @Test
  void shouldReportCapacityWithoutLosingMessages() throws Exception {
    Result result =
        BenchRun.measure(
            folder, target(), "capacity", "--users", "20", "--rates", "50,100", "--seconds", "1");

    assertThat(result.command()).startsWith("./kodama bench capacity --").doesNotContain(KEY);
    assertThat(result.reconciliation().sent()).isPositive();
    assertThat(figure(result, "capacity")).isBetween(0.0, 100.0);
    assertThat(result.held()).isEqualTo(figure(result, "capacity") > 0);
  }

  /**
   * A rate passes only if its p99 latency is at most one second, which requires an idle machine.
   */
  @Test
  @Tag("long")
  void shouldFindARateThatHolds() throws Exception {
    Result result = run("capacity", "--users", "20", "--rates", "50,100", "--seconds", "1");

    assertThat(figure(result, "capacity")).isPositive();
  }

  @Test
  void shouldDrainABurst() throws Exception {
    Result result = run("burst", "--users", "20", "--messages", "2000");

    assertThat(result.reconciliation().sent()).isGreaterThanOrEqualTo(2000);
    assertThat(figure(result, "drain_seconds")).isPositive();
    assertThat(compare("burst", "burst")).containsPattern("2000 messages drained in .* s +1\\R");
  }

  private static String compare(String before, String after) {
    StringWriter text = new StringWriter();
    String[] places = {
      "compare", folder.resolve(before).toString(), folder.resolve(after).toString()
    };

    int status = Main.commandLine().setOut(new PrintWriter(text)).execute(places);

    assertThat(status).isZero();
    return text.toString();
  }

  @Test
  void shouldKeepConnectionsInSeveralProcessesAndReachAll() throws Exception {
    Result result = run("connections", "--users", "350", "--processes", "2", "--seconds", "1");
    int all = 350;

    assertThat(figure(result, "online")).isEqualTo(all);
    assertThat(figure(result, "success")).isEqualTo(100);
    assertThat(result.reconciliation().copiesDelivered()).isEqualTo(all);
  }

  @Test
  void shouldReachAWholeRoom() throws Exception {
    Result result = run("fanout", "--users", "200", "--messages", "50");

    assertThat(figure(result, "last_p99")).isPositive();
    assertThat(result.reconciliation().copiesDelivered())
        .isEqualTo(200 * result.reconciliation().sent());
  }

  @Test
  void shouldCountEveryLiveEventOfEveryServer() throws Exception {
    Result result = run("events", "--users", "20", "--seconds", "1", "--warm-up", "0");

    List<List<String>> rows = result.tables().getFirst().rows();
    assertThat(rows).map(List::getFirst).contains("Kodama", "a bare loop");
    assertThat(rows).allSatisfy(row -> assertThat(row.subList(1, 5)).doesNotContain("0", ""));
    assertThat(rows.getLast().getLast()).as("lost by the bare loop").isEqualTo("0");
  }

  @Test
  void shouldLiveADayInSmall() throws Exception {
    Result result = run("soak", "--users", "30", "--seconds", "2");

    assertThat(result.reconciliation().events()).containsKey("lost connections");
  }

  @Test
  void shouldEndItsChildrenWhenItIsKilled() throws Exception {
    Path place = Files.createDirectory(folder.resolve("killed"));
    List<String> arguments = new ArrayList<>(List.of("connections", "--seconds", "600"));
    arguments.addAll(target());
    arguments.addAll(List.of("--users", "20", "--processes", "2"));
    Process tool = BenchRun.start(place, arguments);
    try {
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> Files.readString(place.resolve("output.txt")).contains("all asked"));
      List<ProcessHandle> children = BenchRun.started(tool);
      assertThat(children).hasSize(2);

      tool.destroyForcibly(); // SIGKILL: no shutdown hook runs

      await().until(() -> children.stream().noneMatch(ProcessHandle::isAlive));
    } finally {
      BenchRun.end(tool);
    }
  }

  @Test
  void shouldSayWhatThereIs() {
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
