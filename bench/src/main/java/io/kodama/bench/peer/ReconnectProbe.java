package io.kodama.bench.peer;

import io.kodama.bench.live.ClientConnections;
import io.kodama.bench.live.LiveClientGroups.Topology;
import java.util.function.Supplier;

/**
 * Drops all connections, and connects the same users again. Returns the server's CPU seconds until
 * it is idle, so that deferred work counts.
 */
final class ReconnectProbe implements Probe {

  private final PeerServer server;
  private final Supplier<ClientConnections> clients;

  ReconnectProbe(PeerServer server, Topology topology, PeerLoads loads) {
    this.server = server;
    clients = server.driver(Driver.Connections.class).prepareConnections(topology);
    long end = System.nanoTime() + loads.warmUp() * 1_000_000_000L / 2;
    while (System.nanoTime() - end < 0) {
      clients.get().close();
    }
  }

  @Override
  public double measure() {
    ServerMeter meter = new ServerMeter(server.processes());
    double before;
    try (ClientConnections _ = clients.get()) {
      meter.awaitIdle();
      before = meter.cpuSeconds();
    }
    try (ClientConnections _ = clients.get()) {
      meter.awaitIdle();
      return meter.cpuSeconds() - before;
    }
  }
}
