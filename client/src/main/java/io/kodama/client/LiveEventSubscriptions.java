package io.kodama.client;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ErrorCode;
import io.kodama.client.frame.Keep;
import io.kodama.client.frame.LiveEvent;
import io.kodama.client.frame.ServerFrame;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks live event subscriptions, their listeners and the retained values of each room. The server
 * keeps one room list per connection, which is resent after each reconnect.
 *
 * <p>Not thread-safe: guarded by {@link OutboundLock}. Listeners are called outside the lock, on
 * the client thread.
 */
final class LiveEventSubscriptions {

  private static final int MAX_ROOMS = 100;

  /** Maximum retained values per room. As on the server, the oldest is evicted. */
  private static final int MAX_RETAINED = 1_000;

  /** Minimum interval between updates of the room list. */
  private static final long UPDATE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The event that the server sends after a room's retained values. */
  private static final String WATCHERS_EVENT = "watchers";

  /** An event to deliver to one listener. */
  record Notification(Watch watch, LiveEvent event) {
    void deliver() {
      watch.deliver(event);
    }
  }

  /** Identifies a retained value by name, and for connection-scoped values also by connection. */
  private record Key(String name, @Nullable String from) {}

  private static final class RoomState {
    final Set<Watch> watches = new LinkedHashSet<>();
    final LinkedHashMap<Key, LiveEvent> retained = new LinkedHashMap<>();

    /** Retained values from an earlier connection that the server has not yet confirmed. */
    final Set<Key> unconfirmed = new HashSet<>();

    boolean rejected;
  }

  private final Map<String, RoomState> rooms = new HashMap<>();
  private final List<Watch> newWatches = new ArrayList<>();
  private boolean changed;

  /** The room list last sent to the server, or null if it must be resent. */
  private @Nullable Set<String> sentRoomIds = Set.of();

  private long notBefore = Long.MIN_VALUE;

  /**
   * @return whether known retained values must be delivered to the listener
   * @throws IllegalStateException if too many rooms are watched
   */
  boolean subscribe(Watch watch) {
    RoomState room = rooms.get(watch.roomId());
    if (room == null || room.watches.isEmpty()) {
      long others = rooms.values().stream().filter(one -> !one.watches.isEmpty()).count();
      if (others >= MAX_ROOMS) {
        throw new IllegalStateException("At most " + MAX_ROOMS + " rooms can be watched");
      }
    }
    if (room == null) {
      room = new RoomState();
      rooms.put(watch.roomId(), room);
    }
    room.watches.add(watch);
    if (room.rejected) {
      resubscribe(room);
    }
    changed = true;
    return !room.retained.isEmpty() && newWatches.add(watch);
  }

  /**
   * Removes a subscription. The room's state remains until the list is sent, because another
   * listener may subscribe first.
   */
  boolean unsubscribe(Watch watch) {
    RoomState room = rooms.get(watch.roomId());
    changed = true;
    newWatches.remove(watch);
    return room != null && room.watches.remove(watch);
  }

  void onConnected() {
    sentRoomIds = Set.of();
    changed = true;
    notBefore = Long.MIN_VALUE;
    for (RoomState room : rooms.values()) {
      room.rejected = false;
      room.unconfirmed.addAll(room.retained.keySet());
    }
  }

  /** Resubscribes after the user joined a room. */
  boolean onRoomJoined(String roomId) {
    RoomState room = rooms.get(roomId);
    if (room != null) {
      resubscribe(room);
    }
    return room != null;
  }

  /** Clears the retained values after the user left a room. */
  boolean onRoomLeft(String roomId) {
    RoomState room = rooms.get(roomId);
    if (room != null) {
      room.retained.clear();
    }
    return room != null;
  }

  private void resubscribe(RoomState room) {
    room.rejected = false;
    sentRoomIds = null;
    changed = true;
  }

