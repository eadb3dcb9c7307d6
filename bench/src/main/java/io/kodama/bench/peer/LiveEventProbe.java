package io.kodama.bench.peer;

import io.kodama.bench.live.LiveClientGroup;
import io.kodama.bench.live.LiveClientGroup.Throughput;
import io.kodama.bench.live.LiveClientGroups;
import io.kodama.bench.live.LiveClientGroups.Topology;
import io.kodama.bench.live.ReferenceServer;
import io.kodama.bench.scenario.ProgressReporter;
import io.kodama.bench.scenario.ScenarioException;
import io.kodama.bench.target.TempWorkspace;
import java.io.IOException;
import java.util.List;

/** Publishes live events as fast as they are delivered, and returns deliveries per CPU second. */
record LiveEventProbe(Topology topology, PeerLoads loads, ProgressReporter progress) {

  /** Each repeat has new connections, and therefore its own part of the warm-up. */
  private static final int WARM_UP_DIVISOR = 3;

  Probe of(PeerServer server) {
    var watchers = server.driver(Driver.Events.class).prepareWatchers(topology);
    return () -> {
      try (LiveClientGroup group = watchers.get()) {
        return measure(group, new ServerMeter(server.processes()));
      }
    };
  }

  /** Measures a loop that only writes to the sockets, which shows the kernel's limit. */
  double measureBareLoop() throws IOException {
    try (TempWorkspace workspace = TempWorkspace.open()) {
      ReferenceServer.Running bare =
          workspace.register(ReferenceServer.BARE.start(workspace.folder(), topology));
      try (LiveClientGroup group =
          LiveClientGroups.of(ReferenceServer.BARE, Driver.THREADS, bare.server(), topology)) {
        return measure(group, new ServerMeter(List.of(bare.process().toHandle())));
      }
    }
  }

  private double measure(LiveClientGroup group, ServerMeter meter) {
    flood(group, (double) loads.warmUp() / WARM_UP_DIVISOR);
    long received = group.receivedCount();
    double before = meter.cpuSeconds();
    Throughput throughput = flood(group, loads.seconds());
    double cpuSeconds = meter.cpuSeconds() - before;
    progress.report("  %,.0f deliveries/s%n".formatted(throughput.deliveriesPerSecond()));
    return (group.receivedCount() - received) / cpuSeconds;
  }

  private Throughput flood(LiveClientGroup group, double seconds) {
    Throughput throughput =
        group.measureThroughput(topology.window(), Double.POSITIVE_INFINITY, seconds);
    if (throughput.lost() != 0) {
      throw new ScenarioException(throughput.lost() + " deliveries were lost.");
    }
    return throughput;
  }
}
