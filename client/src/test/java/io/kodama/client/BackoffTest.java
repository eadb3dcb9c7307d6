package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BackoffTest {

  private final Random random = new Random(1);

  @Test
  void shouldJitterUpToCeilingThatDoublesUntilCap() {
    Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(1));

    assertThat(maxDelay(backoff, 0)).isBetween(90L, 100L);
    assertThat(maxDelay(backoff, 1)).isBetween(180L, 200L);
    assertThat(maxDelay(backoff, 3)).isBetween(720L, 800L);
    assertThat(maxDelay(backoff, 4)).isBetween(900L, 1000L);
    assertThat(maxDelay(backoff, Integer.MAX_VALUE)).isBetween(900L, 1000L);
    assertThat(delays(backoff, 4).min().orElseThrow()).isBetween(1L, 100L);
  }

  @Test
  void shouldNotOverflow() {
    Backoff backoff = new Backoff(Duration.ofDays(10_000), Duration.ofDays(20_000));

    assertThat(backoff.wait(40, random)).isBetween(Duration.ZERO, Duration.ofDays(20_000));
  }

  @Test
  void shouldRejectInvalidBaseOrCap() {
    assertThatThrownBy(() -> new Backoff(Duration.ofSeconds(2), Duration.ofSeconds(1)))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new Backoff(Duration.ZERO, Duration.ofSeconds(1)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private long maxDelay(Backoff backoff, int failures) {
    return delays(backoff, failures).max().orElseThrow();
  }

  private LongStream delays(Backoff backoff, int failures) {
    return IntStream.range(0, 500).mapToLong(i -> backoff.wait(failures, random).toMillis());
  }
}
