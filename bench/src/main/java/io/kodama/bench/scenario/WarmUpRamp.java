package io.kodama.bench.scenario;

import java.time.Duration;

/**
 * Chooses warm-up rates: increases toward the target while the server keeps up, and decreases
 * otherwise.
 */
final class WarmUpRamp {

  static final double STEP_SECONDS = 4;

  /** The server has kept up if it delivers everything within this time after a step. */
  static final Duration DRAIN_TIMEOUT = Duration.ofMillis(1_500);

  private static final double FIRST_RATE = 2_000;
  private static final double INCREASE_FACTOR = 1.5;
  private static final double DECREASE_FACTOR = 0.75;

  private final double targetRate;
  private double rate;
  private double highest;

  WarmUpRamp(double targetRate) {
    this.targetRate = targetRate;
    this.rate = Math.min(targetRate, FIRST_RATE);
  }

  /** Returns the rate of the next step. */
  double rate() {
    return rate;
  }

  /** Returns the highest rate of the completed steps. */
  double highestRate() {
    return highest;
  }

  void onStepCompleted(boolean keptUp) {
    highest = Math.max(highest, rate);
    rate = Math.min(targetRate, rate * (keptUp ? INCREASE_FACTOR : DECREASE_FACTOR));
  }
}
