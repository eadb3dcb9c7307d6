package io.kodama.core.live.redis;

import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.LiveEventBus.Receiver;
import io.kodama.core.live.RetainMode;
import io.kodama.model.RoomId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * This server's Redis subscription to one room. The snapshot is queried on one Redis connection
 * while events arrive on another, so a marker in the event stream shows which events the snapshot
 * already includes. The receiver is called under this object's lock, which serializes the calls for
 * a room.
 */
final class RedisLiveSubscription {

  private final RoomId roomId;
  private final String server;
  private final Receiver receiver;
  private int watchers;

  /** The marker of the latest snapshot request, and the state of that request. */
  private long mark;

  private long requestedNanos = System.nanoTime();
  private boolean markSeen;
  private @Nullable List<LiveEvent> snapshot;

  /** Events received after the marker but before the snapshot. */
  private final List<LiveEvent> bufferedEvents = new ArrayList<>();

  /** Subscriber counts of other servers received after the marker but before the snapshot. */
  private final Map<String, Integer> bufferedCounts = new HashMap<>(2);

  /** Whether the receiver has been given the room's state. */
  private boolean synced;

  /**
   * Whether a snapshot is outstanding. True from the start, so that a failed SUBSCRIBE is repeated.
   */
  private boolean snapshotPending = true;

  private final Map<String, Integer> remoteCounts = new HashMap<>(2);

  /** Other servers whose connections have retained values in this room. */
  private final Set<String> owners = new HashSet<>(2);

  RedisLiveSubscription(RoomId roomId, String server, Receiver receiver, int watchers) {
    this.roomId = roomId;
    this.server = server;
    this.receiver = receiver;
    this.watchers = watchers;
  }

  RoomId roomId() {
    return roomId;
  }

  synchronized int watchers() {
    return watchers;
  }

  synchronized void setWatchers(int now) {
    watchers = now;
  }

  /**
   * Records that events may have been missed. Events are not delivered until the next snapshot,
   * which may include older ones.
   */
  synchronized void markStale() {
    synced = false;
  }

  /** Starts a snapshot request. The response and a channel message both carry this marker. */
  synchronized void beginSnapshot(long newMark) {
    if (synced && !bufferedEvents.isEmpty()) {
      receiver.onEvents(List.copyOf(bufferedEvents)); // deliver them before any later event
    }
    bufferedEvents.clear();
    bufferedCounts.clear();
    mark = newMark;
    requestedNanos = System.nanoTime();
    markSeen = false;
    snapshot = null;
    snapshotPending = true;
  }

  /** Returns true if a snapshot request has been outstanding for longer than this. */
  synchronized boolean isSnapshotOverdue(long nanos) {
    return snapshotPending && System.nanoTime() - requestedNanos > nanos;
  }

  synchronized void onSnapshot(long toMark, List<LiveEvent> retained, Map<String, Integer> counts) {
    if (toMark == mark) {
      snapshot = retained;
      remoteCounts.clear();
      counts.forEach(this::setRemoteCount);
      bufferedCounts.forEach(this::setRemoteCount);
      owners.clear();
      retained.forEach(this::noteOwner);
      bufferedEvents.forEach(this::noteOwner);
      deliverSnapshotIfReady();
    }
  }

  synchronized void onMessage(LiveChannelMessage message) {
    switch (message) {
      case LiveChannelMessage.Mark(long number) -> {
        if (number == mark && snapshotPending) {
          markSeen = true;
          deliverSnapshotIfReady();
        }
      }
      case LiveChannelMessage.Count(String other, int count) -> {
        setRemoteCount(other, count);
        if (markSeen) {
          bufferedCounts.put(other, count);
        }
        if (synced) {
          receiver.onWatchers(roomId, totalRemoteCount());
        }
      }
      case LiveChannelMessage.Events(List<LiveEvent> events) -> {
        events.forEach(this::noteOwner);
        if (markSeen) {
          bufferedEvents.addAll(events);
        } else if (synced) {
          receiver.onEvents(events);
        }
      }
    }
  }

  private void deliverSnapshotIfReady() {
    List<LiveEvent> retained = snapshot;
    if (markSeen && retained != null) {
      snapshotPending = false;
      markSeen = false;
      snapshot = null;
      synced = true;
      receiver.onState(roomId, retained, totalRemoteCount());
      if (!bufferedEvents.isEmpty()) {
        receiver.onEvents(List.copyOf(bufferedEvents));
        bufferedEvents.clear();
      }
    }
  }

  private void setRemoteCount(String other, int count) {
    if (!other.equals(server)) {
      if (count == 0) {
        remoteCounts.remove(other);
      } else {
        remoteCounts.put(other, count);
      }
    }
  }

  private int totalRemoteCount() {
    return remoteCounts.values().stream().mapToInt(Integer::intValue).sum();
  }

  private void noteOwner(LiveEvent event) {
    String from = event.from();
    if (event.keep() == RetainMode.HERE && from != null) {
      String owner = from.substring(0, Math.max(0, from.lastIndexOf(':')));
      if (!owner.equals(server)) {
        owners.add(owner);
      }
    }
  }

  /** Returns the other servers that have subscribers or retained values in this room. */
  synchronized Set<String> remoteServers() {
    Set<String> others = new HashSet<>(remoteCounts.keySet());
    others.addAll(owners);
    return others;
  }
}
