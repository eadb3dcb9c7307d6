package io.kodama.verify.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class FaultSummaryTest {

  private static FaultResult outcome(FaultKind kind, int began, int over, double recovery) {
    return new FaultResult(
        kind,
        "target",
        Duration.ofSeconds(began),
        Duration.ofSeconds(over),
        Optional.of(Duration.ofMillis((long) (recovery * 1000))),
        Optional.empty(),
        "");
  }

  @Test
  void shouldEvaluateGoalOnIsolatedFaultsOnly() {
    FaultResult alone = outcome(FaultKind.KILL_API, 0, 5, 4);
    FaultResult overlapped = outcome(FaultKind.KILL_API, 20, 50, 30);
    FaultResult other = outcome(FaultKind.KILL_REDIS, 30, 35, 2);
    List<FaultResult> all = List.of(alone, overlapped, other);

    FaultSummary outcomes = FaultSummary.of(FaultKind.KILL_API, List.of(alone, overlapped), all);

    assertThat(outcomes.worstOverlapping()).contains(Duration.ofSeconds(30));
    assertThat(outcomes.worstIsolated()).contains(Duration.ofSeconds(4));
    assertThat(outcomes.row()).contains("met");
  }

  @Test
  void shouldReportMissedGoal() {
    FaultResult slow = outcome(FaultKind.KILL_GATEWAY, 0, 5, 4);

    assertThat(FaultSummary.of(FaultKind.KILL_GATEWAY, List.of(slow), List.of(slow)).row())
        .contains("≤ 3 s: **missed**");
  }

  @Test
  void shouldReportMissingRecovery() {
    FaultResult stuck =
        new FaultResult(
            FaultKind.DB_CUT,
            "postgres",
            Duration.ZERO,
            Duration.ofSeconds(90),
            Optional.empty(),
            Optional.empty(),
            "");

    assertThat(FaultSummary.of(FaultKind.DB_CUT, List.of(stuck), List.of(stuck)).row())
        .contains("no recovery within 90 s, 1 times");
  }

  @Test
  void shouldReportSkippedFault() {
    FaultResult impossible =
        new FaultResult(
            FaultKind.CLOCK,
            "worker-2",
            Duration.ZERO,
            Duration.ZERO,
            Optional.empty(),
            Optional.empty(),
            "clocks cannot be set");

    assertThat(FaultSummary.of(FaultKind.CLOCK, List.of(impossible), List.of(impossible)).row())
        .contains("not injected")
        .contains("clocks cannot be set");
  }
}
