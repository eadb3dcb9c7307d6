package io.kodama.verify.people;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.verify.history.Event;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * One device's unacknowledged messages. Each is resent with the same client ID on every new
 * connection and after every temporary rejection. Thread-safe.
 */
final class Unacked {

  /** The device sends no new messages while this many are pending. */
  private static final int MOST = 200;

  private static final int RETRY_MILLIS = 250;
  private static final long NOT_ON_ITS_WAY = Long.MAX_VALUE;

  private static final class Pending {
    final int room;
    long sentNanos = NOT_ON_ITS_WAY;

    Pending(int room) {
      this.room = room;
    }
  }

  private final World world;
  private final Person person;
  private final Map<Long, Pending> pending = new LinkedHashMap<>();

  Unacked(World world, Person person) {
    this.world = world;
    this.person = person;
  }

  synchronized int size() {
    return pending.size();
  }

  synchronized boolean full() {
    return pending.size() >= MOST;
  }

  /**
   * Returns whether a message on the current connection has waited for its ack longer than the
   * timeout.
   */
  synchronized boolean overdue(long patienceNanos) {
    long now = System.nanoTime();
    return pending.values().stream()
        .anyMatch(one -> one.sentNanos != NOT_ON_ITS_WAY && now - one.sentNanos > patienceNanos);
  }

  /** Marks all messages as not in flight after a disconnect. */
  synchronized void lost() {
    pending.values().forEach(one -> one.sentNanos = NOT_ON_ITS_WAY);
  }

  /** Creates and sends a new message. Runs on the connection's writer thread. */
  void say(Session open, int room) throws IOException {
    long n = world.numbers().next(world.journal().now());
    synchronized (this) {
      pending.put(n, new Pending(room));
    }
    put(open, n, room);
  }

  private void put(Session open, long n, int room) throws IOException {
    String content = Numbers.content(n);
    int sum = Numbers.sum("text", content);
    mark(n, System.nanoTime());
    world.journal().write(at -> new Event.Send(at, open.number, person.number(), room, n, sum));
    open.send(new ClientFrame.Send(world.numbers().text(n), world.roomId(room), content, "text"));
  }

  private synchronized void mark(long n, long sentNanos) {
    Pending one = pending.get(n);
    if (one != null) {
      one.sentNanos = sentNanos;
    }
  }

  /** Resends all pending messages on a new connection, in creation order. */
  void repeatAll(Session open) {
    List<Long> all;
    synchronized (this) {
      all = new ArrayList<>(pending.keySet());
    }
    all.forEach(n -> repeat(open, n));
  }

  private synchronized void repeat(Session open, long n) {
    Pending one = pending.get(n);
    if (one != null) {
      open.enqueue(writer -> put(writer, n, one.room));
    }
  }

  void acked(Session open, ServerFrame.Ack ack) {
    long n = world.numbers().number(ack.clientId());
    world.journal().write(at -> new Event.Ack(at, open.number, n));
    forget(n);
  }

  private synchronized void forget(long n) {
    pending.remove(n);
  }

  void refused(Session open, String clientId, ServerFrame.Refusal refusal) {
    long n = world.numbers().number(clientId);
    world.journal().write(at -> new Event.Refused(at, open.number, n, refusal.word()));
    if (refusal.code().temporary()) {
      mark(n, NOT_ON_ITS_WAY);
      world.later(wait(refusal), () -> repeat(open, n));
    } else {
      forget(n);
    }
  }

  /** Returns the delay after a temporary rejection, in milliseconds, with jitter. */
  static long wait(ServerFrame.Refusal refusal) {
    Long asked = refusal.retryAfterMs();
    long wait = asked == null ? RETRY_MILLIS : asked;
    return wait + ThreadLocalRandom.current().nextLong(1 + wait / 2);
  }
}
