package io.kodama.verify.fault;

import io.kodama.local.LocalFailure;
import io.kodama.verify.net.FakeClock;
import java.time.Duration;
import java.util.Set;

/** Skews the wall clock of one server by an hour for a while, and then restores it. */
record ClockJump(String target, Duration by, Duration lasts) implements Fault {

  @Override
  public Set<String> touches() {
    return Set.of(target);
  }

  @Override
  public void begin(Site site) {
    clock(site).set(target, by);
  }

  @Override
  public void heal(Site site) {
    clock(site).set(target, Duration.ZERO);
  }

  private static FakeClock clock(Site site) {
    return site.clock()
        .orElseThrow(() -> new LocalFailure("clocks cannot be set: the agent was not built"));
  }
}
