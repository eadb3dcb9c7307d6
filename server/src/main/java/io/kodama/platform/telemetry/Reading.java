package io.kodama.platform.telemetry;

import io.kodama.platform.telemetry.Metrics.RefusedFor;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Everything that was counted in one process, or in several together: since it started, or within
 * an interval.
 *
 * @param refused by reason, in lower case; none left out is zero
 * @param batches how many transactions, with so many drafts in all
 * @param frames how many ingest frames, with so many drafts in all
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

  /** So many drafts that went in so many parts. */
  public record Share(long parts, long drafts) {

    public static final Share NONE = new Share(0, 0);

    /** Drafts in one part; zero when there was none. */
    public double mean() {
      return parts == 0 ? 0 : (double) drafts / parts;
    }

    Share plus(Share other, int sign) {
      return new Share(parts + sign * other.parts, drafts + sign * other.drafts);
    }
  }

  /** Both together, for two processes of one interval. */
  public Reading plus(Reading other) {
    return combine(other, 1);
  }

  /** What came since an earlier reading of the same process. */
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

  /** The name of a reason, as it stands in the metrics. */
  static String reason(RefusedFor reason) {
    return reason.name().toLowerCase(Locale.ROOT);
  }
}
