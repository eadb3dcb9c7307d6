package io.kodama.bench.scale;

import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Corrects CPU times for a shared machine, whose speed can change by a third between measurements.
 * The reference is the load generator, whose work depends only on the rate of actions.
 *
 * @param fixed the generator's usual CPU time per second
 * @param perAction its usual additional CPU time per action
 */
record MachineSpeed(double fixed, double perAction) {

  static final String GENERATOR = "load generator";

  /** Fits a line to all runs except the check. With one number of users, it passes through zero. */
  static MachineSpeed fit(List<Run> all) {
    List<Run> runs = all.stream().filter(run -> run.part() != Part.CHECK).toList();
    double actions = mean(runs, Run::actions);
    double cpu = mean(runs, MachineSpeed::generatorCpu);
    if (runs.stream().map(Run::users).distinct().count() < 2) {
      return new MachineSpeed(0, cpu / actions);
    }
    double slope =
        mean(runs, run -> (run.actions() - actions) * generatorCpu(run))
            / mean(runs, run -> Math.pow(run.actions() - actions, 2));
    return new MachineSpeed(cpu - slope * actions, slope);
  }

  /** Returns the machine's speed during a run, where 1 is usual or unknown. */
  double during(Run run) {
    double speed = (fixed + perAction * run.actions()) / generatorCpu(run);
    return Double.isFinite(speed) && speed > 0 ? speed : 1;
  }

  /** Returns a run with the CPU times that it would have had at the usual speed. */
  Run correct(Run run) {
    double speed = during(run);
    return new Run(
        run.part(),
        run.layout(),
        run.users(),
        run.actions(),
        run.p95Millis(),
        run.errors(),
        run.load().multiplyCpu(speed),
        run.idle().multiplyCpu(speed));
  }

  private static double generatorCpu(Run run) {
    return run.load().of(GENERATOR, Cost.CPU);
  }

  private static double mean(List<Run> runs, ToDoubleFunction<Run> value) {
    return runs.stream().mapToDouble(value).average().orElse(Double.NaN);
  }
}
