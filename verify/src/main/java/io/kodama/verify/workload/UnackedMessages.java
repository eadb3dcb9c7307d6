package io.kodama.verify.workload;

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
final class UnackedMessages {

  /** The device sends no new messages while this many are pending. */
  private static final int MAX_PENDING = 200;

  private static final int RETRY_MILLIS = 250;
  private static final long NOT_IN_FLIGHT = Long.MAX_VALUE;

  private static final class Pending {
    final int room;
    long sentNanos = NOT_IN_FLIGHT;

    Pending(int room) {
      this.room = room;
    }
  }

  private final RunContext world;
  private final SimulatedUser person;
  private final Map<Long, Pending> pending = new LinkedHashMap<>();

  UnackedMessages(RunContext world, SimulatedUser person) {
    this.world = world;
    this.person = person;
  }

  synchronized int size() {
    return pending.size();
  }

  synchronized boolean isFull() {
    return pending.size() >= MAX_PENDING;
  }

  /**
   * Returns whether a message on the current connection has waited for its ack longer than the
   * timeout.
   */
  synchronized boolean isOverdue(long timeoutNanos) {
    long now = System.nanoTime();
    return pending.values().stream()
        .anyMatch(one -> one.sentNanos != NOT_IN_FLIGHT && now - one.sentNanos > timeoutNanos);
  }

  /** Marks all messages as not in flight after a disconnect. */
  synchronized void onDisconnected() {
    pending.values().forEach(one -> one.sentNanos = NOT_IN_FLIGHT);
  }

  /** Creates and sends a new message. Runs on the connection's writer thread. */
  void sendNew(DeviceConnection open, int room) throws IOException {
    long n = world.numbers().next(world.journal().now());
    synchronized (this) {
      pending.put(n, new Pending(room));
    }
    send(open, n, room);
  }

  private void send(DeviceConnection open, long n, int room) throws IOException {
    String content = MessageNumbers.content(n);
    int sum = MessageNumbers.checksum("text", content);
    setSentAt(n, System.nanoTime());
    world.journal().write(at -> new Event.Send(at, open.number, person.number(), room, n, sum));
    open.send(new ClientFrame.Send(world.numbers().text(n), world.roomId(room), content, "text"));
  }

  private synchronized void setSentAt(long n, long sentNanos) {
    Pending one = pending.get(n);
    if (one != null) {
      one.sentNanos = sentNanos;
    }
  }

  /** Resends all pending messages on a new connection, in creation order. */
  void resendAll(DeviceConnection open) {
    List<Long> all;
    synchronized (this) {
      all = new ArrayList<>(pending.keySet());
    }
    all.forEach(n -> resend(open, n));
  }

  private synchronized void resend(DeviceConnection open, long n) {
    Pending one = pending.get(n);
    if (one != null) {
      open.enqueue(writer -> send(writer, n, one.room));
    }
  }

  void onAck(DeviceConnection open, ServerFrame.Ack ack) {
    long n = world.numbers().number(ack.clientId());
    world.journal().write(at -> new Event.Ack(at, open.number, n));
    remove(n);
  }

  private synchronized void remove(long n) {
    pending.remove(n);
  }

  void onRejected(DeviceConnection open, String clientId, ServerFrame.Refusal refusal) {
    long n = world.numbers().number(clientId);
    world.journal().write(at -> new Event.SendRejected(at, open.number, n, refusal.word()));
    if (refusal.code().temporary()) {
      setSentAt(n, NOT_IN_FLIGHT);
      world.schedule(retryDelay(refusal), () -> resend(open, n));
    } else {
      remove(n);
    }
  }

  /** Returns the delay after a temporary rejection, in milliseconds, with jitter. */
  static long retryDelay(ServerFrame.Refusal refusal) {
    Long retryAfter = refusal.retryAfterMs();
    long delay = retryAfter == null ? RETRY_MILLIS : retryAfter;
    return delay + ThreadLocalRandom.current().nextLong(1 + delay / 2);
  }
}
