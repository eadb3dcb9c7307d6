package io.kodama.core.gateway.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PacedFlusherTest {

  private final List<Integer> flushed = new ArrayList<>();
  private final Queue<Runnable> scheduled = new ArrayDeque<>();
  private final PacedFlusher<Integer> flusher =
      new PacedFlusher<>(flushed::add, (_, round) -> scheduled.add(round));

  private int runAllRounds() {
    int rounds = 0;
    for (; !scheduled.isEmpty(); rounds++) {
      assertThat(scheduled).hasSize(1);
      scheduled.remove().run();
    }
    return rounds;
  }

  @Test
  void shouldFlushAFewConnectionsPerRound() {
    IntStream.range(0, 1_000).forEach(flusher::add);

    scheduled.remove().run();

    assertThat(flushed).hasSize(PacedFlusher.MIN_ROUND_SIZE);
  }

  @Test
  void shouldFlushEachConnectionOnceInOrderWithinTheRoundLimit() {
    IntStream.range(0, 50_000).forEach(flusher::add);
    IntStream.range(0, 50_000).forEach(flusher::add);

    assertThat(runAllRounds()).isLessThanOrEqualTo(PacedFlusher.MAX_ROUNDS);
    assertThat(flushed).isEqualTo(IntStream.range(0, 50_000).boxed().toList());
  }

  @Test
  void shouldStartAgainAfterItWasIdle() {
    flusher.add(1);
    runAllRounds();
    flusher.add(1);

    assertThat(runAllRounds()).isEqualTo(1);
    assertThat(flushed).containsExactly(1, 1);
  }
}
