package io.kodama.client.fake;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.Keep;
import io.kodama.client.frame.LiveEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** The live events and retained values of the fake server. Thread-safe. */
public final class FakeLiveEvents {

  private static final Instant TIME = Instant.parse("2026-01-02T03:04:05.678Z");

  private final ReentrantLock lock = new ReentrantLock();
  private final Map<FakeConnection, List<String>> watched = new LinkedHashMap<>();
  private final Map<String, LiveEvent> retained = new LinkedHashMap<>();

  void watch(FakeConnection connection, List<String> roomIds, Set<String> known) {
    lock.lock();
    try {
      List<String> rooms = new ArrayList<>(roomIds);
      rooms.retainAll(known);
      watched.put(connection, rooms);
      for (String roomId : roomIds) {
        if (!known.contains(roomId)) {
          connection.send(
              FakeConnection.frame("error").put("code", "not_found").put("room_id", roomId));
        }
      }
      for (String roomId : rooms) {
        retained.values().stream()
            .filter(event -> event.roomId().equals(roomId))
            .forEach(event -> connection.send(WireJson.writeEvent(event)));
        long watchers = watched.values().stream().filter(list -> list.contains(roomId)).count();
        connection.send(
            FakeConnection.frame("event")
                .put("room_id", roomId)
                .put("name", "watchers")
                .put("data", watchers));
      }
    } finally {
      lock.unlock();
    }
  }

  /** Publishes an event as the application backend. */
  public void publish(String roomId, String name, String data, @Nullable Keep keep) {
    publish(new ClientFrame.Event(roomId, name, data, keep), null);
  }

  void publish(ClientFrame.Event frame, @Nullable FakeConnection sender) {
    String from = sender == null ? null : "session-" + sender.number();
    LiveEvent event =
        new LiveEvent(
            frame.roomId(),
            frame.name(),
            frame.data(),
            frame.keep(),
            sender == null ? null : FakeServer.ME,
            from,
            TIME,
            0);
    lock.lock();
    try {
      String key = frame.roomId() + " " + frame.name() + (frame.keep() == Keep.HERE ? from : "");
      if (event.isGone()) {
        retained.remove(key);
      } else if (frame.keep() != null) {
        retained.put(key, event);
      }
      watched.forEach(
          (connection, rooms) -> {
            if (connection.isOpen() && rooms.contains(frame.roomId())) {
              connection.send(WireJson.writeEvent(event));
            }
          });
    } finally {
      lock.unlock();
    }
  }

  /** Expires all retained values without notifying clients. */
  public void expireRetained() {
    lock.lock();
    try {
      retained.clear();
    } finally {
      lock.unlock();
    }
  }

  void onDisconnected(FakeConnection connection) {
    lock.lock();
    try {
      watched.remove(connection);
      for (LiveEvent event : List.copyOf(retained.values())) {
        if (("session-" + connection.number()).equals(event.from()) && event.keep() == Keep.HERE) {
          publish(
              new ClientFrame.Event(event.roomId(), event.name(), "null", Keep.HERE), connection);
        }
      }
    } finally {
      lock.unlock();
    }
  }

  /** Returns the rooms that a connection watches. */
  public List<String> watchedBy(FakeConnection connection) {
    lock.lock();
    try {
      return watched.getOrDefault(connection, List.of());
    } finally {
      lock.unlock();
    }
  }
}
