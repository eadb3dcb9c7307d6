package io.kodama.core.live.memory;

import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.LiveEventBus;
import io.kodama.core.live.RetainMode;
import io.kodama.core.live.RetainedValues;
import io.kodama.model.RoomId;
import io.kodama.platform.capacity.HeapShare;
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
public final class MemoryLiveEventBus implements LiveEventBus {

  private static final long MAX_BYTES = HeapShare.LIVE_EVENT_BUS.bytes();
  private static final CompletionStage<Void> PUBLISHED = CompletableFuture.completedFuture(null);

  private final int maxNames;
  private final int maxBytes;
  private final LongSupplier nanoTime;

  /** Held while retained events are delivered, so that no later snapshot is older than they are. */
  private final ReentrantLock lock = new ReentrantLock();

  private final Map<RoomId, RetainedValues> rooms = new LinkedHashMap<>(16, 0.75f, true);
  private long bytes;
  private volatile @Nullable Receiver receiver;

  /**
   * @param maxNames the maximum number of retained values per room
   * @param maxBytes the maximum bytes of retained data per room
   */
  public MemoryLiveEventBus(int maxNames, int maxBytes, LongSupplier nanoTime) {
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
    lock.lock();
    try {
      Receiver currentReceiver = receiver;
      if (currentReceiver != null) {
        currentReceiver.onState(room, listRetained(room), 0);
      }
    } finally {
      lock.unlock();
    }
  }

  private List<LiveEvent> listRetained(RoomId room) {
    RetainedValues retained = rooms.get(room);
    if (retained == null) {
      return List.of();
    }
    bytes -= retained.memoryBytes();
    List<LiveEvent> values = retained.list(nanoTime.getAsLong());
    bytes += retained.memoryBytes();
    if (retained.isEmpty()) {
      rooms.remove(room);
    }
    return values;
  }

  @Override
  public void unwatch(RoomId room) {
    // the receiver drops events of rooms without subscribers
  }

  @Override
  public void setSubscriberCount(RoomId room, int watchers) {
    // there are no other servers to notify
  }

  @Override
  public CompletionStage<Void> publish(List<LiveEvent> events) {
    Receiver currentReceiver = receiver;
    if (areTransient(events)) {
      if (currentReceiver != null) {
        currentReceiver.onEvents(events);
      }
      return PUBLISHED;
    }
    lock.lock();
    try {
      events.forEach(this::retain);
      if (currentReceiver != null) {
        currentReceiver.onEvents(events);
      }
    } finally {
      lock.unlock();
    }
    return PUBLISHED;
  }

  private static boolean areTransient(List<LiveEvent> events) {
    for (int i = 0; i < events.size(); i++) {
      if (events.get(i).keep() != RetainMode.NO) {
        return false;
      }
    }
    return true;
  }

  private void retain(LiveEvent event) {
    if (event.keep() == RetainMode.NO) {
      return;
    }
    RetainedValues retained =
        rooms.computeIfAbsent(event.roomId(), room -> new RetainedValues(maxNames, maxBytes));
    bytes -= retained.memoryBytes();
    retained.apply(event, nanoTime.getAsLong());
    bytes += retained.memoryBytes();
    if (retained.isEmpty()) {
      rooms.remove(event.roomId());
    }
    Iterator<RetainedValues> oldest = rooms.values().iterator();
    while (bytes > MAX_BYTES && rooms.size() > 1) {
      bytes -= oldest.next().memoryBytes();
      oldest.remove();
    }
  }

  @Override
  public void close() {
    receiver = null;
  }
}
