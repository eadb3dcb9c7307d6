package io.kodama.bench.scale;

/**
 * One workday on gateways with a CPU quota.
 *
 * @param quota the cores of each gateway
 * @param throttled the share of scheduler periods in which the busiest gateway exhausted its quota
 * @param machineBusy the share of the machine's CPU time that was in use
 */
record Trial(
    int gateways,
    double quota,
    int users,
    double p95Millis,
    long errors,
    boolean held,
    double throttled,
    double machineBusy) {

  private static final double MIN_THROTTLED = 0.5;
  private static final double MAX_MACHINE_BUSY = 0.9;

  boolean limitedByQuota() {
    return throttled >= MIN_THROTTLED && machineBusy <= MAX_MACHINE_BUSY;
  }

  String verdict() {
    if (held) {
      return "held";
    }
    return limitedByQuota() ? "failed at the quota" : "failed, possibly for another reason";
  }
}
