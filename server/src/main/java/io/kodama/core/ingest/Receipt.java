package io.kodama.core.ingest;

import io.kodama.model.DraftRejection;
import java.time.Duration;

/**
 * The outcome of appending a draft. An exhaustive switch maps it to the response for the sender.
 */
public sealed interface Receipt {

  /** The draft survives the crash of any single component. */
  record Durable() implements Receipt {}

  /**
   * The draft is not known to be durable: the window is full, the broker is unavailable, or the
   * confirm timed out. It may still be stored. The sender retries with the same {@code client_id}.
   *
   * @param retryAfter how long the sender should wait
   */
  record Busy(Duration retryAfter) implements Receipt {

    private static final int MIN_RETRY_MILLIS = 200;
    private static final int MAX_RETRY_MILLIS = 2000;

    /**
     * Returns a receipt whose retry delay grows with the window's fill level, from 200 ms when
     * empty to 2 s when full.
     *
     * @param fill the fill level, where 0 is empty
     */
    public static Busy forFillLevel(double fill) {
      double millis = MIN_RETRY_MILLIS + Math.min(1, fill) * (MAX_RETRY_MILLIS - MIN_RETRY_MILLIS);
      return new Busy(Duration.ofMillis((long) millis));
    }
  }

  /** The store rejected the draft. Occurs only in logs where durable means committed. */
  record Refused(DraftRejection reason) implements Receipt {}
}
