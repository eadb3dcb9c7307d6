package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.platform.outbound.PushOutcome;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CircuitBreakersTest {

  private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - 1_000_000_000L);
  private final PushCircuitBreakers breakers = new PushCircuitBreakers(clock::get, new Random(7));
  private final PushCircuitBreakers.Breaker host = breakers.forHost("push.example");

  private void fail(int times) {
    for (int i = 0; i < times; i++) {
      host.recordOutcome(new PushOutcome.RetryLater("busy", null));
    }
  }

  private void advance(Duration time) {
    clock.addAndGet(time.toNanos());
  }

  @Test
  void shouldOpenAfterRepeatedFailures() {
    fail(4);
    assertThat(host.remainingOpenTime()).isZero();
    fail(1);
    assertThat(host.remainingOpenTime()).isPositive();
    assertThat(breakers.forHost("other.example").remainingOpenTime()).isZero();
  }

  @Test
  void shouldAllowOneProbeAndCloseOnSuccess() {
    fail(5);
    advance(Duration.ofSeconds(6));

    assertThat(host.remainingOpenTime()).isZero();
    assertThat(host.remainingOpenTime()).isPositive();
    host.recordOutcome(new PushOutcome.Accepted());
    assertThat(host.remainingOpenTime()).isZero();
    assertThat(host.remainingOpenTime()).isZero();
  }

  @Test
  void shouldHonorRetryAfter() {
    fail(4);
    host.recordOutcome(new PushOutcome.RetryLater("busy", Duration.ofMinutes(20)));

    assertThat(host.remainingOpenTime()).isEqualTo(Duration.ofMinutes(20));
  }

  @Test
  void shouldNotCountDeviceErrorsAgainstHost() {
    fail(4);
    host.recordOutcome(new PushOutcome.DeviceRateLimited("429", Duration.ofMinutes(1)));
    fail(4);
    host.recordOutcome(new PushOutcome.AddressMismatch("400", "look there"));
    fail(4);

    assertThat(host.remainingOpenTime()).isZero();
  }

  @Test
  void shouldBackOffUpToFiveMinutes() {
    fail(6);
    advance(Duration.ofSeconds(4));
    assertThat(host.remainingOpenTime()).isPositive();
    fail(100);
    assertThat(host.remainingOpenTime()).isBetween(Duration.ofSeconds(150), Duration.ofMinutes(5));
  }
}
