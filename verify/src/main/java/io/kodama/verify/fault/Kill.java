package io.kodama.verify.fault;

import java.time.Duration;
import java.util.Set;

/** Kills one node with {@code kill -9} and restarts it immediately. */
record Kill(String target) implements Fault {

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
    site.part(target).kill();
  }

  @Override
  public void heal(Site site) {
    site.part(target).launch();
  }
}
