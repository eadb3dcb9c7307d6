package io.kodama.verify.drill;

import java.util.UUID;

/** A message that a user sent. Its content is the send time, from {@link System#nanoTime}. */
final class SentDrillMessage {

  private static final long NEVER = Long.MIN_VALUE;

  final DrillUser sender;
  final String roomId;
  final UUID clientId = UUID.randomUUID();
  final long at = System.nanoTime();
  private volatile long ackedAt = NEVER;

  SentDrillMessage(DrillUser sender, String roomId) {
    this.sender = sender;
    this.roomId = roomId;
  }

  /** Sends the message, with the same client ID on every call. */
  void send() {
    ackedAt = NEVER;
    sender.send(this, () -> ackedAt = System.nanoTime());
  }

  boolean isAcked() {
    return ackedAt != NEVER;
  }

  boolean isAckedBefore(long timeNanos) {
    return isAcked() && ackedAt < timeNanos;
  }

  /**
   * Returns the nanoseconds that the sender waited for the ack, or has waited so far if there is
   * none.
   */
  long ackWaitNanos() {
    return (isAcked() ? ackedAt : System.nanoTime()) - at;
  }
}
