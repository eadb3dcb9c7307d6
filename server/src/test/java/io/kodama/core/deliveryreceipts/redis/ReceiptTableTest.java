package io.kodama.core.deliveryreceipts.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReceiptTableTest {

  private static final RoomId ROOM = new RoomId(1);

  private final AtomicLong nanos = new AtomicLong();

  private static void add(ReceiptTable table, RoomId room, long user, long seq) {
    ReceiptBatch batch = new ReceiptBatch();
    batch.add(room, new UserId(user), seq);
    table.addAll(ByteBuffer.wrap(batch.pack()));
  }

  private static long get(ReceiptTable table, RoomId room, long user) {
    return table.get(room, List.of(new UserId(user))).getFirst();
  }

  @Test
  void shouldAgreeWithAMapWhileItGrows() {
    ReceiptTable table = new ReceiptTable(Long.MAX_VALUE, nanos::get);
    Map<List<Long>, Long> expected = new HashMap<>();
    Random random = new Random(1);
    for (int i = 0; i < 30_000; i++) {
      List<Long> key = List.of(random.nextLong(1, 100), random.nextLong(1, 100));
      long seq = random.nextLong(1_000);
      add(table, new RoomId(key.get(0)), key.get(1), seq);
      expected.merge(key, seq, Math::max);
    }

    expected.forEach(
        (key, seq) -> assertThat(get(table, new RoomId(key.get(0)), key.get(1))).isEqualTo(seq));
  }

  @Test
  void shouldDropTheOldestReceiptsWhenFull() {
    ReceiptTable table = new ReceiptTable(0, nanos::get);
    LongStream.rangeClosed(1, 10_000).forEach(user -> add(table, ROOM, user, 7));

    assertThat(get(table, ROOM, 1)).isZero();
    assertThat(LongStream.rangeClosed(9_300, 10_000).map(user -> get(table, ROOM, user)))
        .containsOnly(7L);
  }

  @Test
  void shouldKeepAReceiptForOneToTwoRetentionPeriods() {
    ReceiptTable table = new ReceiptTable(0, nanos::get);
    add(table, ROOM, 1, 7);
    List<Long> seen = new ArrayList<>();
    for (int period = 0; period < 2; period++) {
      nanos.addAndGet(DeliveryReceipts.RETENTION.toNanos());
      add(table, ROOM, 2, 1);
      seen.add(get(table, ROOM, 1));
    }

    assertThat(seen).containsExactly(7L, 0L);
  }
}
