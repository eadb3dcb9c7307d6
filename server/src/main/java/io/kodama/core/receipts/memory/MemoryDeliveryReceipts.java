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
 * Keeps receipts in two generations. Receipts older than {@link DeliveryReceipts#RETENTION} expire
 * together when the older generation is discarded. Thread-safe.
 */
public final class MemoryDeliveryReceipts implements DeliveryReceipts {

  private record Key(RoomId room, UserId user) {}

  private record Generations(Map<Key, Long> newer, Map<Key, Long> older, long sinceNanos) {}

  private final LongSupplier nanoClock;
  private volatile Generations generations;

  /**
   * @param nanoClock {@link System#nanoTime}, or a test clock
   */
  public MemoryDeliveryReceipts(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.generations = new Generations(new ConcurrentHashMap<>(), Map.of(), nanoClock.getAsLong());
  }

  @Override
  public void delivered(RoomId room, UserId user, long seq) {
    current().newer().merge(new Key(room, user), seq, Math::max);
  }

  @Override
  public CompletionStage<Map<RoomId, List<Long>>> delivered(Map<RoomId, List<UserId>> members) {
    Generations snapshot = current();
    Map<RoomId, List<Long>> delivered = new HashMap<>();
    members.forEach(
        (room, users) ->
            delivered.put(
                room, users.stream().map(user -> seq(snapshot, new Key(room, user))).toList()));
    return CompletableFuture.completedFuture(delivered);
  }

  private static long seq(Generations snapshot, Key key) {
    return Math.max(snapshot.newer().getOrDefault(key, 0L), snapshot.older().getOrDefault(key, 0L));
  }

  private Generations current() {
    long now = nanoClock.getAsLong();
    Generations snapshot = generations;
    if (now - snapshot.sinceNanos() < RETENTION.toNanos()) {
      return snapshot;
    }
    synchronized (this) {
      if (generations.equals(snapshot)) {
        generations = new Generations(new ConcurrentHashMap<>(), snapshot.newer(), now);
      }
      return generations;
    }
  }
}
