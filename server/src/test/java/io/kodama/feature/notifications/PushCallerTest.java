package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.feature.notifications.PushCaller.Result;
import io.kodama.feature.notifications.push.http.SampleNotifications;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.model.PushKind;
import io.kodama.platform.outbound.PushOutcome;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PushCallerTest {

  private static final Subscription PHONE = phone("a");
  private static final PushOutcome FOREIGN = new PushOutcome.AddressMismatch("400", "look there");

  private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - 1_000_000_000L);
  private final Random random = new Random(7);
  private final PushCaller caller =
      new PushCaller(
          new PushCircuitBreakers(clock::get, random), new DeviceBackoffs(clock::get), random);
  private final RecordingPushService service = new RecordingPushService();

  private static Subscription phone(String token) {
    return new Subscription(PushKind.FCM, token, null, null, "en");
  }

  private Result send(Subscription device) throws InterruptedException {
    return caller.send(service, device, SampleNotifications.NOTIFICATION, () -> {});
  }

  @Test
  void shouldDoubleDelayAndHonorRetryAfter() {
    Duration minute = Duration.ofMinutes(1);
    assertThat(caller.retryDelay(0, minute, null)).isBetween(minute, Duration.ofSeconds(90));
    assertThat(caller.retryDelay(2, minute, null))
        .isBetween(Duration.ofMinutes(4), Duration.ofMinutes(6));
    assertThat(caller.retryDelay(60, minute, null))
        .isBetween(Duration.ofMinutes(7), Duration.ofSeconds(630));
    assertThat(caller.retryDelay(0, minute, Duration.ofMinutes(5)))
        .isBetween(Duration.ofMinutes(5), Duration.ofSeconds(330));
    assertThat(caller.retryDelay(3, Duration.ofMinutes(15), null))
        .isBetween(Duration.ofMinutes(15), Duration.ofSeconds(1350));
  }

  @Test
  void shouldBackOffOnlyForRateLimitedDevice() throws Exception {
    service.outcomes.add(new PushOutcome.DeviceRateLimited("429", Duration.ofMinutes(1)));
    send(PHONE);

    assertThat(send(PHONE)).isEqualTo(new Result.Deferred(Duration.ofMinutes(1)));
    assertThat(send(phone("b"))).isEqualTo(new Result.Responded(new PushOutcome.Accepted()));
    clock.addAndGet(Duration.ofMinutes(1).toNanos());
    assertThat(send(PHONE)).isEqualTo(new Result.Responded(new PushOutcome.Accepted()));
  }

  @Test
  void shouldCacheForeignDeviceOutcome() throws Exception {
    service.outcomes.add(FOREIGN);

    assertThat(send(PHONE)).isEqualTo(new Result.Responded(FOREIGN));
    assertThat(send(PHONE)).isEqualTo(new Result.Responded(FOREIGN));
    assertThat(service.sent).hasSize(1);
    clock.addAndGet(Duration.ofMinutes(10).toNanos());
    assertThat(send(PHONE)).isEqualTo(new Result.Responded(new PushOutcome.Accepted()));
  }
}
