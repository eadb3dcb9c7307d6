package io.kodama.verify.fault;

import io.kodama.local.LocalClusterException;
import java.time.Duration;
import java.util.Set;

/** Fills the disk of PostgreSQL for a while, and restarts PostgreSQL if it exited. */
record DatabaseDiskFullFault(Duration duration) implements Fault {

  @Override
  public String target() {
    return "postgres";
  }

  @Override
  public Set<String> affectedNodes() {
    return Set.of("postgres");
  }

  @Override
  public void inject(FaultEnvironment site) {
    disk(site).fill();
  }

  @Override
  public void heal(FaultEnvironment site) {
    disk(site).free();
    site.node("postgres").launch();
  }

  private static LoopbackDisk disk(FaultEnvironment site) {
    return site.disk()
        .orElseThrow(
            () ->
                new LocalClusterException(
                    "The database has no dedicated disk; this fault requires root"));
  }
}
