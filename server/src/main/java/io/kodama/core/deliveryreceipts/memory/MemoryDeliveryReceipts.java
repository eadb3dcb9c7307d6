package io.kodama.core.deliveryreceipts.memory;

import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Keeps receipts in memory, in two generations. The older one is discarded when the newer one
 * reaches {@link #DEVICE_RETENTION}, or is full and has reached {@link #RETENTION}. Thread-safe.
 */
public final class MemoryDeliveryReceipts implements DeliveryReceipts {
  /** In pairs of a user and a room. */
  static final int GENERATION_SIZE = 25_000;

  private static final long MIN_AGE_NANOS = RETENTION.toNanos();
  private static final long MAX_AGE_NANOS = DEVICE_RETENTION.toNanos();
  private static final Receipts NONE = new Receipts(0, null, 0, null);

  /** Unboxed, because a large team has hundreds of thousands of entries. */
  private record Key(long room, long user) {
    Key(RoomId room, UserId user) {
      this(room.value(), user.value());
    }
  }

  private record Generations(Map<Key, Receipts> newer, Map<Key, Receipts> older, long sinceNanos) {}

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
    add(new Key(room, user), null, seq);
  }

  @Override
  public void delivered(RoomId room, UserId user, DeviceId device, long seq) {
    add(new Key(room, user), device, seq);
  }

  @Override
  public CompletionStage<Map<RoomId, List<Long>>> delivered(Map<RoomId, List<UserId>> members) {
    Map<RoomId, List<Long>> delivered = new HashMap<>();
    members.forEach(
        (room, users) ->
            delivered.put(
                room,
                users.stream().map(user -> get(new Key(room, user), Receipts::highest)).toList()));
    return CompletableFuture.completedFuture(delivered);
  }

  @Override
  public CompletionStage<List<Long>> deliveredToDevices(
      RoomId room, UserId user, List<DeviceId> devices) {
    return CompletableFuture.completedFuture(
        devices.stream()
            .map(device -> get(new Key(room, user), receipts -> receipts.seqOf(device)))
            .toList());
  }

  private void add(Key key, @Nullable DeviceId device, long seq) {
    current().newer().merge(key, new Receipts(seq, device, seq, null), Receipts::with);
  }

  private long get(Key key, ToLongFunction<Receipts> seq) {
    Generations snapshot = current();
    return Math.max(
        seq.applyAsLong(snapshot.newer().getOrDefault(key, NONE)),
        seq.applyAsLong(snapshot.older().getOrDefault(key, NONE)));
  }

  private Generations current() {
    long now = nanoClock.getAsLong();
    Generations snapshot = generations;
    long age = now - snapshot.sinceNanos();
    if (age < MIN_AGE_NANOS || (age < MAX_AGE_NANOS && snapshot.newer().size() < GENERATION_SIZE)) {
      return snapshot;
    }
    synchronized (this) {
      if (generations.sinceNanos() == snapshot.sinceNanos()) {
        generations = new Generations(new ConcurrentHashMap<>(), snapshot.newer(), now);
      }
      return generations;
    }
  }
}
