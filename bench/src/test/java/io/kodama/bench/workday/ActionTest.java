package io.kodama.bench.workday;

import static java.util.Map.entry;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ActionTest {

  /** The sum of the weights, in thousandths. */
  private static final int TOTAL = 15_435;

  @Test
  void shouldPickActionsInProportionToTheirWeights() {
    Map<Action, Long> counts =
        IntStream.range(0, TOTAL)
            .mapToObj(i -> Action.pick((i + 0.5) / TOTAL))
            .collect(groupingBy(action -> action, counting()));

    assertThat(counts)
        .containsOnly(
            entry(Action.OPEN_ROOM, 7500L),
            entry(Action.SCROLL_BACK, 2000L),
            entry(Action.LIST_ROOMS, 1000L),
            entry(Action.POST, 1000L),
            entry(Action.LIST_THREADS, 600L),
            entry(Action.OPEN_THREAD, 300L),
            entry(Action.FOLLOW_PERMALINK, 300L),
            entry(Action.RECONNECT, 140L),
            entry(Action.REACT, 130L),
            entry(Action.SEARCH, 33L),
            entry(Action.FIND_USER, 32L),
            entry(Action.NOTHING, 2400L));
  }

  @Test
  void shouldPickWeightedActionAtBothEndsOfTheRange() {
    assertThat(Action.pick(0)).isEqualTo(Action.OPEN_ROOM);
    assertThat(Action.pick(Math.nextDown(1.0))).isEqualTo(Action.NOTHING);
  }
}
