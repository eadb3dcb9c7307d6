package io.kodama.feature.notifications.push.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.feature.notifications.push.NoticeQueue;
import io.kodama.feature.notifications.push.NoticeQueueContractTest;
import io.kodama.model.PushKind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MemoryNoticeQueueTest extends NoticeQueueContractTest {

  private final MemoryNoticeQueue queue = new MemoryNoticeQueue();

  @AfterEach
  void close() {
    queue.close();
  }

  @Override
  protected NoticeQueue queue() {
    return queue;
  }

  @Test
  void shouldTakeNoMoreThanItHasRoomFor() {
    int taken = 0;
    while (queue.put(PushKind.FCM, batch(PushKind.FCM, 1, 1))) {
      taken++;
    }
    assertThat(taken).isEqualTo(2 * NoticeQueue.BATCHES_AT_ONCE);
  }
}
