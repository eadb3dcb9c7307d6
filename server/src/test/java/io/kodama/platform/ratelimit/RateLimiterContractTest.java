package io.kodama.platform.ratelimit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import io.kodama.platform.config.Rate;
import io.kodama.platform.ratelimit.RateLimiter.Decision;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The contract of all rate limiters. */
public abstract class RateLimiterContractTest {

  /** So slow that no permit is refilled during a test. */
  protected static final Rate SLOW = Rate.perDay(5, 5);

  private static final Duration HOUR = Duration.ofHours(1);
  private static final Rate HOURLY = new Rate(1, HOUR, 2);

  /** Allows for real time that passes during a test. */
  protected static final Duration TOLERANCE = Duration.ofMinutes(2);

  /** Waits are computed in floating point and rounded up. */
  private static final Duration ROUNDING = Duration.ofMillis(1);

  /** Returns the same limiter for every call within a test. */
  protected abstract RateLimiter limiter();

  /** Simulates elapsed time for the bucket of this key. */
  protected abstract void elapse(String key, Duration time);

  @Test
  void shouldAllowBurstAndThenLimit() {
    assertThat(acquire("a", SLOW, 1)).isEqualTo(allowed());
    assertThat(acquire("a", SLOW, 4)).isEqualTo(allowed());
    assertThat(acquire("a", SLOW, 1)).isInstanceOf(Decision.Limited.class);
  }

  @Test
  void shouldAcquireAllPermitsOrNone() {
    acquire("a", SLOW, 2);

    assertThat(acquire("a", SLOW, 4)).isInstanceOf(Decision.Limited.class);
    assertThat(acquire("a", SLOW, 3)).isEqualTo(allowed());
  }

  @Test
  void shouldLimitEachKeySeparately() {
    acquire("a", SLOW, 5);

    assertThat(acquire("a", SLOW, 1)).isInstanceOf(Decision.Limited.class);
    assertThat(acquire("b", SLOW, 5)).isEqualTo(allowed());
  }

  @Test
  void shouldReportRetryAfter() {
    acquire("a", SLOW, 4);

    assertThat(acquire("a", SLOW, 3))
        .asInstanceOf(type(Decision.Limited.class))
        .extracting(Decision.Limited::retryAfter)
        .satisfies(
            wait ->
                assertThat(wait)
                    .isBetween(
                        Duration.ofDays(2).dividedBy(5).minus(TOLERANCE),
                        Duration.ofDays(2).dividedBy(5).plus(ROUNDING)));
  }

  @Test
  void shouldRefillAtRetryAfterAndNotBefore() {
    assertThat(acquire("a", HOURLY, 2)).isEqualTo(allowed());
    Decision limited = acquire("a", HOURLY, 1);
    assertThat(limited).isInstanceOf(Decision.Limited.class);
    Duration retryAfter = ((Decision.Limited) limited).retryAfter();
    assertThat(retryAfter).isBetween(HOUR.minus(TOLERANCE), HOUR.plus(ROUNDING));

    elapse("a", retryAfter.minus(TOLERANCE));
    assertThat(acquire("a", HOURLY, 1)).isInstanceOf(Decision.Limited.class);
    elapse("a", TOLERANCE);

    assertThat(acquire("a", HOURLY, 1)).isEqualTo(allowed());
    assertThat(acquire("a", HOURLY, 1)).isInstanceOf(Decision.Limited.class);
  }

  @Test
  void shouldNotAccumulateMoreThanBurst() {
    acquire("a", HOURLY, 2);

    elapse("a", HOUR.multipliedBy(30));

    assertThat(acquire("a", HOURLY, 2)).isEqualTo(allowed());
    assertThat(acquire("a", HOURLY, 1)).isInstanceOf(Decision.Limited.class);
  }

  @Test
  void shouldRejectInvalidPermitCount() {
    assertThatThrownBy(() -> limiter().acquire("a", SLOW, 6))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("burst size 5");
    assertThatThrownBy(() -> limiter().acquire("a", SLOW, 0))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void shouldNotExceedBurstUnderConcurrentRequests() {
    List<CompletionStage<Decision>> requests = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      requests.add(limiter().acquire("a", SLOW, 1));
    }

    assertThat(requests.stream().map(RateLimiterContractTest::get).filter(allowed()::equals))
        .hasSize(5);
  }

  protected final Decision acquire(String key, Rate rate, int permits) {
    return get(limiter().acquire(key, rate, permits));
  }

  protected static Decision allowed() {
    return new Decision.Allowed();
  }

  protected static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join();
  }
}
