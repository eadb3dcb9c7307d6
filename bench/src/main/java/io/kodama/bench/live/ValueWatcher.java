package io.kodama.bench.live;

import io.netty.buffer.ByteBuf;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;
import org.HdrHistogram.Recorder;

/**
 * Reads the retained values that one client receives from the publishers of its room. A value is a
 * JSON string with the publisher's number and the value's scheduled time, which is also its
 * version.
 */
final class ValueWatcher implements Consumer<ByteBuf> {

  static final String NAME = "value";

  private static final long ORIGIN_NANOS = System.nanoTime();
  private static final int TIME_DIGITS = 12;
  private static final String PADDING = "x".repeat(LiveClient.DATA_BYTES - TIME_DIGITS - 3);

  private final int dataOffset;
  private final AtomicLongArray versions;
  private final Recorder latencies;

  /**
   * @param publishers the number of publishers in the room, at most 10
   * @param latencies receives the latency of each new value, in microseconds
   */
  ValueWatcher(String room, int publishers, Recorder latencies) {
    this.dataOffset = frameStart(room).length();
    this.versions = new AtomicLongArray(publishers);
    this.latencies = latencies;
  }

  /** Returns an event frame up to its data, which is the same in both directions. */
  static String frameStart(String room) {
    return "{\"type\":\"event\",\"room_id\":\"" + room + "\",\"name\":\"" + NAME + "\",\"data\":";
  }

  /** Returns the version of a value that is scheduled for a {@link System#nanoTime}. */
  static long version(long nanos) {
    return TimeUnit.NANOSECONDS.toMicros(nanos - ORIGIN_NANOS);
  }

  static String data(int publisher, long version) {
    String digits = Long.toString(version);
    return "\"" + publisher + "0".repeat(TIME_DIGITS - digits.length()) + digits + PADDING + "\"";
  }

  @Override
  public void accept(ByteBuf frame) {
    int data = frame.readerIndex() + dataOffset;
    if (frame.getByte(data) != '"') {
      return; // the removal of a value
    }
    int publisher = frame.getByte(data + 1) - '0';
    long version = 0;
    for (int i = 0; i < TIME_DIGITS; i++) {
      version = 10 * version + frame.getByte(data + 2 + i) - '0';
    }
    if (version > versions.get(publisher)) {
      latencies.recordValue(Math.max(0, version(System.nanoTime()) - version));
    }
    versions.set(publisher, version);
  }

  /** Returns whether the last values received are these, by publisher. Thread-safe. */
  boolean holds(long[] expected) {
    for (int i = 0; i < expected.length; i++) {
      if (versions.get(i) != expected[i]) {
        return false;
      }
    }
    return true;
  }
}
