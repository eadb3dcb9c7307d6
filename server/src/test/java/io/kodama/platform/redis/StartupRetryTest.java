package io.kodama.platform.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.RedisException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StartupRetryTest {

  private Duration now = Duration.ZERO;
  private int attempts;
  private final StartupRetry retry =
      new StartupRetry(() -> now.toNanos(), nanos -> now = now.plusNanos(nanos));

  private String connect(int failures) {
    if (attempts++ == 0) {
      now = now.plusSeconds(60);
    }
    if (attempts <= failures) {
      throw new RedisException("timed out");
    }
    return "connected";
  }

  @Test
  void shouldRetryAfterSlowFirstAttempt() {
    assertThat(retry.connect(() -> connect(3))).isEqualTo("connected");
  }

  @Test
  void shouldFailThirtySecondsAfterFirstFailure() {
    assertThatThrownBy(() -> retry.connect(() -> connect(Integer.MAX_VALUE)))
        .hasMessage("timed out");
    assertThat(now).hasSeconds(90);
  }
}
