package io.kodama.core.balance;

import java.time.Duration;
import java.time.Instant;

/**
 * Checks that reconnecting clients arrive at an underloaded gateway, and backs off if they do not.
 * It compares the gateway's share of all connections, so that overall growth does not count as
 * progress. Not thread-safe.
 */
final class PeerProgress {

  /** Enough rounds for the first reconnects to appear in the samples. */
  private static final int MIN_ROUNDS = 3;

  /** Enough arrivals that a random load balancer is unlikely to miss the gateway by chance. */
  private static final int MIN_EXPECTED_ARRIVALS = 10;

  private static final double MIN_ARRIVAL_RATIO = 0.25;
  private static final Duration FIRST_PAUSE = Duration.ofMinutes(1);
  private static final Duration MAX_PAUSE = Duration.ofHours(6);
  private static final int PAUSE_FACTOR = 4;

  private int rounds;
  private double initialShare;
  private double expectedArrivals;
  private Duration nextPause = FIRST_PAUSE;
  private Instant stalledUntil = Instant.EPOCH;
  private Instant lastRound = Instant.EPOCH;

  /**
   * Records a round of reconnect requests.
   *
   * @param share the gateway's share of all connections before the round
   * @param arrivals the connections that a uniform load balancer would send to it
   */
  void recordRound(double share, double arrivals, Instant now) {
    if (rounds++ == 0) {
      initialShare = share;
    }
    expectedArrivals += arrivals;
    lastRound = now;
  }

  /** Evaluates the recorded rounds, if there are enough. Returns true if a pause begins. */
  boolean detectStall(long connections, long total, Instant now) {
    if (rounds < MIN_ROUNDS || expectedArrivals < MIN_EXPECTED_ARRIVALS) {
      return false;
    }
    boolean stalled = connections - initialShare * total < MIN_ARRIVAL_RATIO * expectedArrivals;
    rounds = 0;
    expectedArrivals = 0;
    if (stalled) {
      stalledUntil = now.plus(nextPause);
      Duration longer = nextPause.multipliedBy(PAUSE_FACTOR);
      nextPause = longer.compareTo(MAX_PAUSE) < 0 ? longer : MAX_PAUSE;
    }
    return stalled;
  }

  boolean isStalled(Instant now) {
    return now.isBefore(stalledUntil);
  }

  /** Returns whether no round has followed the last pause, so that the backoff can start over. */
  boolean isExpired(Instant now) {
    return now.isAfter(lastRound.plus(nextPause.multipliedBy(2)));
  }
}
