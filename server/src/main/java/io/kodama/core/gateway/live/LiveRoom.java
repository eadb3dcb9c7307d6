package io.kodama.core.gateway.live;

import io.kodama.core.live.LiveConfig;
import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.RetainMode;
import io.kodama.core.live.RetainedValues;
import io.kodama.core.protocol.LiveEventFrames;
import io.kodama.model.RoomId;
import io.kodama.platform.capacity.EvictingBudget;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A room with live event subscribers on this gateway: its retained values and its subscribers on
 * each event loop. Thread-safe. Retained values are updated and dispatched to the loops under one
 * lock, so a new subscriber receives a snapshot followed by every later event.
 */
public final class LiveRoom {

  private static final int MIXED_COUNTS = -1;

  private final RoomId roomId;
  private final RetainedValues retained;
  private final EvictingBudget budget;
  private volatile Memory memory;
  private final List<LiveInbox> inboxes = new ArrayList<>(2);
  private final Supplier<LiveFanout> fanoutFactory;

  /** Guarded by the lock of the map of all rooms. */
  private int refCount;

  /** Whether the bus has delivered the room's initial state. */
  private boolean initialized;

  private boolean isClosed;
  private int remoteSubscribers;
  private volatile int localSubscribers;

  /** The subscriber count that all subscribers last received, or {@link #MIXED_COUNTS}. */
  private int sentCount;

  LiveRoom(RoomId roomId, LiveConfig limits, EvictingBudget budget) {
    this.budget = budget;
    this.memory = new Memory();
    this.roomId = roomId;
    this.retained = new RetainedValues(limits.keptNames(), limits.keptBytes());
    this.fanoutFactory =
        () -> new LiveFanout(this, limits.copies().permits(), limits.waitingBytes());
  }

  /** After an eviction, new subscribers receive only the values that were set since. */
  private final class Memory extends EvictingBudget.Holder {
    Memory() {
      super(budget);
    }

    @Override
    protected Object owner() {
      return roomId;
    }

    @Override
    protected void evict() {
      synchronized (LiveRoom.this) {
        retained.clear();
        if (!isClosed) {
          memory = new Memory();
        }
      }
    }
  }

  /** Counts the retained values. Call without any room's lock, because it may evict other rooms. */
  void updateMemory() {
    long bytes;
    synchronized (this) {
      bytes = retained.memoryBytes();
    }
    memory.hold(bytes);
  }

  /** Leaves the budget. */
  synchronized void close() {
    isClosed = true;
    memory.close();
  }

  void retain() {
    refCount++;
  }

  /** Releases a reference and returns true if it was the last. */
  boolean release() {
    return --refCount == 0;
  }

  /** Returns the number of subscribers on this gateway. */
  int localSubscribers() {
    return localSubscribers;
  }

  /** Adds a subscription and sends it the room's current state. */
  synchronized void subscribe(LiveSubscription subscription, LiveEventScheduler loop) {
    localSubscribers++;
    LiveInbox inbox = inbox(loop);
    LiveFanout fanout = inbox.fanout();
    List<LiveEvent> state = state();
    inbox.execute(
        () -> {
          if (!subscription.isCancelled()) {
            catchUp(fanout);
            fanout.add(subscription);
            subscription.writer().send(state);
          }
        });
  }

  /** Sends the current state again to an existing subscriber. */
  synchronized void resendState(LiveSubscription subscription, LiveEventScheduler loop) {
    LiveInbox inbox = inbox(loop);
    LiveFanout fanout = inbox.fanout();
    List<LiveEvent> state = state();
    inbox.execute(
        () -> {
          if (!subscription.isCancelled()) {
            catchUp(fanout);
            subscription.writer().send(state);
          }
        });
  }

  /**
   * Delivers queued events, within the room's budget, because they are older than the snapshot that
   * follows.
   */
  private static void catchUp(LiveFanout fanout) {
    long sentCount = 1;
    while (fanout.hasPending() && sentCount > 0) {
      sentCount = fanout.deliver(System.nanoTime());
    }
  }

  /** Runs on the connection's event loop. */
  synchronized void unsubscribe(LiveSubscription subscription, LiveEventScheduler loop) {
    localSubscribers--;
    inbox(loop).fanout().remove(subscription);
  }

  private LiveInbox inbox(LiveEventScheduler loop) {
    for (LiveInbox inbox : inboxes) {
      if (inbox.loop() == loop) {
        return inbox;
      }
    }
    inboxes.add(new LiveInbox(loop, fanoutFactory.get()));
    return inboxes.getLast();
  }

  synchronized void onEvent(LiveEvent event) {
    if (!initialized) {
      return; // the initial state includes this event or supersedes it
    }
    if (event.keep() == RetainMode.HERE && retained.contains(event)) {
      return; // its server has restored a value that this one had kept
    }
    if (event.keep() != RetainMode.NO) {
      retained.apply(event, System.nanoTime());
    }
    dispatch(event);
  }

  private void dispatch(LiveEvent event) {
    for (int i = 0; i < inboxes.size(); i++) {
      inboxes.get(i).add(event);
    }
  }

  /** Replaces the room's state and sends the differences to local subscribers. */
  synchronized void replaceState(List<LiveEvent> state, int remoteCount, Instant now) {
    remoteSubscribers = remoteCount;
    boolean isFirst = !initialized;
    initialized = true;
    Map<LiveEvent.Key, LiveEvent> before = new LinkedHashMap<>();
    retained.list(System.nanoTime()).forEach(event -> before.put(event.key(), event));
    List<LiveEvent> changed = new ArrayList<>();
    for (LiveEvent event : state) {
      LiveEvent old = before.remove(event.key());
      if (old == null || !Arrays.equals(old.frame(), event.frame())) {
        changed.add(event);
      }
    }
    before.values().forEach(gone -> onEvent(LiveEventFrames.removal(gone, null, now)));
    changed.forEach(this::onEvent);
    if (isFirst) {
      sendCount();
    }
  }

  synchronized void setRemoteSubscribers(int watchers) {
    remoteSubscribers = watchers;
  }

  /** Sends the subscriber count to all subscribers if it has changed. */
  synchronized void sendCountIfChanged() {
    if (initialized && localSubscribers + remoteSubscribers != sentCount) {
      sendCount();
    }
  }

  private void sendCount() {
    sentCount = localSubscribers + remoteSubscribers;
    dispatch(LiveEventFrames.watchers(roomId, sentCount));
  }

  private List<LiveEvent> state() {
    if (!initialized) {
      return List.of(); // all subscribers receive the state as soon as it is known
    }
    List<LiveEvent> state = new ArrayList<>(retained.list(System.nanoTime()));
    int count = localSubscribers + remoteSubscribers;
    if (count != sentCount) {
      sentCount = MIXED_COUNTS; // the recipient needs an update even if the count changes back
    }
    state.add(LiveEventFrames.watchers(roomId, count));
    return state;
  }
}
