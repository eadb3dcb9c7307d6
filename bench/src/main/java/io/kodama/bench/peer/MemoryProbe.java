package io.kodama.bench.peer;

import io.kodama.bench.live.ClientConnections;
import io.kodama.bench.live.LiveClientGroups.Topology;
import io.kodama.bench.scenario.ProgressReporter;
import io.kodama.bench.scenario.ScenarioContext;
import io.kodama.bench.scenario.ScenarioException;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Returns the growth of a server's proportional set size, in KiB per idle connection. Restarts the
 * server first, because a heap that earlier load has enlarged would hide the growth.
 */
final class MemoryProbe implements Probe {

  private final PeerServer server;
  private final int clientCount;
  private final Duration settle;
  private final ProgressReporter progress;
  private final Supplier<ClientConnections> clients;
  private long restartedNanos;

  MemoryProbe(PeerServer server, Topology topology, PeerLoads loads, ProgressReporter progress) {
    this.server = server;
    this.progress = progress;
    clientCount = topology.clients();
    settle = Duration.ofSeconds(loads.settle());
    clients = server.driver(Driver.Connections.class).prepareConnections(topology);
  }

  @Override
  public void beginRepeat() throws IOException {
    server.restartAndWait();
    restartedNanos = System.nanoTime();
  }

  @Override
  public double measure() {
    ServerMeter meter = new ServerMeter(server.processes());
    ScenarioContext.pause(settle.minusNanos(System.nanoTime() - restartedNanos));
    long before = meter.pssBytes();
    try (ClientConnections connections = clients.get()) {
      ScenarioContext.pause(settle);
      long after = meter.pssBytes();
      if (connections.closedCount() > 0) {
        throw new ScenarioException(connections.closedCount() + " idle connections were closed.");
      }
      progress.report(
          "  %,d MiB without connections, %,d MiB with them%n"
              .formatted(before >> 20, after >> 20));
      return (after - before) / 1024.0 / clientCount;
    }
  }
}
