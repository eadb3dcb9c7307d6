package io.kodama.bench.scenario;

import java.time.Duration;

/** The rates of a warm-up: up to the wanted one while the server keeps up, else down again. */
final class WarmUp {

  static final double STEP_SECONDS = 4;

  /** A server keeps up when it has delivered everything so long after a step. */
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

  /** Of the next step. */
  double rate() {
    return rate;
  }

  /** Of the steps that were made. */
  double highest() {
    return highest;
  }

  void after(boolean keptUp) {
    highest = Math.max(highest, rate);
    rate = Math.min(wanted, rate * (keptUp ? UP : DOWN));
  }
}
