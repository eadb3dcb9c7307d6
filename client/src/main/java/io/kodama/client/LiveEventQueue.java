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
 * #RESEND_BATCH_SIZE} per second. Not thread-safe: guarded by {@link OutboundLock}.
 */
final class LiveEventQueue {

  private static final int MAX_WAITING = 256;
  private static final int MAX_RETAINED = 1_000;

  /** Leaves capacity for new events: the server accepts 50 per second. */
  private static final int RESEND_BATCH_SIZE = 20;

  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private record Key(String roomId, String name) {}

  private final ArrayDeque<ClientFrame.Event> waiting = new ArrayDeque<>();

  /** This client's connection-scoped retained values, oldest first. */
  private final LinkedHashMap<Key, ClientFrame.Event> retained = new LinkedHashMap<>();

  /** The retained values that must be resent. */
  private final Set<Key> toResend = new LinkedHashSet<>();

  private int sentInBatch;
  private long notBefore = Long.MIN_VALUE;

  /**
   * @return whether the event was queued for the current connection
   */
  boolean add(ClientFrame.Event event, boolean connected) {
    boolean accepted = connected && waiting.size() < MAX_WAITING;
    if (event.keep() == Keep.HERE) {
      Key key = new Key(event.roomId(), event.name());
      retained.remove(key);
      toResend.remove(key);
      if (!isRemoval(event) || (connected && !accepted)) {
        retained.put(key, event);
      }
      if (connected && !accepted) {
        toResend.add(key);
      }
      if (retained.size() > MAX_RETAINED) {
        toResend.remove(retained.pollFirstEntry().getKey());
      }
    }
    return accepted && waiting.add(event);
  }

  private static boolean isRemoval(ClientFrame.Event event) {
    return event.data().equals("null");
  }

  void onConnected() {
    retained.values().removeIf(LiveEventQueue::isRemoval);
    toResend.addAll(retained.keySet());
    sentInBatch = 0;
    notBefore = Long.MIN_VALUE;
  }

  void onDisconnected() {
    waiting.clear();
    toResend.clear();
  }

  /** Returns the next frame to send, or null if none is due. */
  @Nullable ClientFrame next(long now) {
    ClientFrame.Event event = waiting.poll();
    if (event != null || toResend.isEmpty() || now < notBefore) {
      return event;
    }
    Iterator<Key> keys = toResend.iterator();
    Key key = keys.next();
    keys.remove();
    if (++sentInBatch == RESEND_BATCH_SIZE) {
      sentInBatch = 0;
      notBefore = now + PAUSE_NANOS;
    }
    return retained.get(key);
  }

  long deadline(long now) {
    return toResend.isEmpty() ? Outbox.NEVER : Math.max(notBefore, now);
  }

  /**
   * Handles the server's rejection of an event.
   *
   * @return whether the event will be resent
   */
  boolean onRejected(String roomId, String name, boolean temporary, long retryAt) {
    Key key = new Key(roomId, name);
    if (!temporary) {
      retained.remove(key);
      toResend.remove(key);
      return false;
    }
    if (!retained.containsKey(key)) {
      return false;
    }
    toResend.add(key);
    notBefore = Math.max(notBefore, retryAt);
    return true;
  }
}
