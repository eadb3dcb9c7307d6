package io.kodama.verify.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.verify.fault.Schedule.Planned;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class ScheduleTest {

  private static final List<FaultKind> ALL = FaultKind.ofCluster();

  @Test
  void shouldBeTheSameForTheSameSeed() {
    assertThat(Schedule.draw(7, 600, ALL)).isEqualTo(Schedule.draw(7, 600, ALL));
    assertThat(Schedule.draw(8, 600, ALL)).isNotEqualTo(Schedule.draw(7, 600, ALL));
  }

  @Test
  void shouldGiveEveryKindItsTurnInTenMinutes() {
    for (long seed = 0; seed < 20; seed++) {
      assertThat(Schedule.draw(seed, 600, ALL).faults()).extracting(Planned::kind).containsAll(ALL);
    }
  }

  @Test
  void shouldHaveEachKindOnceInARound() {
    assertThat(Schedule.round(7, ALL)).isEqualTo(Schedule.round(7, ALL));
    assertThat(Schedule.round(7, ALL).faults())
        .extracting(Planned::kind)
        .containsExactlyInAnyOrderElementsOf(ALL)
        .isNotEqualTo(ALL);
  }

  @Test
  void shouldHaveFaultsThatOverlap() {
    List<Planned> faults = Schedule.draw(1, 600, ALL).faults();
    long overlapping =
        java.util.stream.IntStream.range(1, faults.size())
            .filter(
                i -> {
                  Planned before = faults.get(i - 1);
                  Duration end = before.at().plus(before.fault().lasts());
                  return end.compareTo(faults.get(i).at()) > 0;
                })
            .count();

    assertThat(overlapping).isPositive();
  }

  @Test
  void shouldLeaveTimeToRecoverAtTheEnd() {
    for (int seconds : List.of(20, 60, 120, 600)) {
      List<Planned> faults = Schedule.draw(1, seconds, ALL).faults();
      assertThat(faults).isNotEmpty();
      assertThat(faults.getLast().at()).isLessThan(Duration.ofSeconds(seconds));
    }
  }

  @Test
  void shouldReachEveryPartThatAKindMayMean() {
    Set<String> killed = new HashSet<>();
    for (long seed = 0; seed < 40; seed++) {
      Schedule.draw(seed, 60, List.of(FaultKind.KILL_RABBIT))
          .faults()
          .forEach(planned -> killed.add(planned.fault().target()));
    }

    assertThat(killed).containsExactlyInAnyOrderElementsOf(Parts.RABBITS);
  }

  @Test
  void shouldNameEveryKindOnce() {
    assertThat(ALL).extracting(FaultKind::flag).doesNotHaveDuplicates();
  }
}
