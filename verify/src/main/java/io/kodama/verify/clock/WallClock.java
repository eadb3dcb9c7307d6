package io.kodama.verify.clock;

import java.time.Instant;

/**
 * The offset of this JVM's wall clock. The JDK's clocks call it after {@link ClockAgent} has
 * instrumented them, so it is loaded by the boot class loader and depends only on the JDK.
 * Thread-safe.
 */
public final class WallClock {

  @SuppressWarnings("NonFinalStaticField") // A JVM has only one wall clock.
  private static volatile long offsetMillis;

  private WallClock() {}

  /** Sets the offset. Zero restores the real time. */
  public static void set(long newOffsetMillis) {
    offsetMillis = newOffsetMillis;
  }

  /** Returns the real time plus the offset. */
  public static Instant shifted(Instant instant) {
    long offset = offsetMillis;
    return offset == 0 ? instant : instant.plusMillis(offset);
  }

  /** Returns the real time plus the offset, in epoch milliseconds. */
  public static long shifted(long millis) {
    return millis + offsetMillis;
  }
}
