package io.kodama.verify.fault;

import java.time.Duration;
import java.util.Set;

/**
 * Suspends one node and all its child processes with {@code SIGSTOP}, and resumes them later with
 * {@code SIGCONT}.
 */
record PauseFault(String target, Duration duration) implements Fault {

  @Override
  public Set<String> affectedNodes() {
    return Set.of(target);
  }

  @Override
  public void inject(FaultEnvironment site) {
    site.node(target).pause();
  }

  @Override
  public void heal(FaultEnvironment site) {
    site.node(target).resume();
  }
}
