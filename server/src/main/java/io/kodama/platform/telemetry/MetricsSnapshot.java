package io.kodama.platform.telemetry;

import io.kodama.platform.telemetry.Metrics.RejectionReason;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The counters and histograms of one process, or the total of several, since startup or for an
 * interval.
 *
 * @param refused the rejections by lowercase reason; absent reasons are zero
 * @param batches the number of transactions and their total drafts
 * @param frames the number of ingest frames and their total drafts
 */
public record MetricsSnapshot(
    long accepted,
    long stored,
    long duplicate,
    long delivered,
    long parked,
    long slowCloses,
    long reconciled,
    Map<String, Long> refused,
    BatchStats batches,
    BatchStats frames,
    LatencyHistogram ingestToAck,
    LatencyHistogram ackToCommit,
    LatencyHistogram commitToDelivery,
    LatencyHistogram commit) {

  public static final MetricsSnapshot NONE =
      new MetricsSnapshot(
          0,
          0,
          0,
          0,
          0,
          0,
          0,
          Map.of(),
          BatchStats.NONE,
          BatchStats.NONE,
          LatencyHistogram.NONE,
          LatencyHistogram.NONE,
          LatencyHistogram.NONE,
          LatencyHistogram.NONE);

  public MetricsSnapshot {
    refused = Map.copyOf(refused);
  }

  /** A number of batches and the total drafts in them. */
  public record BatchStats(long parts, long drafts) {

    public static final BatchStats NONE = new BatchStats(0, 0);

    /** Returns the mean number of drafts per batch, or 0 if there were none. */
    public double mean() {
      return parts == 0 ? 0 : (double) drafts / parts;
    }

    BatchStats plus(BatchStats other, int sign) {
      return new BatchStats(parts + sign * other.parts, drafts + sign * other.drafts);
    }
  }

  /** Returns the sum of two processes' values for the same interval. */
  public MetricsSnapshot plus(MetricsSnapshot other) {
    return combine(other, 1);
  }

  /** Returns the difference from an earlier snapshot of the same process. */
  public MetricsSnapshot since(MetricsSnapshot earlier) {
    return combine(earlier, -1);
  }

  private MetricsSnapshot combine(MetricsSnapshot other, int sign) {
    Map<String, Long> reasons = new TreeMap<>(refused);
    other.refused.forEach((reason, count) -> reasons.merge(reason, sign * count, Long::sum));
    reasons.values().removeIf(count -> count == 0);
    return new MetricsSnapshot(
        accepted + sign * other.accepted,
        stored + sign * other.stored,
        duplicate + sign * other.duplicate,
        delivered + sign * other.delivered,
        parked + sign * other.parked,
        slowCloses + sign * other.slowCloses,
        reconciled + sign * other.reconciled,
        reasons,
        batches.plus(other.batches, sign),
        frames.plus(other.frames, sign),
        combineHistograms(ingestToAck, other.ingestToAck, sign),
        combineHistograms(ackToCommit, other.ackToCommit, sign),
        combineHistograms(commitToDelivery, other.commitToDelivery, sign),
        combineHistograms(commit, other.commit, sign));
  }

  private static LatencyHistogram combineHistograms(
      LatencyHistogram one, LatencyHistogram other, int sign) {
    return sign > 0 ? one.plus(other) : one.since(other);
  }

  /** Returns the tag value of a reason. */
  static String reasonTag(RejectionReason reason) {
    return reason.name().toLowerCase(Locale.ROOT);
  }
}
