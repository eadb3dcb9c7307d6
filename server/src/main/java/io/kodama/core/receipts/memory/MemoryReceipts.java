package io.kodama.core.receipts.memory;

import io.kodama.core.receipts.DeliveryReceipts;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Keeps receipts in two generations. Receipts older than {@link DeliveryReceipts#KEPT} expire
 * together when the older generation is discarded. Thread-safe.
 */
public final class MemoryReceipts implements DeliveryReceipts {

  private record Reader(RoomId room, UserId user) {}

  private record Halves(Map<Reader, Long> newer, Map<Reader, Long> older, long sinceNanos) {}

  private final LongSupplier nanoClock;
  private volatile Halves halves;

  /**
   * @param nanoClock {@link System#nanoTime}, or a test clock
   */
  public MemoryReceipts(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.halves = new Halves(new ConcurrentHashMap<>(), Map.of(), nanoClock.getAsLong());
  }

  @Override
  public void delivered(RoomId room, UserId user, long seq) {
    current().newer().merge(new Reader(room, user), seq, Math::max);
  }

  @Override
  public CompletionStage<Map<RoomId, List<Long>>> delivered(Map<RoomId, List<UserId>> members) {
    Halves known = current();
    Map<RoomId, List<Long>> delivered = new HashMap<>();
    members.forEach(
        (room, users) ->
            delivered.put(
                room, users.stream().map(user -> seq(known, new Reader(room, user))).toList()));
    return CompletableFuture.completedFuture(delivered);
  }

  private static long seq(Halves known, Reader reader) {
    return Math.max(known.newer().getOrDefault(reader, 0L), known.older().getOrDefault(reader, 0L));
  }

  private Halves current() {
    long now = nanoClock.getAsLong();
    Halves known = halves;
    if (now - known.sinceNanos() < KEPT.toNanos()) {
      return known;
    }
    synchronized (this) {
      if (halves.equals(known)) {
        halves = new Halves(new ConcurrentHashMap<>(), known.newer(), now);
      }
      return halves;
    }
  }
}
