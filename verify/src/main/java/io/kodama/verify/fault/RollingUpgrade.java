package io.kodama.verify.fault;

import io.kodama.local.LocalFailure;
import io.kodama.local.Part;
import java.time.Duration;
import java.util.Set;

/** Gracefully stops, drains and restarts every server, one at a time. */
record RollingUpgrade() implements Fault {

  private static final Duration PATIENCE = Duration.ofMinutes(3);

  @Override
  public String target() {
    return "all servers";
  }

  @Override
  public Set<String> touches() {
    return Set.copyOf(Parts.SERVERS);
  }

  @Override
  public Duration lasts() {
    return Duration.ZERO;
  }

  /**
   * Retries the start as a supervisor would. A concurrent fault may have stopped a dependency, in
   * which case the server waits for it or exits.
   */
  private static void startPatiently(Part server) {
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      try {
        server.start();
        return;
      } catch (LocalFailure notYet) {
        if (System.nanoTime() - end > 0) {
          throw notYet;
        }
      }
    }
  }

  @Override
  public void begin(Site site) {
    for (String name : Parts.SERVERS) {
      Part server = site.part(name);
      server.stop();
      startPatiently(server);
    }
  }
}
