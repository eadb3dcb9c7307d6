package io.kodama.core.gateway;

/**
 * Tracks the revision up to which a room's message changes have been delivered on this gateway, and
 * the number of subscribers. Without subscribers, changes are skipped without being read.
 * Thread-safe.
 *
 * <p>A new subscriber starts at the newest announced revision; later deliveries go beyond it.
 */
final class RevPosition {

  private static final long UNKNOWN = -1;

  private long heard = UNKNOWN;
  private long told;

  /** The revision up to which no change was deferred because its message had changed again. */
  private long whole;

  private int listeners;
  private boolean reading;

  /** Sets the position if it is still unknown. */
  synchronized void settle(long stored) {
    if (heard == UNKNOWN) {
      heard = stored;
      told = stored;
      whole = stored;
    }
  }

  /**
   * Records that the room has reached this revision.
   *
   * @return true if the caller must read the changes after {@link #told} until {@link #tell}
   *     returns true
   */
  synchronized boolean hear(long rev) {
    if (heard == UNKNOWN || rev <= heard) {
      return false;
    }
    heard = rev;
    if (reading) {
      return false;
    }
    reading = listeners > 0;
    if (!reading) {
      told = rev;
      whole = rev;
    }
    return reading;
  }

  synchronized long told() {
    return told;
  }

  /**
   * Returns the revision up to which every message was delivered in the state it had at that
   * revision. A message that changed again is deferred, together with all its changes after this
   * revision.
   */
  synchronized long whole() {
    return whole;
  }

  /**
   * Records that changes up to this revision were delivered.
   *
   * @param all whether the room had no later revision
   * @return true if nothing is left to read
   */
  synchronized boolean tell(long rev, boolean all) {
    heard = Math.max(heard, rev);
    told = listeners > 0 ? rev : heard;
    whole = all || listeners == 0 ? told : whole;
    reading = told < heard;
    return !reading;
  }

  /**
   * Resets the position when the store has nothing after {@link #told} despite an announcement: the
   * room was deleted, or the store reverted to an earlier state. Reconciliation detects later
   * changes.
   */
  synchronized void rest(long stored) {
    heard = stored;
    told = stored;
    whole = stored;
    reading = false;
  }

  /**
   * Adds a subscriber.
   *
   * @param stored the newest revision in the store, read before this call
   * @return the subscriber's starting revision
   */
  synchronized long enter(long stored) {
    listeners++;
    return newest(stored);
  }

  synchronized long newest(long stored) {
    return Math.max(stored, heard);
  }

  synchronized void leave() {
    listeners--;
  }
}
