package io.kodama.core.ingest;

import io.kodama.model.Refusal;
import java.time.Duration;

/**
 * What became of an appended draft. The answer to the sender is computed from it by an exhaustive
 * switch.
 */
public sealed interface Receipt {

  /** The draft can no longer be lost: it survives the crash of any one component. */
  record Durable() implements Receipt {}

  /**
   * Not known to be durable: the window is full, the broker is away, or no confirm came in time. It
   * may still arrive; the sender repeats it with the same {@code client_id}.
   *
   * @param retryAfter how long the sender should wait
   */
  record Busy(Duration retryAfter) implements Receipt {

    private static final int MIN_RETRY_MILLIS = 200;
    private static final int MAX_RETRY_MILLIS = 2000;

    /**
     * The fuller the window, the later the retry: after 200 ms when empty, 2 s when full.
     *
     * @param fill how full the window is, from 0
     */
    public static Busy at(double fill) {
      double millis = MIN_RETRY_MILLIS + Math.min(1, fill) * (MAX_RETRY_MILLIS - MIN_RETRY_MILLIS);
      return new Busy(Duration.ofMillis((long) millis));
    }
  }

  /** Only where durable means committed: the store refused it. */
  record Refused(Refusal reason) implements Receipt {}
}
