package io.kodama.feature.notifications.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.feature.notifications.store.PendingNotificationStore.Lease;
import io.kodama.model.DeviceId;
import io.kodama.model.PushKind;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.TestJobs;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Contract for every queue between deciding on and sending push notifications. */
public abstract class NotificationQueueContractTest {

  private static final Instant UNTIL = Instant.parse("2030-01-01T00:00:00.123Z");

  protected final JobRunner jobs = TestJobs.running(InstantSource.system());

  protected abstract NotificationQueue queue();

  protected static List<Lease> batch(PushKind kind, int first, int count) {
    return IntStream.range(first, first + count)
        .mapToObj(i -> new Lease(new RoomId(5), new UserId(i), new DeviceId("d" + i), kind, UNTIL))
        .toList();
  }

  protected final void put(PushKind kind, List<Lease> notifications) {
    await().until(() -> queue().offer(kind, notifications));
  }

  @Test
  void shouldDeliverEachBatchOnceToHandlerOfItsKind() {
    List<Lease> android = Collections.synchronizedList(new ArrayList<>());
    List<Lease> browsers = Collections.synchronizedList(new ArrayList<>());
    queue().open(PushKind.FCM, android::addAll);
    queue().open(PushKind.WEBPUSH, browsers::addAll);

    put(PushKind.FCM, batch(PushKind.FCM, 1, 100));
    put(PushKind.FCM, batch(PushKind.FCM, 101, 1));
    put(PushKind.WEBPUSH, batch(PushKind.WEBPUSH, 1, 2));

    await().until(() -> android.size() == 101 && browsers.size() == 2);
    assertThat(android).containsExactlyInAnyOrderElementsOf(batch(PushKind.FCM, 1, 101));
    assertThat(browsers).containsExactlyElementsOf(batch(PushKind.WEBPUSH, 1, 2));
  }

  @Test
  void shouldNotLetOneKindBlockAnother() throws InterruptedException {
    CountDownLatch hanging = new CountDownLatch(1);
    AtomicInteger sent = new AtomicInteger();
    queue().open(PushKind.APNS, _ -> hanging.await());
    queue().open(PushKind.LOG, batch -> sent.addAndGet(batch.size()));
    try {
      for (int i = 1; i <= NotificationQueue.MAX_CONCURRENT_BATCHES + 2; i++) {
        put(PushKind.APNS, batch(PushKind.APNS, i, 1));
      }

      put(PushKind.LOG, batch(PushKind.LOG, 1, 3));

      await().until(() -> sent.get() == 3);
    } finally {
      hanging.countDown();
    }
  }

  @Test
  void shouldContinueAfterFailedBatch() {
    AtomicInteger sent = new AtomicInteger();
    queue()
        .open(
            PushKind.WEBHOOK,
            batch -> {
              if (sent.getAndAdd(batch.size()) == 0) {
                throw new IllegalStateException("on purpose");
              }
            });

    put(PushKind.WEBHOOK, batch(PushKind.WEBHOOK, 1, 1));
    await().until(() -> sent.get() == 1);
    put(PushKind.WEBHOOK, batch(PushKind.WEBHOOK, 2, 1));

    await().until(() -> sent.get() == 2);
  }
}
