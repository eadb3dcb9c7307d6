package io.kodama.client;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.Keep;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Queues outgoing live events in call order.
 *
 * <p>Queued events are dropped on disconnect. Connection-scoped retained values are the exception:
 * the server removes them with the connection, so the next connection resends them, {@value
 * #AT_ONCE} per second. Not thread-safe: guarded by {@link Outbound}.
 */
final class EventQueue {

  private static final int MAX_WAITING = 256;
  private static final int MAX_OWN = 1_000;

  /** Leaves capacity for new events: the server accepts 50 per second. */
  private static final int AT_ONCE = 20;

  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private record Key(String roomId, String name) {}

  private final ArrayDeque<ClientFrame.Event> waiting = new ArrayDeque<>();

  /** This client's connection-scoped retained values, oldest first. */
  private final LinkedHashMap<Key, ClientFrame.Event> own = new LinkedHashMap<>();

  /** The retained values that must be resent. */
  private final Set<Key> again = new LinkedHashSet<>();

  private int said;
  private long notBefore = Long.MIN_VALUE;

  /**
   * @return whether the event was queued for the current connection
   */
  boolean add(ClientFrame.Event event, boolean connected) {
    boolean goes = connected && waiting.size() < MAX_WAITING;
    if (event.keep() == Keep.HERE) {
      Key key = new Key(event.roomId(), event.name());
      own.remove(key);
      again.remove(key);
      if (!isGone(event) || (connected && !goes)) {
        own.put(key, event);
      }
      if (connected && !goes) {
        again.add(key);
      }
      if (own.size() > MAX_OWN) {
        again.remove(own.pollFirstEntry().getKey());
      }
    }
    return goes && waiting.add(event);
  }

  private static boolean isGone(ClientFrame.Event event) {
    return event.data().equals("null");
  }

  void connected() {
    own.values().removeIf(EventQueue::isGone);
    again.addAll(own.keySet());
    said = 0;
    notBefore = Long.MIN_VALUE;
  }

  void disconnected() {
    waiting.clear();
    again.clear();
  }

  /** Returns the next frame to send, or null if none is due. */
  @Nullable ClientFrame next(long now) {
    ClientFrame.Event event = waiting.poll();
    if (event != null || again.isEmpty() || now < notBefore) {
      return event;
    }
    Iterator<Key> keys = again.iterator();
    Key key = keys.next();
    keys.remove();
    if (++said == AT_ONCE) {
      said = 0;
      notBefore = now + PAUSE_NANOS;
    }
    return own.get(key);
  }

  long deadline(long now) {
    return again.isEmpty() ? Outbox.NEVER : Math.max(notBefore, now);
  }

  /**
   * Handles the server's rejection of an event.
   *
   * @return whether the event will be resent
   */
  boolean refused(String roomId, String name, boolean temporary, long retryAt) {
    Key key = new Key(roomId, name);
    if (!temporary) {
      own.remove(key);
      again.remove(key);
      return false;
    }
    if (!own.containsKey(key)) {
      return false;
    }
    again.add(key);
    notBefore = Math.max(notBefore, retryAt);
    return true;
  }
}
