package io.kodama.feature.notifications.push.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.feature.notifications.push.NotificationQueue;
import io.kodama.feature.notifications.push.NotificationQueueContractTest;
import io.kodama.model.PushKind;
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
    int accepted = 0;
    while (queue.offer(PushKind.FCM, batch(PushKind.FCM, 1, 1))) {
      accepted++;
    }
    assertThat(accepted).isEqualTo(2 * NotificationQueue.MAX_CONCURRENT_BATCHES);
  }
}
