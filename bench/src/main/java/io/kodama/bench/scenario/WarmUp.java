package io.kodama.bench.scenario;

import java.time.Duration;

/**
 * Chooses warm-up rates: increases toward the target while the server keeps up, and decreases
 * otherwise.
 */
final class WarmUp {

  static final double STEP_SECONDS = 4;

  /** The server has kept up if it delivers everything within this time after a step. */
  static final Duration REST = Duration.ofMillis(1_500);

  private static final double FIRST_RATE = 2_000;
  private static final double UP = 1.5;
  private static final double DOWN = 0.75;

  private final double wanted;
  private double rate;
  private double highest;

  WarmUp(double wanted) {
    this.wanted = wanted;
    this.rate = Math.min(wanted, FIRST_RATE);
  }

  /** Returns the rate of the next step. */
  double rate() {
    return rate;
  }

  /** Returns the highest rate of the completed steps. */
  double highest() {
    return highest;
  }

  void after(boolean keptUp) {
    highest = Math.max(highest, rate);
    rate = Math.min(wanted, rate * (keptUp ? UP : DOWN));
  }
}
