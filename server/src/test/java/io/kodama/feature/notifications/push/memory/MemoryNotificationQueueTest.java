package io.kodama.feature.notifications.push.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.feature.notifications.push.NotificationQueue;
import io.kodama.feature.notifications.push.NotificationQueueContractTest;
import io.kodama.model.PushKind;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MemoryNotificationQueueTest extends NotificationQueueContractTest {

  private final MemoryNotificationQueue queue = new MemoryNotificationQueue(jobs);

  @AfterEach
  void close() {
    jobs.close();
  }

  @Override
  protected NotificationQueue queue() {
    return queue;
  }

  @Test
  void shouldRejectBatchesWhenFull() {
    Semaphore finish = new Semaphore(0);
    queue.open(PushKind.FCM, _ -> finish.acquire());
    for (int i = 0; i < NotificationQueue.MAX_CONCURRENT_BATCHES; i++) {
      put(PushKind.FCM, batch(PushKind.FCM, 1, 1));
    }
    await().until(() -> finish.getQueueLength() == NotificationQueue.MAX_CONCURRENT_BATCHES);

    int accepted = 0;
    while (queue.offer(PushKind.FCM, batch(PushKind.FCM, 1, 1))) {
      accepted++;
    }
    finish.release(Integer.MAX_VALUE);
    assertThat(accepted).isEqualTo(2 * NotificationQueue.MAX_CONCURRENT_BATCHES);
  }
}
