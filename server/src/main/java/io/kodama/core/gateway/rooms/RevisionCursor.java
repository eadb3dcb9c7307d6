package io.kodama.core.gateway.rooms;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the revision up to which a room's message changes have been delivered on this gateway, and
 * the number of subscribers. Without subscribers, changes are skipped without being read.
 * Thread-safe.
 *
 * <p>A new subscriber starts at the newest announced revision; later deliveries go beyond it.
 */
final class RevisionCursor {

  private static final long UNKNOWN = -1;

  private long announced = UNKNOWN;
  private long delivered;

  /** The revision up to which no change was deferred because its message had changed again. */
  private long completeUpTo;

  private int subscribers;
  private boolean reading;

  /**
   * The actions of {@link #deferUntilDelivery}. Null without any, because most rooms never have
   * one.
   */
  private @Nullable List<Runnable> waiting;

  /** Sets the position if it is still unknown. */
  synchronized void initialize(long stored) {
    if (announced == UNKNOWN) {
      announced = stored;
      delivered = stored;
      completeUpTo = stored;
    }
  }

  /**
   * Records that the room has reached this revision.
   *
   * @return true if the caller must read the changes after {@link #delivered} until {@link
   *     #markDelivered} returns true
   */
  synchronized boolean announce(long rev) {
    if (announced == UNKNOWN || rev <= announced) {
      return false;
    }
    announced = rev;
    if (reading) {
      return false;
    }
    reading = subscribers > 0;
    if (!reading) {
      delivered = rev;
      completeUpTo = rev;
    }
    return reading;
  }

  synchronized long delivered() {
    return delivered;
  }

  /**
   * Returns the revision up to which every message was delivered in the state it had at that
   * revision. A message that changed again is deferred, together with all its changes after this
   * revision.
   */
  synchronized long completeUpTo() {
    return completeUpTo;
  }

  /**
   * Records that changes up to this revision were delivered.
   *
   * @param caughtUp whether the room had no later revision
   * @return true if nothing is left to read
   */
  synchronized boolean markDelivered(long rev, boolean caughtUp) {
    announced = Math.max(announced, rev);
    delivered = subscribers > 0 ? rev : announced;
    completeUpTo = caughtUp || subscribers == 0 ? delivered : completeUpTo;
    reading = delivered < announced;
    runWaiting();
    return !reading;
  }

  /**
   * Resets the position when the store has nothing after {@link #delivered} despite an
   * announcement: the room was deleted, or the store reverted to an earlier state. Reconciliation
   * detects later changes.
   */
  synchronized void reset(long stored) {
    announced = stored;
    delivered = stored;
    completeUpTo = stored;
    reading = false;
    runWaiting();
  }

  /**
   * Runs a short action after the next delivery if this revision may be part of it.
   *
   * @return false if there is nothing to wait for; the action is then not run
   */
  synchronized boolean deferUntilDelivery(long rev, Runnable action) {
    if (!reading || rev <= delivered) {
      return false;
    }
    if (waiting == null) {
      waiting = new ArrayList<>();
    }
    waiting.add(action);
    return true;
  }

  private void runWaiting() {
    if (waiting != null) {
      waiting.forEach(Runnable::run);
      waiting = null;
    }
  }

  /**
   * Adds a subscriber.
   *
   * @param stored the newest revision in the store, read before this call
   * @return the subscriber's starting revision
   */
  synchronized long addSubscriber(long stored) {
    subscribers++;
    return newest(stored);
  }

  synchronized long newest(long stored) {
    return Math.max(stored, announced);
  }

  synchronized void removeSubscriber() {
    subscribers--;
  }
}
