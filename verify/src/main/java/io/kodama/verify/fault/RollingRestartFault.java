package io.kodama.verify.fault;

import io.kodama.local.ClusterComponent;
import io.kodama.local.LocalClusterException;
import java.time.Duration;
import java.util.Set;

/** Gracefully stops, drains and restarts every server, one at a time. */
record RollingRestartFault() implements Fault {

  private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

  @Override
  public String target() {
    return "all servers";
  }

  @Override
  public Set<String> affectedNodes() {
    return Set.copyOf(NodeNames.SERVERS);
  }

  @Override
  public Duration duration() {
    return Duration.ZERO;
  }

  /**
   * Retries the start as a supervisor would. A concurrent fault may have stopped a dependency, in
   * which case the server waits for it or exits.
   */
  private static void startWithRetry(ClusterComponent server) {
    long end = System.nanoTime() + START_TIMEOUT.toNanos();
    while (true) {
      try {
        server.start();
        return;
      } catch (LocalClusterException failure) {
        if (System.nanoTime() - end > 0) {
          throw failure;
        }
      }
    }
  }

  @Override
  public void inject(FaultEnvironment site) {
    for (String name : NodeNames.SERVERS) {
      ClusterComponent server = site.node(name);
      server.stop();
      startWithRetry(server);
    }
  }
}
