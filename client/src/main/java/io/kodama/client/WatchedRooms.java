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
 * <p>Not thread-safe: guarded by {@link Outbound}. Listeners are called outside the lock, on the
 * client thread.
 */
final class WatchedRooms {

  private static final int MAX_ROOMS = 100;

  /** Maximum retained values per room. As on the server, the oldest is evicted. */
  private static final int MAX_KEPT = 1_000;

  /** Minimum interval between updates of the room list. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The event that the server sends after a room's retained values. */
  private static final String WATCHERS = "watchers";

  /** An event to deliver to one listener. */
  record Telling(Watch watch, LiveEvent event) {
    void tell() {
      watch.tell(event);
    }
  }

  /** Identifies a retained value by name, and for connection-scoped values also by connection. */
  private record Key(String name, @Nullable String from) {}

  private static final class Room {
    final Set<Watch> watches = new LinkedHashSet<>();
    final LinkedHashMap<Key, LiveEvent> kept = new LinkedHashMap<>();

    /** Retained values from an earlier connection that the server has not yet confirmed. */
    final Set<Key> unsure = new HashSet<>();

    boolean refused;
  }

  private final Map<String, Room> rooms = new HashMap<>();
  private final List<Watch> newcomers = new ArrayList<>();
  private boolean changed;

  /** The room list last sent to the server, or null if it must be resent. */
  private @Nullable Set<String> told = Set.of();

  private long notBefore = Long.MIN_VALUE;

  /**
   * @return whether known retained values must be delivered to the listener
   * @throws IllegalStateException if too many rooms are watched
   */
  boolean begin(Watch watch) {
    Room room = rooms.get(watch.roomId());
    if (room == null || room.watches.isEmpty()) {
      long others = rooms.values().stream().filter(one -> !one.watches.isEmpty()).count();
      if (others >= MAX_ROOMS) {
        throw new IllegalStateException("at most " + MAX_ROOMS + " rooms can be watched");
      }
    }
    if (room == null) {
      room = new Room();
      rooms.put(watch.roomId(), room);
    }
    room.watches.add(watch);
    if (room.refused) {
      askAnew(room);
    }
    changed = true;
    return !room.kept.isEmpty() && newcomers.add(watch);
  }

  /**
   * Removes a subscription. The room's state remains until the list is sent, because another
   * listener may subscribe first.
   */
  boolean end(Watch watch) {
    Room room = rooms.get(watch.roomId());
    changed = true;
    newcomers.remove(watch);
    return room != null && room.watches.remove(watch);
  }

  void connected() {
    told = Set.of();
    changed = true;
    notBefore = Long.MIN_VALUE;
    for (Room room : rooms.values()) {
      room.refused = false;
      room.unsure.addAll(room.kept.keySet());
    }
  }

  /** Resubscribes after the user joined a room. */
  boolean joined(String roomId) {
    Room room = rooms.get(roomId);
    if (room != null) {
      askAnew(room);
    }
    return room != null;
  }

  /** Clears the retained values after the user left a room. */
  boolean left(String roomId) {
    Room room = rooms.get(roomId);
    if (room != null) {
      room.kept.clear();
    }
    return room != null;
  }

  private void askAnew(Room room) {
    room.refused = false;
    told = null;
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
          if (!room.refused) {
            list.add(roomId);
          }
        });
    if (list.equals(told)) {
      return null;
    }
    told = list;
    notBefore = now + PAUSE_NANOS;
    return new ClientFrame.Watch(list.stream().sorted().toList());
  }

  long deadline(long now) {
    return changed ? Math.max(notBefore, now) : Outbox.NEVER;
  }

  /** Returns the retained values to deliver to new listeners. */
  List<Telling> greet() {
    List<Telling> tellings = new ArrayList<>();
    for (Watch watch : newcomers) {
      Room room = rooms.get(watch.roomId());
      if (room != null) {
        room.kept.values().forEach(event -> tellings.add(new Telling(watch, event)));
      }
    }
    newcomers.clear();
    return tellings;
  }

  List<Telling> heard(LiveEvent event) {
    List<Telling> tellings = new ArrayList<>();
    Room room = rooms.get(event.roomId());
    if (room == null) {
      return tellings;
    }
    boolean isCount = event.name().equals(WATCHERS);
    boolean isKept = event.keep() != null || isCount;
    if (!isKept || keep(room, event)) {
      tell(room, event, tellings);
    }
    if (isCount) {
      for (Key key : room.unsure) {
        LiveEvent gone = room.kept.remove(key);
        if (gone != null) {
          tell(room, with(gone, "null"), tellings);
        }
      }
      room.unsure.clear();
    }
    return tellings;
  }

  /**
   * @return whether the value changed; the server resends all retained values after each list
   *     update
   */
  private static boolean keep(Room room, LiveEvent event) {
    Key key = new Key(event.name(), event.keep() == Keep.HERE ? event.from() : null);
    room.unsure.remove(key);
    LiveEvent before = room.kept.remove(key);
    if (!event.isGone()) {
      room.kept.put(key, with(event, event.data()));
      if (room.kept.size() > MAX_KEPT) {
        room.kept.pollFirstEntry();
      }
    }
    return !event.equals(before);
  }

  /** Returns a copy with the given data and no missed events, as a new listener receives it. */
  private static LiveEvent with(LiveEvent event, String data) {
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

  private static void tell(Room room, LiveEvent event, List<Telling> tellings) {
    room.watches.forEach(watch -> tellings.add(new Telling(watch, event)));
  }

  /**
   * Handles a rejection from the server.
   *
   * @param retryAt when to resend the room list, if that was rejected
   * @return the subscriptions to notify; empty if the rejection concerns neither a watched room nor
   *     an event in one
   */
  List<Watch> refused(ServerFrame.Refusal refusal, long retryAt) {
    Room room = rooms.get(refusal.roomId());
    if (refusal.name() == null) {
      if (refusal.code() == ErrorCode.RATE_LIMITED || refusal.code() == ErrorCode.BUSY) {
        told = rooms.isEmpty() ? told : null;
        changed = true;
        notBefore = Math.max(notBefore, retryAt);
      }
      if (refusal.code() != ErrorCode.NOT_FOUND && refusal.code() != ErrorCode.NOT_ALLOWED) {
        return List.of();
      }
      if (room != null) {
        room.refused = true;
      }
    }
    return room == null ? List.of() : List.copyOf(room.watches);
  }
}
