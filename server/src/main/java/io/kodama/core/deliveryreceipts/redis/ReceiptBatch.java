package io.kodama.core.deliveryreceipts.redis;

import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Packs receipts by message: a room, a sequence number, a count, and that many users. Concatenated
 * batches are also a batch. Not thread-safe.
 */
final class ReceiptBatch {

  private static final int HEADER_BYTES = 2 * Long.BYTES + Integer.BYTES;

  private record Position(RoomId room, long seq) {}

  /** Receives unpacked receipts. */
  interface Visitor {
    void accept(long room, long user, long seq);
  }

  private final Map<Position, List<UserId>> receipts = new HashMap<>();
  private int size;

  void add(RoomId room, UserId user, long seq) {
    receipts.computeIfAbsent(new Position(room, seq), _ -> new ArrayList<>()).add(user);
    size++;
  }

  int size() {
    return size;
  }

  byte[] pack() {
    ByteBuffer out = ByteBuffer.allocate(receipts.size() * HEADER_BYTES + size * Long.BYTES);
    receipts.forEach(
        (position, users) -> {
          out.putLong(position.room().value()).putLong(position.seq()).putInt(users.size());
          users.forEach(user -> out.putLong(user.value()));
        });
    return out.array();
  }

  static void unpack(ByteBuffer in, Visitor visitor) {
    while (in.hasRemaining()) {
      long room = in.getLong();
      long seq = in.getLong();
      for (int users = in.getInt(); users > 0; users--) {
        visitor.accept(room, in.getLong(), seq);
      }
    }
  }
}
