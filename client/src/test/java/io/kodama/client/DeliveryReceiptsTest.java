package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.frame.ClientFrame;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DeliveryReceiptsTest {

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private final DeliveryReceipts receipts = new DeliveryReceipts();

  @Test
  void shouldReportNewestMessagePerRoomOncePerSecond() {
    receipts.add("a", 1);
    assertThat(receipts.next(0)).isEqualTo(new ClientFrame.Delivered("a", 1));
    receipts.add("a", 2);
    receipts.add("a", 4);
    receipts.add("a", 3);

    assertThat(receipts.next(SECOND - 1)).isNull();
    assertThat(receipts.deadline(SECOND - 1)).isEqualTo(SECOND);
    assertThat(receipts.next(SECOND)).isEqualTo(new ClientFrame.Delivered("a", 4));
    assertThat(receipts.next(2 * SECOND)).isNull();
    assertThat(receipts.deadline(2 * SECOND)).isEqualTo(Outbox.NEVER);
  }

  @Test
  void shouldRateLimitReceiptsForManyRooms() {
    for (int i = 0; i < 30; i++) {
      receipts.add("room" + i, 1);
    }
    int first = 0;
    while (receipts.next(5) != null) {
      first++;
    }
    int second = 0;
    while (receipts.next(5 + SECOND) != null) {
      second++;
    }
    assertThat(first).isEqualTo(20);
    assertThat(second).isEqualTo(10);
  }
}
