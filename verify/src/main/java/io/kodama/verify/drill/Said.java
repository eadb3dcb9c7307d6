package io.kodama.verify.drill;

import java.util.UUID;

/** A message that a user sent. Its content is the send time, from {@link System#nanoTime}. */
final class Said {

  private static final long NEVER = Long.MIN_VALUE;

  final Speaker by;
  final String roomId;
  final UUID clientId = UUID.randomUUID();
  final long at = System.nanoTime();
  private volatile long ackedAt = NEVER;

  Said(Speaker by, String roomId) {
    this.by = by;
    this.roomId = roomId;
  }

  /** Sends the message, with the same client ID on every call. */
  void send() {
    ackedAt = NEVER;
    by.send(this, () -> ackedAt = System.nanoTime());
  }

  boolean isAcked() {
    return ackedAt != NEVER;
  }

  boolean isAckedBefore(long moment) {
    return isAcked() && ackedAt < moment;
  }

  /**
   * Returns the nanoseconds that the sender waited for the ack, or has waited so far if there is
   * none.
   */
  long waited() {
    return (isAcked() ? ackedAt : System.nanoTime()) - at;
  }
}
