package io.kodama.verify.fault;

import java.time.Duration;
import java.util.Set;

/** Stops one node gracefully and restarts it immediately. */
record Restart(String target) implements Fault {

  @Override
  public Set<String> touches() {
    return Set.of(target);
  }

  @Override
  public Duration lasts() {
    return Duration.ZERO;
  }

  @Override
  public boolean countsFromBeginning() {
    return true;
  }

  @Override
  public void begin(Site site) {
    site.part(target).stop();
  }

  @Override
  public void heal(Site site) {
    site.part(target).launch();
  }
}
