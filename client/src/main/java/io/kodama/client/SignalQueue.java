package io.kodama.client;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame.RoomPosition;
import io.kodama.client.frame.ServerFrame.Welcome;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Queues frames that get no direct response.
 *
 * <p>The highest read marker per room is kept across connections until the server confirms it. The
 * presence subscription is resent on each connection. Typing indicators are dropped on disconnect.
 * Pending values are coalesced and bounded. Not thread-safe: guarded by {@link OutboundLock}.
 */
final class SignalQueue {

  /** Beyond this limit, the oldest read marker is dropped. */
  private static final int MAX_MARKERS = 10_000;

  /** Beyond this limit, new typing indicators are dropped. */
  private static final int MAX_TYPING = 256;

  private final LinkedHashMap<String, Long> markers = new LinkedHashMap<>();
  private final Set<String> unsentMarkers = new LinkedHashSet<>();
  private final LinkedHashMap<String, Boolean> typing = new LinkedHashMap<>();
  private List<String> watched = List.of();
  private boolean watchUnsent;

  void markRead(String roomId, long seq) {
    Long before = markers.get(roomId);
    if (before != null && before >= seq) {
      return;
    }
    markers.remove(roomId);
    markers.put(roomId, seq);
    unsentMarkers.add(roomId);
    if (markers.size() > MAX_MARKERS) {
      clearRoom(markers.firstEntry().getKey());
    }
  }

  /** Records the read position confirmed by the server. */
  void onReadConfirmed(String roomId, long seq) {
    Long pendingSeq = markers.get(roomId);
    if (pendingSeq != null && pendingSeq <= seq) {
      clearRoom(roomId);
    }
  }

  /** Drops the pending signals for a room. */
  void clearRoom(String roomId) {
    markers.remove(roomId);
    unsentMarkers.remove(roomId);
    typing.remove(roomId);
  }

  void setTyping(String roomId, boolean isTyping) {
    if (typing.containsKey(roomId) || typing.size() < MAX_TYPING) {
      typing.put(roomId, isTyping);
    }
  }

  void watchPresence(List<String> userIds) {
    watched = List.copyOf(userIds);
    watchUnsent = true;
  }

  /**
   * Drops the presence subscription, the only frame that can exceed the server's size limit.
   *
   * @return false if there was no subscription
   */
  boolean clearPresenceSubscription() {
    boolean hadSubscription = !watched.isEmpty();
    watched = List.of();
    watchUnsent = false;
    return hadSubscription;
  }

  void onConnected(Welcome welcome) {
    welcome.rooms().forEach(room -> onReadConfirmed(room.roomId(), room.readSeq()));
    if (!welcome.moreRooms()) {
      markers
          .keySet()
          .retainAll(
              welcome.rooms().stream().map(RoomPosition::roomId).collect(Collectors.toSet()));
    }
    unsentMarkers.clear();
    unsentMarkers.addAll(markers.keySet());
    watchUnsent = !watched.isEmpty();
  }

  void onDisconnected() {
    typing.clear();
  }

  /** Returns the next frame to send, or null if there is none. */
  @Nullable ClientFrame next() {
    if (watchUnsent) {
      watchUnsent = false;
      return new ClientFrame.WatchPresence(watched);
    }
    Iterator<String> rooms = unsentMarkers.iterator();
    while (rooms.hasNext()) {
      String roomId = rooms.next();
      rooms.remove();
      Long seq = markers.get(roomId);
      if (seq != null) {
        return new ClientFrame.Read(roomId, seq);
      }
    }
    Map.Entry<String, Boolean> first = typing.pollFirstEntry();
    return first == null ? null : new ClientFrame.Typing(first.getKey(), first.getValue());
  }
}
