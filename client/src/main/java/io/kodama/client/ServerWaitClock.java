package io.kodama.client;

/**
 * Measures how long the client has waited for the server. The clock pauses while the client handles
 * frames, so that a response left unread by a slow listener does not cause a timeout.
 *
 * <p>Callers pass times in nanoseconds. Thread-safe.
 */
final class ServerWaitClock {

  private boolean waiting;
  private long since;
  private long waited;
  private long waitedAtLastFrame;

  /** Starts the clock when the client begins to wait for a frame. */
  synchronized void onWaiting(long now) {
    waiting = true;
    since = now;
  }

  /** Pauses the clock when a frame arrives. */
  synchronized void onFrameReceived(long now) {
    waited = totalWaited(now);
    waiting = false;
    waitedAtLastFrame = waited;
  }

  /** Returns the time spent waiting since the last frame. */
  synchronized long idleNanos(long now) {
    return totalWaited(now) - waitedAtLastFrame;
  }

  private long totalWaited(long now) {
    return waiting ? waited + Math.max(0, now - since) : waited;
  }

  /** Measures the wait for one kind of response. */
  final class ResponseTimer {

    private long oldest;
    private long startedAt;

    /**
     * Returns the time spent waiting for the oldest pending response, since it was first passed to
     * this method.
     *
     * @param pendingId a unique ID of the oldest pending request, or 0 if there is none
     */
    long waitedNanos(long pendingId, long now) {
      synchronized (ServerWaitClock.this) {
        if (pendingId == 0 || pendingId != oldest) {
          oldest = pendingId;
          startedAt = totalWaited(now);
        }
        return totalWaited(now) - startedAt;
      }
    }
  }
}
