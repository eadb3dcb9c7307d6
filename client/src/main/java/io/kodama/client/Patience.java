package io.kodama.client;

/**
 * Measures how long the client has waited for the server. The clock pauses while the client handles
 * frames, so that a response left unread by a slow listener does not cause a timeout.
 *
 * <p>Callers pass times in nanoseconds. Thread-safe.
 */
final class Patience {

  private boolean waiting;
  private long since;
  private long waited;
  private long heardAt;

  /** Starts the clock when the client begins to wait for a frame. */
  synchronized void waiting(long now) {
    waiting = true;
    since = now;
  }

  /** Pauses the clock when a frame arrives. */
  synchronized void heard(long now) {
    waited = total(now);
    waiting = false;
    heardAt = waited;
  }

  /** Returns the time spent waiting since the last frame. */
  synchronized long silence(long now) {
    return total(now) - heardAt;
  }

  private long total(long now) {
    return waiting ? waited + Math.max(0, now - since) : waited;
  }

  /** Measures the wait for one kind of response. */
  final class Answers {

    private long oldest;
    private long from;

    /**
     * Returns the time spent waiting for the oldest pending response, since it was first passed to
     * this method.
     *
     * @param unanswered a unique ID of the oldest pending request, or 0 if there is none
     */
    long overdue(long unanswered, long now) {
      synchronized (Patience.this) {
        if (unanswered == 0 || unanswered != oldest) {
          oldest = unanswered;
          from = total(now);
        }
        return total(now) - from;
      }
    }
  }
}
