package io.kodama.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import io.kodama.verify.fault.FaultKind;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Short end-to-end runs against the packaged server jar. A one-minute run with a few faults is part
 * of every test run; the others are tagged as long.
 */
@Tag("system")
@Tag("faults")
@Requires({Program.NGINX, Program.POSTGRESQL, Program.RABBITMQ, Program.REDIS})
class VerifyIT {

  @TempDir Path folder;

  @Test
  void shouldHoldAllGuaranteesUnderCommonFaults() {
    assertGuaranteesHold("35", "100", "kill-gateway,kill-worker,db-cut,redis-flush,client-flap");
  }

  @Test
  @Tag("long")
  void shouldHoldAllGuaranteesUnderEveryFaultKind() {
    assertGuaranteesHold(
        "120",
        "150",
        String.join(",", FaultKind.ofCluster().stream().map(FaultKind::flag).toList()));
  }

  @Test
  @Tag("long")
  void shouldHoldAllGuaranteesWithCassandraStore() {
    assertGuaranteesHold(
        "120",
        "30",
        "kill-gateway,kill-worker,kill-cassandra,cassandra-silent",
        "--store",
        "cassandra");
  }

  @Test
  @Tag("long")
  void shouldHoldAllGuaranteesWithMessageCheck() {
    assertGuaranteesHold(
        "35", "100", "kill-gateway,kill-worker,db-cut,redis-flush,client-flap", "--message-check");
  }

  private void assertGuaranteesHold(String seconds, String rate, String faults, String... more) {
    Stream<String> usual =
        Stream.of(
            "--seconds",
            seconds,
            "--rate",
            rate,
            "--users",
            "16",
            "--seed",
            "1",
            "--faults",
            faults);
    List<String> lines =
        VerifyToolRunner.verify(
            folder, 0, Stream.concat(usual, Stream.of(more)).toArray(String[]::new));

    assertThat(lines.getLast())
        .startsWith("HELD seed 1: ")
        .contains(" 22 guarantees held, 0 broken");
    assertThat(lines).filteredOn(line -> line.contains(" held ")).hasSize(22);
    assertThat(lines).noneMatch(line -> line.contains(" held     0 checked"));
    assertThat(folder.resolve("reliability.md"))
        .content()
        .contains("| `kill-gateway` |")
        .doesNotContain("@")
        .doesNotContain("kdm_");
  }

  @Test
  @Tag("long")
  void shouldHoldAllGuaranteesDuringRollingUpgrade() {
    List<String> lines =
        VerifyToolRunner.verify(
            folder,
            0,
            "--upgrade-from=0.5.0",
            "--seconds=24",
            "--rate=30",
            "--users=12",
            "--seed=1");

    assertThat(lines.getLast()).contains(" 7 faults, 23 guarantees held, 0 broken");
    assertThat(lines).noneMatch(line -> line.contains(" 0 checked"));
  }

  @Test
  void shouldRejectUnsupportedUpgrade() {
    VerifyToolRunner.verify(folder, 2, "--upgrade-from=0.4.0");
    VerifyToolRunner.verify(folder, 2, "--upgrade-from=latest");
    VerifyToolRunner.verify(folder, 2, "--upgrade-from=0.5.0", "--embedded");
    VerifyToolRunner.verify(folder, 1, "--upgrade-from=0.5.99");
  }

  @Test
  void shouldRejectUnknownFault() {
    VerifyToolRunner.verify(folder, 2, "--faults", "kill-everything");
  }

  @Test
  void shouldListOnlyApplicableCassandraFaults() {
    assertThat(listCassandraFaults()).isEmpty();
    assertThat(listCassandraFaults("--store", "cassandra")).hasSize(6).contains("cassandra-cut");
    assertThat(listCassandraFaults("--store", "cassandra", "--cassandra-nodes", "3"))
        .containsExactly("kill-cassandra", "pause-cassandra", "restart-cassandra");
    VerifyToolRunner.verify(folder, 2, "--cassandra-nodes", "3");
    VerifyToolRunner.verify(folder, 2, "--store", "cassandra", "--cassandra-nodes", "2");
  }

  private List<String> listCassandraFaults(String... flags) {
    String[] listing = Stream.concat(Stream.of("--list"), Stream.of(flags)).toArray(String[]::new);
    return VerifyToolRunner.verify(folder, 0, listing).stream()
        .map(line -> line.substring(0, line.indexOf(' ')))
        .filter(fault -> fault.contains("cassandra"))
        .toList();
  }
}
