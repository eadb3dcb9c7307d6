package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.platform.outbound.PushOutcome;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CircuitBreakersTest {

  private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - 1_000_000_000L);
  private final CircuitBreakers breakers = new CircuitBreakers(clock::get, new Random(7));
  private final CircuitBreakers.Host host = breakers.host("push.example");

  private void fail(int times) {
    for (int i = 0; i < times; i++) {
      host.answered(new PushOutcome.Later("busy", null));
    }
  }

  private void pass(Duration time) {
    clock.addAndGet(time.toNanos());
  }

  @Test
  void shouldLeaveAHostAloneThatFailedAgainAndAgain() {
    fail(4);
    assertThat(host.rest()).isZero();
    fail(1);
    assertThat(host.rest()).isPositive();
    assertThat(breakers.host("other.example").rest()).isZero();
  }

  @Test
  void shouldTryWithOneAndGoOnWhenItIsWell() {
    fail(5);
    pass(Duration.ofSeconds(6));

    assertThat(host.rest()).isZero();
    assertThat(host.rest()).isPositive();
    host.answered(new PushOutcome.Accepted());
    assertThat(host.rest()).isZero();
    assertThat(host.rest()).isZero();
  }

  @Test
  void shouldRestForAsLongAsTheServiceAskedFor() {
    fail(4);
    host.answered(new PushOutcome.Later("busy", Duration.ofMinutes(20)));

    assertThat(host.rest()).isEqualTo(Duration.ofMinutes(20));
  }

  @Test
  void shouldNotBlameAHostForWhatIsWrongWithOneDevice() {
    fail(4);
    host.answered(new PushOutcome.TooMany("429", Duration.ofMinutes(1)));
    fail(4);
    host.answered(new PushOutcome.Foreign("400", "look there"));
    fail(4);

    assertThat(host.rest()).isZero();
  }

  @Test
  void shouldRestLongerEachTimeUpToFiveMinutes() {
    fail(6);
    pass(Duration.ofSeconds(4));
    assertThat(host.rest()).isPositive();
    fail(100);
    assertThat(host.rest()).isBetween(Duration.ofSeconds(150), Duration.ofMinutes(5));
  }
}