  /** Returns the room list to send now, or null if no update is due. */
  @Nullable ClientFrame next(long now) {
    if (!changed || now < notBefore) {
      return null;
    }
    changed = false;
    rooms.values().removeIf(room -> room.watches.isEmpty());
    Set<String> list = new HashSet<>();
    rooms.forEach(
        (roomId, room) -> {
          if (!room.rejected) {
            list.add(roomId);
          }
        });
    if (list.equals(sentRoomIds)) {
      return null;
    }
    sentRoomIds = list;
    notBefore = now + UPDATE_INTERVAL_NANOS;
    return new ClientFrame.Watch(list.stream().sorted().toList());
  }

  long deadline(long now) {
    return changed ? Math.max(notBefore, now) : Outbox.NEVER;
  }

  /** Returns the retained values to deliver to new listeners. */
  List<Notification> drainInitialValues() {
    List<Notification> notifications = new ArrayList<>();
    for (Watch watch : newWatches) {
      RoomState room = rooms.get(watch.roomId());
      if (room != null) {
        room.retained.values().forEach(event -> notifications.add(new Notification(watch, event)));
      }
    }
    newWatches.clear();
    return notifications;
  }

  List<Notification> onEvent(LiveEvent event) {
    List<Notification> notifications = new ArrayList<>();
    RoomState room = rooms.get(event.roomId());
    if (room == null) {
      return notifications;
    }
    boolean isCount = event.name().equals(WATCHERS_EVENT);
    boolean isRetained = event.keep() != null || isCount;
    if (!isRetained || retain(room, event)) {
      addNotifications(room, event, notifications);
    }
    if (isCount) {
      for (Key key : room.unconfirmed) {
        LiveEvent removed = room.retained.remove(key);
        if (removed != null) {
          addNotifications(room, withData(removed, "null"), notifications);
        }
      }
      room.unconfirmed.clear();
    }
    return notifications;
  }

  /**
   * @return whether the value changed; the server resends all retained values after each list
   *     update
   */
  private static boolean retain(RoomState room, LiveEvent event) {
    Key key = new Key(event.name(), event.keep() == Keep.HERE ? event.from() : null);
    room.unconfirmed.remove(key);
    LiveEvent before = room.retained.remove(key);
    if (!event.isGone()) {
      room.retained.put(key, withData(event, event.data()));
      if (room.retained.size() > MAX_RETAINED) {
        room.retained.pollFirstEntry();
      }
    }
    return !event.equals(before);
  }

  /** Returns a copy with the given data and no missed events, as a new listener receives it. */
  private static LiveEvent withData(LiveEvent event, String data) {
    return new LiveEvent(
        event.roomId(),
        event.name(),
        data,
        event.keep(),
        event.userId(),
        event.from(),
        event.timestamp(),
        0);
  }

  private static void addNotifications(
      RoomState room, LiveEvent event, List<Notification> notifications) {
    room.watches.forEach(watch -> notifications.add(new Notification(watch, event)));
  }

  /**
   * Handles a rejection from the server.
   *
   * @param retryAt when to resend the room list, if that was rejected
   * @return the subscriptions to notify; empty if the rejection concerns neither a watched room nor
   *     an event in one
   */
  List<Watch> onRejected(ServerFrame.Refusal rejection, long retryAt) {
    RoomState room = rooms.get(rejection.roomId());
    if (rejection.name() == null) {
      if (rejection.code() == ErrorCode.RATE_LIMITED || rejection.code() == ErrorCode.BUSY) {
        sentRoomIds = rooms.isEmpty() ? sentRoomIds : null;
        changed = true;
        notBefore = Math.max(notBefore, retryAt);
      }
      if (rejection.code() != ErrorCode.NOT_FOUND && rejection.code() != ErrorCode.NOT_ALLOWED) {
        return List.of();
      }
      if (room != null) {
        room.rejected = true;
      }
    }
    return room == null ? List.of() : List.copyOf(room.watches);
  }
}
