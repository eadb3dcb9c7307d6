package io.kodama.verify.fault;

import io.kodama.local.LocalFailure;
import java.time.Duration;
import java.util.Set;

/** Fills the disk of PostgreSQL for a while, and restarts PostgreSQL if it exited. */
record DbFull(Duration lasts) implements Fault {

  @Override
  public String target() {
    return "postgres";
  }

  @Override
  public Set<String> touches() {
    return Set.of("postgres");
  }

  @Override
  public void begin(Site site) {
    disk(site).fill();
  }

  @Override
  public void heal(Site site) {
    disk(site).free();
    site.part("postgres").launch();
  }

  private static SmallDisk disk(Site site) {
    return site.disk()
        .orElseThrow(() -> new LocalFailure("the database has no disk of its own: needs root"));
  }
}
