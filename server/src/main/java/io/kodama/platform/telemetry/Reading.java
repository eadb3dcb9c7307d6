package io.kodama.platform.telemetry;

import io.kodama.platform.telemetry.Metrics.RefusedFor;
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
public record Reading(
    long accepted,
    long stored,
    long duplicate,
    long delivered,
    long parked,
    long slowCloses,
    long reconciled,
    Map<String, Long> refused,
    Share batches,
    Share frames,
    Latency ingestToAck,
    Latency ackToCommit,
    Latency commitToDelivery,
    Latency commit) {

  public static final Reading NONE =
      new Reading(
          0,
          0,
          0,
          0,
          0,
          0,
          0,
          Map.of(),
          Share.NONE,
          Share.NONE,
          Latency.NONE,
          Latency.NONE,
          Latency.NONE,
          Latency.NONE);

  public Reading {
    refused = Map.copyOf(refused);
  }

  /** A number of batches and the total drafts in them. */
  public record Share(long parts, long drafts) {

    public static final Share NONE = new Share(0, 0);

    /** Returns the mean number of drafts per batch, or 0 if there were none. */
    public double mean() {
      return parts == 0 ? 0 : (double) drafts / parts;
    }

    Share plus(Share other, int sign) {
      return new Share(parts + sign * other.parts, drafts + sign * other.drafts);
    }
  }

  /** Returns the sum of two processes' values for the same interval. */
  public Reading plus(Reading other) {
    return combine(other, 1);
  }

  /** Returns the difference from an earlier snapshot of the same process. */
  public Reading since(Reading earlier) {
    return combine(earlier, -1);
  }

  private Reading combine(Reading other, int sign) {
    Map<String, Long> reasons = new TreeMap<>(refused);
    other.refused.forEach((reason, count) -> reasons.merge(reason, sign * count, Long::sum));
    reasons.values().removeIf(count -> count == 0);
    return new Reading(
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
        latency(ingestToAck, other.ingestToAck, sign),
        latency(ackToCommit, other.ackToCommit, sign),
        latency(commitToDelivery, other.commitToDelivery, sign),
        latency(commit, other.commit, sign));
  }

  private static Latency latency(Latency one, Latency other, int sign) {
    return sign > 0 ? one.plus(other) : one.since(other);
  }

  /** Returns the tag value of a reason. */
  static String reason(RefusedFor reason) {
    return reason.name().toLowerCase(Locale.ROOT);
  }
}
