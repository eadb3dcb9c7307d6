package io.kodama.bench.load;

import java.util.concurrent.TimeUnit;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Records the latencies of one step, in microseconds. Latency counts from the scheduled send time
 * rather than the actual one, which avoids coordinated omission. Thread-safe.
 */
public final class LatencyRecorder {

  private static final long MAX_LATENCY_MICROS = TimeUnit.MINUTES.toMicros(10);

  private final Histogram acks = new ConcurrentHistogram(MAX_LATENCY_MICROS, 3);
  private final Histogram deliveries = new ConcurrentHistogram(MAX_LATENCY_MICROS, 3);

  void recordAck(long nanos) {
    acks.recordValue(toMicros(nanos));
  }

  public void recordDelivery(long nanos) {
    deliveries.recordValue(toMicros(nanos));
  }

  private static long toMicros(long nanos) {
    return Math.clamp(nanos / 1000, 0, MAX_LATENCY_MICROS);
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
