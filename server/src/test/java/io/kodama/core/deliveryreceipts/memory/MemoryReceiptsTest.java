package io.kodama.core.deliveryreceipts.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.core.deliveryreceipts.DeliveryReceiptsContractTest;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemoryReceiptsTest extends DeliveryReceiptsContractTest {

  private final AtomicLong clock = new AtomicLong();
  private final MemoryDeliveryReceipts receipts = new MemoryDeliveryReceipts(clock::get);

  @Override
  protected DeliveryReceipts receipts() {
    return receipts;
  }

  private long highest(RoomId room, UserId user) {
    return receipts
        .delivered(Map.of(room, List.of(user)))
        .toCompletableFuture()
        .join()
        .get(room)
        .getFirst();
  }

  @Test
  void shouldExpireReceiptsEarlyWhenFullButKeepMinimumRetention() {
    RoomId room = new RoomId(1);
    UserId ann = new UserId(2);
    receipts.delivered(room, ann, 3);

    for (int generation = 0; generation < 2; generation++) {
      for (int i = 0; i < 2 * MemoryDeliveryReceipts.GENERATION_SIZE; i++) {
        receipts.delivered(new RoomId(2L + i), ann, 1);
      }
      assertThat(highest(room, ann)).isEqualTo(3);
      clock.addAndGet(DeliveryReceipts.RETENTION.toNanos());
    }

    assertThat(highest(room, ann)).isZero();
  }

  @Test
  void shouldDropLeastRecentDeviceButKeepHighestSeq() {
    RoomId room = new RoomId(1);
    UserId ann = new UserId(2);
    List<DeviceId> devices =
        IntStream.rangeClosed(0, Receipts.MAX_DEVICES)
            .mapToObj(i -> new DeviceId("d" + i))
            .toList();
    receipts.delivered(room, ann, devices.getFirst(), 9);
    devices.forEach(device -> receipts.delivered(room, ann, device, 1));
    receipts.delivered(room, ann, devices.get(3), 2);

    assertThat(receipts.deliveredToDevices(room, ann, devices).toCompletableFuture().join())
        .containsExactly(0L, 1L, 1L, 2L, 1L, 1L, 1L, 1L, 1L);
    assertThat(highest(room, ann)).isEqualTo(9);
  }

  @Test
  void shouldExpireOldReceipts() {
    RoomId room = new RoomId(1);
    UserId ann = new UserId(2);
    receipts.delivered(room, ann, 3);

    clock.addAndGet(DeliveryReceipts.DEVICE_RETENTION.toNanos());
    assertThat(receipts.delivered(Map.of(room, List.of(ann))).toCompletableFuture().join())
        .containsEntry(room, List.of(3L));
    clock.addAndGet(DeliveryReceipts.DEVICE_RETENTION.toNanos());
    assertThat(receipts.delivered(Map.of(room, List.of(ann))).toCompletableFuture().join())
        .containsEntry(room, List.of(0L));
  }
}
