package io.kodama.feature.notifications.push.rabbit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.ingest.rabbit.TestBroker;
import io.kodama.feature.notifications.push.NotificationQueue;
import io.kodama.feature.notifications.push.NotificationQueueContractTest;
import io.kodama.feature.notifications.store.PendingNotificationStore.Lease;
import io.kodama.local.RabbitNode;
import io.kodama.model.PushKind;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
@Requires(Program.RABBITMQ)
@Order(TestBroker.ORDER)
class RabbitNotificationQueueIT extends NotificationQueueContractTest {

  private final TestBroker broker = TestBroker.shared();
  private final RabbitNode rabbit = broker.node();
  private RabbitNotificationQueue queue;

  @BeforeEach
  void connect() throws Exception {
    // Earlier tests may have left batches in these queues.
    broker.deleteQueue("kodama.push.fcm");
    broker.deleteQueue("kodama.push.apns");
    queue =
        new RabbitNotificationQueue(List.of(rabbit.uri()), "test", jobs, Duration.ofSeconds(60));
  }

  @AfterEach
  void close() {
    jobs.all().forEach(ScheduledJob::close);
    queue.close();
  }

  @Override
  protected NotificationQueue queue() {
    return queue;
  }

  @Test
  void shouldResumeAfterBrokerRestart() {
    // The kill may lose the acknowledgement of the first batch, which then arrives twice.
    Set<Lease> received = ConcurrentHashMap.newKeySet();
    queue.open(PushKind.FCM, received::addAll);
    put(PushKind.FCM, batch(PushKind.FCM, 1, 1));
    await().until(() -> received.size() == 1);

    broker.flushQueueDirectory();
    rabbit.kill();
    try {
      await().until(() -> !queue.isReady());
      assertThat(putNow(PushKind.FCM)).isFalse();
    } finally {
      rabbit.start();
    }

    put(PushKind.FCM, batch(PushKind.FCM, 2, 1));
    await().until(() -> received.size() == 2);
  }

  @Test
  void shouldKeepConsumingDuringBrokerMemoryAlarm() throws Exception {
    // The first put after the alarm waits for the whole confirm timeout.
    jobs.all().forEach(ScheduledJob::close);
    queue.close();
    queue =
        new RabbitNotificationQueue(List.of(rabbit.uri()), "test", jobs, Duration.ofMillis(500));
    int batches = 3 * NotificationQueue.MAX_CONCURRENT_BATCHES;
    Set<Lease> sent = ConcurrentHashMap.newKeySet();
    CountDownLatch alarm = new CountDownLatch(1);
    queue.open(
        PushKind.APNS,
        batch -> {
          alarm.await();
          sent.addAll(batch);
        });
    for (int i = 1; i <= batches; i++) {
      put(PushKind.APNS, batch(PushKind.APNS, i, 1));
    }

    rabbit.rabbitmqctl("set_vm_memory_high_watermark", "absolute", "1");
    try {
      await().until(() -> !putNow(PushKind.APNS));
      alarm.countDown();

      await().until(() -> sent.containsAll(batch(PushKind.APNS, 1, batches)));
      assertThat(putNow(PushKind.APNS)).isFalse();
    } finally {
      rabbit.rabbitmqctl("set_vm_memory_high_watermark", "absolute", "1GB");
    }
    put(PushKind.APNS, batch(PushKind.APNS, 1, 1));
  }

  private boolean putNow(PushKind kind) {
    try {
      return queue.offer(kind, batch(kind, 2, 1));
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
