package io.kodama.platform.http;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/**
 * The readiness of this process, with one check per dependency. Thread-safe; the checks do not
 * block.
 */
public final class Readiness {

  /** The check that fails during a graceful shutdown. */
  public static final String DRAINING = "draining";

  private record Check(String name, BooleanSupplier isReady) {}

  private final List<Check> checks = new CopyOnWriteArrayList<>();
  private volatile boolean draining;

  public void add(String name, BooleanSupplier isReady) {
    checks.add(new Check(name, isReady));
  }

  /**
   * Reports not ready from now on, so that load balancers route elsewhere before connections are
   * moved.
   */
  public void drain() {
    draining = true;
  }

  /** Returns the names of all checks, for the health response. */
  List<String> names() {
    return checks.stream().map(Check::name).toList();
  }

  /** Returns the names of the failing checks, or an empty list if the process is ready. */
  public List<String> failing() {
    List<String> failing = new ArrayList<>();
    if (draining) {
      failing.add(DRAINING);
    }
    for (Check check : checks) {
      if (!check.isReady().getAsBoolean()) {
        failing.add(check.name());
      }
    }
    return failing;
  }
}
