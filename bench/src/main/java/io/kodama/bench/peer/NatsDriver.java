package io.kodama.bench.peer;

import io.kodama.bench.live.ClientConnections;
import io.kodama.bench.live.LiveClientGroup;
import io.kodama.bench.live.LiveClientGroups;
import io.kodama.bench.live.LiveClientGroups.Topology;
import io.kodama.bench.live.ReferenceServer;
import java.net.URI;
import java.util.function.Supplier;

/** Drives the WebSocket listener of a NATS server that requires no authentication. */
record NatsDriver(URI server) implements Driver.Events, Driver.Connections {

  @Override
  public Supplier<LiveClientGroup> prepareWatchers(Topology topology) {
    return () -> LiveClientGroups.of(ReferenceServer.NATS, THREADS, server, topology);
  }

  @Override
  public Supplier<ClientConnections> prepareConnections(Topology topology) {
    return () -> prepareWatchers(topology).get().connections();
  }
}
