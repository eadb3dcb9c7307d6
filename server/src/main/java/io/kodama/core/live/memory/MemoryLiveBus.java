package io.kodama.core.live.memory;

import io.kodama.core.live.Keep;
import io.kodama.core.live.KeptValues;
import io.kodama.core.live.LiveBus;
import io.kodama.core.live.LiveEvent;
import io.kodama.model.RoomId;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The in-process live event bus. The publishing thread calls the receiver. The total size of
 * retained values is bounded, and the least recently used room is evicted first.
 */
public final class MemoryLiveBus implements LiveBus {

  private static final long MAX_BYTES = 64L << 20;

  private final int maxNames;
  private final int maxBytes;
  private final LongSupplier nanoTime;

  /** Held while retained events are delivered, so that no later snapshot is older than they are. */
  private final ReentrantLock turn = new ReentrantLock();

  private final Map<RoomId, KeptValues> rooms = new LinkedHashMap<>(16, 0.75f, true);
  private long bytes;
  private volatile @Nullable Receiver receiver;

  /**
   * @param maxNames the maximum number of retained values per room
   * @param maxBytes the maximum bytes of retained data per room
   */
  public MemoryLiveBus(int maxNames, int maxBytes, LongSupplier nanoTime) {
    this.maxNames = maxNames;
    this.maxBytes = maxBytes;
    this.nanoTime = nanoTime;
  }

  @Override
  public void open(Receiver opened) {
    receiver = opened;
  }

  @Override
  public void watch(RoomId room, int watchers) {
    turn.lock();
    try {
      Receiver told = receiver;
      KeptValues kept = rooms.get(room);
      if (told != null) {
        told.onState(room, kept == null ? List.of() : kept.list(nanoTime.getAsLong()), 0);
      }
    } finally {
      turn.unlock();
    }
  }

  @Override
  public void unwatch(RoomId room) {
    // the receiver drops events of rooms without subscribers
  }

  @Override
  public void count(RoomId room, int watchers) {
    // there are no other servers to notify
  }

  @Override
  public CompletionStage<Void> publish(List<LiveEvent> events) {
    Receiver told = receiver;
    if (events.stream().allMatch(event -> event.keep() == Keep.NO)) {
      if (told != null) {
        told.onEvents(events);
      }
      return CompletableFuture.completedFuture(null);
    }
    turn.lock();
    try {
      events.forEach(this::keep);
      if (told != null) {
        told.onEvents(events);
      }
    } finally {
      turn.unlock();
    }
    return CompletableFuture.completedFuture(null);
  }

  private void keep(LiveEvent event) {
    if (event.keep() == Keep.NO) {
      return;
    }
    KeptValues kept =
        rooms.computeIfAbsent(event.roomId(), room -> new KeptValues(maxNames, maxBytes));
    bytes -= kept.bytes();
    kept.apply(event, nanoTime.getAsLong());
    bytes += kept.bytes();
    if (kept.isEmpty()) {
      rooms.remove(event.roomId());
    }
    Iterator<KeptValues> oldest = rooms.values().iterator();
    while (bytes > MAX_BYTES) {
      bytes -= oldest.next().bytes();
      oldest.remove();
    }
  }

  @Override
  public void close() {
    receiver = null;
  }
}
