package io.kodama.bench.scale;

import io.kodama.bench.target.MachineTicks;
import io.kodama.bench.workday.Measurements;
import io.kodama.bench.workday.Workday;
import io.kodama.local.ClusterComponent;
import java.sql.SQLException;
import java.util.List;
import java.util.OptionalInt;

/** Finds the users that 4, 2 and 1 gateways hold, each with the same CPU quota. */
record QuotaExperiment(LoadDriver driver, CpuQuotas quotas, ScaleResults results, Runnable save) {
  static final int GATEWAYS = 4;

  void run() throws SQLException {
    ScalePlan plan = driver.plan();
    int expected = plan.maxUsers() * 3 / 5;
    driver.arrange(Layout.MINIMAL.with(Role.GATEWAY, GATEWAYS), expected);
    driver.warmUp(expected);
    // A throttled gateway batches more, so it holds more users than the quota was calibrated for.
    double quota = plan.quota() > 0 ? plan.quota() : calibrate(plan.maxUsers() * 2 / 5);
    List<ClusterComponent> all = driver.cluster().processes(Role.GATEWAY);
    // The searches take turns, so that a change of the machine's speed affects them alike.
    for (int round = 0; round < plan.trials(); round++) {
      for (int count = GATEWAYS; count > 0; count /= 2) {
        OptionalInt users =
            results.search(count).next(expected * count / GATEWAYS, plan.maxUsers());
        if (users.isPresent()) {
          add(trial(all.subList(0, count), quota, users.getAsInt()));
        }
      }
    }
  }

  private void add(Trial trial) {
    driver
        .progress()
        .report(
            "%d x %.3f cores, %,d users: p95 %.0f ms, throttled %.0f %%, machine %.0f %% busy: %s\n"
                .formatted(
                    trial.gateways(),
                    trial.quota(),
                    trial.users(),
                    trial.p95Millis(),
                    100 * trial.throttled(),
                    100 * trial.machineBusy(),
                    trial.verdict()));
    results.trials.add(trial);
    save.run();
  }

  /** Returns the cores that each gateway uses without a quota. */
  private double calibrate(int users) throws SQLException {
    try (CostMeter meter = new CostMeter(driver.cluster())) {
      driver.run(driver.plan().settle(), users);
      driver.workday().startEvenPhase(driver.plan().measure(), users);
      double millis = meter.measure(driver.plan().measure()).of(Resource.GATEWAY_CPU);
      return Math.max(ScalePlan.MIN_QUOTA, Math.rint(millis / GATEWAYS) / 1000);
    }
  }

  private Trial trial(List<ClusterComponent> gateways, double quota, int users) {
    ScalePlan plan = driver.plan();
    driver.connect(gateways, users);
    driver.run(plan.settle(), users);
    gateways.forEach(gateway -> quotas.limit(ScaleCluster.pid(gateway), quota));
    MachineTicks before = MachineTicks.read();
    Measurements measured = driver.run(plan.measure(), users);
    double throttled = (double) quotas.throttled().toNanos() / plan.measure().toNanos();
    double busy = MachineTicks.read().busySince(before);
    // The last actions must also meet the bound under load and quota.
    Measurements tail = driver.run(plan.bound().plus(Workday.TYPING_TIME), users);
    quotas.close();
    driver.drain();

    double p95 = LoadDriver.p95Millis(measured);
    long errors = measured.errorCount() + tail.errorCount();
    return new Trial(
        gateways.size(),
        quota,
        users,
        p95,
        errors,
        errors == 0 && p95 <= plan.bound().toMillis(),
        Math.min(1, throttled),
        busy);
  }
}
