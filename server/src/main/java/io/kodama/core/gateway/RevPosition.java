package io.kodama.core.gateway;

/**
 * Up to which change of its messages one room was told here, and whether anybody listens: where
 * nobody does, changes are passed over unread. Any thread.
 *
 * <p>Who comes is told the newest change that was heard of; what is told later goes beyond it.
 */
final class RevPosition {

  private static final long UNKNOWN = -1;

  private long heard = UNKNOWN;
  private long told;

  /** Up to where nothing was left for later because its message had changed again. */
  private long whole;

  private int listeners;
  private boolean reading;

  /** Sets the position of a room that had none. */
  synchronized void settle(long stored) {
    if (heard == UNKNOWN) {
      heard = stored;
      told = stored;
      whole = stored;
    }
  }

  /**
   * The room has this change.
   *
   * @return true when the caller is to read what follows {@link #told}, until {@link #tell} says
   *     that it is done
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
   * Up to which change all messages were told as they stood then. A message that changed again was
   * left for later, and with it what had happened to it after this change.
   */
  synchronized long whole() {
    return whole;
  }

  /**
   * Changes up to this one were handed on.
   *
   * @param all whether the room had no later one
   * @return whether there is nothing left to read
   */
  synchronized boolean tell(long rev, boolean all) {
    heard = Math.max(heard, rev);
    told = listeners > 0 ? rev : heard;
    whole = all || listeners == 0 ? told : whole;
    reading = told < heard;
    return !reading;
  }

  /**
   * The store has nothing after {@link #told}, whatever was heard: the room is gone, or the store
   * went back to an earlier state. A comparison finds what comes later.
   */
  synchronized void rest(long stored) {
    heard = stored;
    told = stored;
    whole = stored;
    reading = false;
  }

  /**
   * Somebody begins to listen.
   *
   * @param stored the newest change in the store, read before
   * @return what they stand at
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
