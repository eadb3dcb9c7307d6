package io.kodama.verify.fault;

import java.time.Duration;
import java.util.Set;

/**
 * Suspends one node and all its child processes with {@code SIGSTOP}, and resumes them later with
 * {@code SIGCONT}.
 */
record Pause(String target, Duration lasts) implements Fault {

  @Override
  public Set<String> touches() {
    return Set.of(target);
  }

  @Override
  public void begin(Site site) {
    site.part(target).pause();
  }

  @Override
  public void heal(Site site) {
    site.part(target).resume();
  }
}
