package io.kodama.platform.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/**
 * The readiness of this process, with one check per dependency. Thread-safe; the checks do not
 * block.
 */
public final class Readiness {

  /** The check that fails during a graceful shutdown. */
  public static final String DRAINING = "draining";

  private record Check(String name, BooleanSupplier isReady, boolean isLocal) {}

  private final List<Check> checks = new CopyOnWriteArrayList<>();
  private volatile boolean started;
  private volatile boolean draining;

  /** Adds a check of a service. Its failure does not remove this process from a load balancer. */
  public void add(String name, BooleanSupplier isReady) {
    checks.add(new Check(name, isReady, false));
  }

  /** Adds a check that fails only for a fault of this process or its machine. */
  public void addLocal(String name, BooleanSupplier isReady) {
    checks.add(new Check(name, isReady, true));
  }

  /** Ends the startup, whether or not all checks pass. */
  public void markStarted() {
    started = true;
  }

  public boolean hasStarted() {
    return started;
  }

  /** Returns why a load balancer should avoid this process, or empty if it is serving. */
  Optional<String> notServingReason() {
    if (draining) {
      return Optional.of(DRAINING);
    }
    if (!started && !failing().isEmpty()) {
      return Optional.of("starting");
    }
    return checks.stream()
        .filter(check -> check.isLocal() && !check.isReady().getAsBoolean())
        .map(Check::name)
        .findFirst();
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
