package io.kodama.core.deliveryreceipts.redis;

import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.Hashes;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The highest delivered sequence number of each room and user, in two generations. The older one is
 * discarded when the newer one is full or has reached {@link DeliveryReceipts#RETENTION}. Entries
 * are unboxed, because a large cluster has millions. Thread-safe.
 */
final class ReceiptTable {

  /** A slot has a room, a user and a sequence number, which is 0 in a free slot. */
  private static final int SLOT = 3;

  private static final int MIN_SLOTS = 1 << 10;
  private static final int MAX_SLOTS = 1 << 24;

  private final int maxSlots;
  private final LongSupplier nanoTime;
  private long[] newer = new long[MIN_SLOTS * SLOT];
  private long[] older = new long[SLOT];
  private int size;
  private long sinceNanos;

  /**
   * @param maxBytes the size of both generations together
   */
  ReceiptTable(long maxBytes, LongSupplier nanoTime) {
    this.maxSlots =
        Integer.highestOneBit(Math.clamp(maxBytes / (2 * SLOT * Long.BYTES), MIN_SLOTS, MAX_SLOTS));
    this.nanoTime = nanoTime;
    this.sinceNanos = nanoTime.getAsLong();
  }

  synchronized void addAll(ByteBuffer batch) {
    if (nanoTime.getAsLong() - sinceNanos >= DeliveryReceipts.RETENTION.toNanos()) {
      startGeneration();
    }
    ReceiptBatch.unpack(batch, this::add);
  }

  /** Returns each user's sequence number, or 0 if it is unknown. */
  synchronized List<Long> get(RoomId room, List<UserId> users) {
    return users.stream()
        .map(user -> Math.max(get(newer, room, user), get(older, room, user)))
        .toList();
  }

  private static long get(long[] table, RoomId room, UserId user) {
    return table[find(table, room.value(), user.value()) + 2];
  }

  private void add(long room, long user, long seq) {
    if (put(newer, room, user, seq) && ++size > newer.length / SLOT * 3 / 4) {
      if (newer.length / SLOT < maxSlots) {
        grow();
      } else {
        startGeneration();
      }
    }
  }

  private void grow() {
    long[] larger = new long[newer.length * 2];
    for (int i = 0; i < newer.length; i += SLOT) {
      put(larger, newer[i], newer[i + 1], newer[i + 2]);
    }
    newer = larger;
  }

  private void startGeneration() {
    older = newer;
    newer =
        new long[Math.max(MIN_SLOTS, Math.min(maxSlots, Integer.highestOneBit(2 * size))) * SLOT];
    size = 0;
    sinceNanos = nanoTime.getAsLong();
  }

  /** Returns whether a free slot was taken. */
  private static boolean put(long[] table, long room, long user, long seq) {
    if (seq <= 0) {
      return false;
    }
    int at = find(table, room, user);
    long previous = table[at + 2];
    table[at] = room;
    table[at + 1] = user;
    table[at + 2] = Math.max(previous, seq);
    return previous == 0;
  }

  /** Returns the index of the pair's slot, or of the free slot that it would take. */
  private static int find(long[] table, long room, long user) {
    int mask = table.length / SLOT - 1;
    int slot = (int) Hashes.mix(Hashes.mix(room) + user) & mask;
    while (table[slot * SLOT + 2] != 0
        && (table[slot * SLOT] != room || table[slot * SLOT + 1] != user)) {
      slot = (slot + 1) & mask;
    }
    return slot * SLOT;
  }
}
