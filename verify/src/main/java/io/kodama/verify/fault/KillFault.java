package io.kodama.verify.fault;

import java.time.Duration;
import java.util.Set;

/** Kills one node with {@code kill -9} and restarts it immediately. */
record KillFault(String target) implements Fault {

  @Override
  public Set<String> affectedNodes() {
    return Set.of(target);
  }

  @Override
  public Duration duration() {
    return Duration.ZERO;
  }

  @Override
  public boolean measuresRecoveryFromStart() {
    return true;
  }

  @Override
  public void inject(FaultEnvironment site) {
    site.node(target).kill();
  }

  @Override
  public void heal(FaultEnvironment site) {
    site.node(target).launch();
  }
}
