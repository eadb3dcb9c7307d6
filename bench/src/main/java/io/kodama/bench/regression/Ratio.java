package io.kodama.bench.regression;

import java.util.Arrays;
import java.util.List;

/**
 * The ratio of the working tree's cost to the baseline's, estimated from paired runs.
 *
 * @param mean the geometric mean of the ratios of all rounds
 * @param low the lower bound of the 95% confidence interval of the mean
 * @param high the upper bound of that interval
 */
record Ratio(double mean, double low, double high) {

  /** The 97.5th percentile of Student's t-distribution for 1 to 10 degrees of freedom. */
  private static final double[] T_QUANTILES = {
    12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262, 2.228
  };

  /**
   * Estimates the ratio with a t-interval on the logarithms. One round gives no information about
   * the noise, so its interval is unbounded.
   *
   * @param rounds the positive ratio of each round; not empty
   */
  static Ratio of(List<Double> rounds) {
    double[] logs = rounds.stream().mapToDouble(Math::log).toArray();
    int n = logs.length;
    double mean = Arrays.stream(logs).average().orElseThrow();
    double squares = Arrays.stream(logs).map(log -> (log - mean) * (log - mean)).sum();
    double margin =
        n == 1 ? Double.POSITIVE_INFINITY : tQuantile(n - 1) * Math.sqrt(squares / (n - 1) / n);
    return new Ratio(Math.exp(mean), Math.exp(mean - margin), Math.exp(mean + margin));
  }

  /** Beyond the table, uses the Cornish-Fisher expansion, which is within 0.1% there. */
  static double tQuantile(int degreesOfFreedom) {
    return degreesOfFreedom <= T_QUANTILES.length
        ? T_QUANTILES[degreesOfFreedom - 1]
        : 1.96 + 2.372 / degreesOfFreedom + 2.823 / Math.pow(degreesOfFreedom, 2);
  }
}
