package io.kodama.bench.target;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The cumulative CPU time of the whole machine. Needs Linux. */
public record MachineTicks(long idle, long total) {
  public static MachineTicks read() {
    try {
      // user, nice, system, idle, iowait, irq, softirq, steal
      long[] ticks =
          Stream.of(Files.readAllLines(Path.of("/proc/stat")).getFirst().split(" +"))
              .skip(1)
              .limit(8)
              .mapToLong(Long::parseLong)
              .toArray();
      return new MachineTicks(ticks[3] + ticks[4], LongStream.of(ticks).sum());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the share of CPU time in use, from 0 to 1. */
  public double busySince(MachineTicks earlier) {
    return 1 - (double) (idle - earlier.idle) / (total - earlier.total);
  }
}
