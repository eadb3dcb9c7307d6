package io.kodama.bench.scale;

/** The parts of the benchmark, in the order in which they run. */
public enum Part {
  WORKERS,
  APIS,
  /** Varies the users, which separates costs per action from costs per process. */
  USERS,
  /** Measures a configuration that the model must predict without being fitted to it. */
  CHECK,
  /** Finds the users that gateways with a CPU quota hold. */
  QUOTA,
  GATEWAYS
}
