package io.kodama.verify.fault;

import io.kodama.verify.net.ClusterProxies.Service;
import io.kodama.verify.net.FaultProxy;
import java.time.Duration;
import java.util.Set;

/** A fault in the network between one server and one service. */
record NetworkFault(String server, Service service, Kind kind, Duration duration) implements Fault {

  private static final Duration DELAY = Duration.ofMillis(100);

  /** The type of network fault. */
  enum Kind {
    /** Existing connections are closed and new ones are refused. */
    CUT,
    /** No data passes, and neither side sees an error. */
    SILENT,
    /** Each chunk of data is delayed by 100 ms in both directions. */
    SLOW
  }

  @Override
  public String target() {
    return server + " to " + service.name().toLowerCase(java.util.Locale.ROOT);
  }

  @Override
  public Set<String> affectedNodes() {
    return Set.of(server);
  }

  @Override
  public void inject(FaultEnvironment site) {
    for (FaultProxy proxy : site.links().between(server, service)) {
      switch (kind) {
        case CUT -> proxy.cut();
        case SILENT -> proxy.blackhole();
        case SLOW -> proxy.delay(DELAY);
      }
    }
  }

  @Override
  public void heal(FaultEnvironment site) {
    site.links().between(server, service).forEach(FaultProxy::heal);
  }
}
