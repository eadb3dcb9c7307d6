package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.feature.notifications.Courier.Answer;
import io.kodama.feature.notifications.push.http.Samples;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.model.PushKind;
import io.kodama.platform.outbound.PushOutcome;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CourierTest {

  private static final Subscription PHONE = phone("a");
  private static final PushOutcome FOREIGN = new PushOutcome.Foreign("400", "look there");

  private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - 1_000_000_000L);
  private final Random random = new Random(7);
  private final Courier courier =
      new Courier(new CircuitBreakers(clock::get, random), new DeviceBackoffs(clock::get), random);
  private final RecordingService service = new RecordingService();

  private static Subscription phone(String token) {
    return new Subscription(PushKind.FCM, token, null, null, "en");
  }

  private Answer carry(Subscription device) throws InterruptedException {
    return courier.carry(service, device, Samples.NOTIFICATION, () -> {});
  }

  @Test
  void shouldWaitTwiceAsLongEachTimeAndNeverLessThanAskedFor() {
    Duration minute = Duration.ofMinutes(1);
    assertThat(courier.retry(0, minute, null)).isBetween(minute, Duration.ofSeconds(90));
    assertThat(courier.retry(2, minute, null))
        .isBetween(Duration.ofMinutes(4), Duration.ofMinutes(6));
    assertThat(courier.retry(60, minute, null))
        .isBetween(Duration.ofMinutes(7), Duration.ofSeconds(630));
    assertThat(courier.retry(0, minute, Duration.ofMinutes(5)))
        .isBetween(Duration.ofMinutes(5), Duration.ofSeconds(330));
    assertThat(courier.retry(3, Duration.ofMinutes(15), null))
        .isBetween(Duration.ofMinutes(15), Duration.ofSeconds(1350));
  }

  @Test
  void shouldLeaveOneDeviceAloneThatHadTooMany() throws Exception {
    service.answers.add(new PushOutcome.TooMany("429", Duration.ofMinutes(1)));
    carry(PHONE);

    assertThat(carry(PHONE)).isEqualTo(new Answer.NotAsked(Duration.ofMinutes(1)));
    assertThat(carry(phone("b"))).isEqualTo(new Answer.Said(new PushOutcome.Accepted()));
    clock.addAndGet(Duration.ofMinutes(1).toNanos());
    assertThat(carry(PHONE)).isEqualTo(new Answer.Said(new PushOutcome.Accepted()));
  }

  @Test
  void shouldNotAskAtEachMessageAboutADeviceThatIsForeign() throws Exception {
    service.answers.add(FOREIGN);

    assertThat(carry(PHONE)).isEqualTo(new Answer.Said(FOREIGN));
    assertThat(carry(PHONE)).isEqualTo(new Answer.Said(FOREIGN));
    assertThat(service.asked).hasSize(1);
    clock.addAndGet(Duration.ofMinutes(10).toNanos());
    assertThat(carry(PHONE)).isEqualTo(new Answer.Said(new PushOutcome.Accepted()));
  }
}
