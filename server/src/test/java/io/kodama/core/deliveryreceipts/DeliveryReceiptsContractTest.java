package io.kodama.core.deliveryreceipts;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Contract for every store of delivery receipts. */
public abstract class DeliveryReceiptsContractTest {

  private static final RoomId ROOM = new RoomId(5);
  private static final RoomId OTHER = new RoomId(6);
  private static final UserId ANN = new UserId(1);
  private static final UserId BOB = new UserId(2);

  protected abstract DeliveryReceipts receipts();

  /** Writes the receipts that the implementation has buffered. */
  protected void flush() {}

  private List<Long> deliveredSeqs(RoomId room, UserId... users) {
    return receipts()
        .delivered(Map.of(room, List.of(users), new RoomId(7), List.of(ANN)))
        .toCompletableFuture()
        .orTimeout(60, TimeUnit.SECONDS)
        .join()
        .getOrDefault(room, List.of());
  }

  protected void flushDevices() {}

  @Test
  void shouldReturnHighestSeqOfEachDevice() {
    DeviceId phone = new DeviceId("phone");
    DeviceId laptop = new DeviceId("laptop");
    RoomId room = new RoomId(8);
    receipts().delivered(room, ANN, phone, 7);
    receipts().delivered(room, ANN, phone, 5);
    receipts().delivered(room, BOB, laptop, 9);
    flushDevices();

    assertThat(
            receipts()
                .deliveredToDevices(room, ANN, List.of(laptop, phone))
                .toCompletableFuture()
                .join())
        .containsExactly(0L, 7L);
    assertThat(deliveredSeqs(room, ANN)).containsExactly(7L);
  }

  @Test
  void shouldReturnHighestSeqOfAnyDevice() {
    receipts().delivered(ROOM, ANN, 4);
    receipts().delivered(ROOM, ANN, 7);
    receipts().delivered(ROOM, ANN, 5);
    receipts().delivered(OTHER, BOB, 1);
    flush();

    assertThat(deliveredSeqs(ROOM, BOB, ANN)).containsExactly(0L, 7L);
    assertThat(deliveredSeqs(OTHER, BOB, ANN)).containsExactly(1L, 0L);

    receipts().delivered(ROOM, ANN, 6);
    receipts().delivered(OTHER, ANN, 2);
    flush();
    assertThat(deliveredSeqs(OTHER, ANN)).containsExactly(2L);
    assertThat(deliveredSeqs(ROOM, ANN)).containsExactly(7L);
  }
}
