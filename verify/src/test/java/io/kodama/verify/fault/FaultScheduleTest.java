package io.kodama.verify.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.verify.fault.FaultSchedule.ScheduledFault;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class FaultScheduleTest {

  private static final List<FaultKind> ALL = FaultKind.ofCluster();

  @Test
  void shouldBeDeterministicForSeed() {
    assertThat(FaultSchedule.random(7, 600, ALL)).isEqualTo(FaultSchedule.random(7, 600, ALL));
    assertThat(FaultSchedule.random(8, 600, ALL)).isNotEqualTo(FaultSchedule.random(7, 600, ALL));
  }

  @Test
  void shouldIncludeEveryKindWithinTenMinutes() {
    for (long seed = 0; seed < 20; seed++) {
      assertThat(FaultSchedule.random(seed, 600, ALL).faults())
          .extracting(ScheduledFault::kind)
          .containsAll(ALL);
    }
  }

  @Test
  void shouldIncludeEachKindOncePerRound() {
    assertThat(FaultSchedule.oneOfEach(7, ALL)).isEqualTo(FaultSchedule.oneOfEach(7, ALL));
    assertThat(FaultSchedule.oneOfEach(7, ALL).faults())
        .extracting(ScheduledFault::kind)
        .containsExactlyInAnyOrderElementsOf(ALL)
        .isNotEqualTo(ALL);
  }

  @Test
  void shouldIncludeOverlappingFaults() {
    List<ScheduledFault> faults = FaultSchedule.random(1, 600, ALL).faults();
    long overlapping =
        java.util.stream.IntStream.range(1, faults.size())
            .filter(
                i -> {
                  ScheduledFault before = faults.get(i - 1);
                  Duration end = before.at().plus(before.fault().duration());
                  return end.compareTo(faults.get(i).at()) > 0;
                })
            .count();

    assertThat(overlapping).isPositive();
  }

  @Test
  void shouldLeaveRecoveryTimeAtEnd() {
    for (int seconds : List.of(20, 60, 120, 600)) {
      List<ScheduledFault> faults = FaultSchedule.random(1, seconds, ALL).faults();
      assertThat(faults).isNotEmpty();
      assertThat(faults.getLast().at()).isLessThan(Duration.ofSeconds(seconds));
    }
  }

  @Test
  void shouldTargetEveryEligibleNode() {
    Set<String> killed = new HashSet<>();
    for (long seed = 0; seed < 40; seed++) {
      FaultSchedule.random(seed, 60, List.of(FaultKind.KILL_RABBIT))
          .faults()
          .forEach(planned -> killed.add(planned.fault().target()));
    }

    assertThat(killed).containsExactlyInAnyOrderElementsOf(NodeNames.RABBITS);
  }

  @Test
  void shouldHaveUniqueFlagPerKind() {
    assertThat(ALL).extracting(FaultKind::flag).doesNotHaveDuplicates();
  }
}
