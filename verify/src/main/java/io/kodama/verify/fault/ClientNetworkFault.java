package io.kodama.verify.fault;

import io.kodama.verify.net.FaultProxy;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/** A fault in the network of some clients, as is typical of mobile networks. */
record ClientNetworkFault(Kind kind, Duration time) implements Fault {

  private static final Duration FLAP_INTERVAL = Duration.ofMillis(700);

  /** The type of network fault. */
  enum Kind {
    /** No data passes in either direction. */
    STALL,
    /** The client side of each connection is closed, and the server side stays open. */
    HALF_CLOSE,
    /** Every connection is reset repeatedly. */
    FLAP
  }

  @Override
  public String target() {
    return "client network";
  }

  @Override
  public Set<String> affectedNodes() {
    return Set.of("client network");
  }

  /** Zero for flapping, which completes within {@link #inject}. */
  @Override
  public Duration duration() {
    return kind == Kind.FLAP ? Duration.ZERO : time;
  }

  @Override
  public void inject(FaultEnvironment site) {
    switch (kind) {
      case STALL -> site.clientProxies().forEach(FaultProxy::blackhole);
      case HALF_CLOSE -> site.clientProxies().forEach(FaultProxy::halfClose);
      case FLAP -> {
        long until = System.nanoTime() + time.toNanos();
        while (System.nanoTime() < until) {
          site.clientProxies().forEach(FaultProxy::reset);
          LockSupport.parkNanos(FLAP_INTERVAL.toNanos());
        }
      }
    }
  }

  @Override
  public void heal(FaultEnvironment site) {
    site.clientProxies().forEach(FaultProxy::heal);
  }
}
