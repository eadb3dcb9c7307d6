package io.kodama.core.receipts.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.receipts.DeliveryReceipts;
import io.kodama.core.receipts.DeliveryReceiptsContractTest;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MemoryReceiptsTest extends DeliveryReceiptsContractTest {

  private final AtomicLong clock = new AtomicLong();
  private final MemoryDeliveryReceipts receipts = new MemoryDeliveryReceipts(clock::get);

  @Override
  protected DeliveryReceipts receipts() {
    return receipts;
  }

  @Test
  void shouldExpireOldReceipts() {
    RoomId room = new RoomId(1);
    UserId ann = new UserId(2);
    receipts.delivered(room, ann, 3);

    clock.addAndGet(DeliveryReceipts.RETENTION.toNanos());
    assertThat(receipts.delivered(Map.of(room, List.of(ann))).toCompletableFuture().join())
        .containsEntry(room, List.of(3L));
    clock.addAndGet(DeliveryReceipts.RETENTION.toNanos());
    assertThat(receipts.delivered(Map.of(room, List.of(ann))).toCompletableFuture().join())
        .containsEntry(room, List.of(0L));
  }
}
