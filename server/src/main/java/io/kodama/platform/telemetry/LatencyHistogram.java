package io.kodama.platform.telemetry;

import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A latency histogram. Unlike percentiles, histograms of different processes and intervals can be
 * added.
 *
 * @param buckets the non-cumulative count of each non-empty bucket, by upper bound in nanoseconds
 */
public record LatencyHistogram(NavigableMap<Long, Long> buckets) {

  public static final LatencyHistogram NONE = new LatencyHistogram(new TreeMap<>());

  public LatencyHistogram {
    buckets = Collections.unmodifiableNavigableMap(new TreeMap<>(buckets));
  }

  public long count() {
    return buckets.values().stream().mapToLong(Long::longValue).sum();
  }

  public LatencyHistogram plus(LatencyHistogram other) {
    NavigableMap<Long, Long> sum = new TreeMap<>(buckets);
    other.buckets.forEach((bound, count) -> sum.merge(bound, count, Long::sum));
    return new LatencyHistogram(sum);
  }

  /** Returns the difference from an earlier snapshot of the same histogram. */
  public LatencyHistogram since(LatencyHistogram earlier) {
    NavigableMap<Long, Long> difference = new TreeMap<>();
    buckets.forEach(
        (bound, count) -> {
          long delta = count - earlier.buckets.getOrDefault(bound, 0L);
          if (delta > 0) {
            difference.put(bound, delta);
          }
        });
    return new LatencyHistogram(difference);
  }

  /**
   * Returns a percentile in milliseconds, interpolated linearly within its bucket, or 0 if the
   * histogram is empty.
   *
   * @param fraction 0 to 1, for example 0.99
   */
  public double percentileMillis(double fraction) {
    double rank = fraction * count();
    double below = 0;
    long lower = 0;
    for (Map.Entry<Long, Long> bucket : buckets.entrySet()) {
      long upper = bucket.getKey();
      if (below + bucket.getValue() >= rank) {
        SortedMap<Long, Long> before = buckets.headMap(upper);
        lower = Math.max(lower, before.isEmpty() ? upper / 2 : before.lastKey());
        double within = (rank - below) / bucket.getValue();
        return (lower + within * (upper - lower)) / 1e6;
      }
      below += bucket.getValue();
      lower = upper;
    }
    return lower / 1e6;
  }
}
