package io.kodama.verify.fault;

import io.kodama.verify.net.Links.Service;
import io.kodama.verify.net.Proxy;
import java.time.Duration;
import java.util.Set;

/** A fault in the network between one server and one service. */
record NetTrouble(String server, Service service, Kind kind, Duration lasts) implements Fault {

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
  public Set<String> touches() {
    return Set.of(server);
  }

  @Override
  public void begin(Site site) {
    for (Proxy proxy : site.links().between(server, service)) {
      switch (kind) {
        case CUT -> proxy.cut();
        case SILENT -> proxy.silence();
        case SLOW -> proxy.delay(DELAY);
      }
    }
  }

  @Override
  public void heal(Site site) {
    site.links().between(server, service).forEach(Proxy::heal);
  }
}
