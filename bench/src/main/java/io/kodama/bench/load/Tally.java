package io.kodama.bench.load;

import java.util.concurrent.TimeUnit;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Records the latencies of one step, in microseconds. Latency counts from the scheduled send time
 * rather than the actual one, which avoids coordinated omission. Thread-safe.
 */
public final class Tally {

  private static final long LONGEST_MICROS = TimeUnit.MINUTES.toMicros(10);

  private final Histogram acks = new ConcurrentHistogram(LONGEST_MICROS, 3);
  private final Histogram deliveries = new ConcurrentHistogram(LONGEST_MICROS, 3);

  void acked(long nanos) {
    acks.recordValue(micros(nanos));
  }

  void delivered(long nanos) {
    deliveries.recordValue(micros(nanos));
  }

  private static long micros(long nanos) {
    return Math.clamp(nanos / 1000, 0, LONGEST_MICROS);
  }

  /** Returns the latencies from the scheduled time to the ack. */
  public Histogram acks() {
    return acks;
  }

  /**
   * Returns the latencies from the scheduled time to delivery, for each member except the sender.
   */
  public Histogram deliveries() {
    return deliveries;
  }
}
