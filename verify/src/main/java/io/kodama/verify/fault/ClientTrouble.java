package io.kodama.verify.fault;

import io.kodama.verify.net.Proxy;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/** A fault in the network of some clients, as is typical of mobile networks. */
record ClientTrouble(Kind kind, Duration time) implements Fault {

  private static final Duration FLAP = Duration.ofMillis(700);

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
  public Set<String> touches() {
    return Set.of("client network");
  }

  /** Zero for flapping, which completes within {@link #begin}. */
  @Override
  public Duration lasts() {
    return kind == Kind.FLAP ? Duration.ZERO : time;
  }

  @Override
  public void begin(Site site) {
    switch (kind) {
      case STALL -> site.phones().forEach(Proxy::silence);
      case HALF_CLOSE -> site.phones().forEach(Proxy::halfClose);
      case FLAP -> {
        long until = System.nanoTime() + time.toNanos();
        while (System.nanoTime() < until) {
          site.phones().forEach(Proxy::reset);
          LockSupport.parkNanos(FLAP.toNanos());
        }
      }
    }
  }

  @Override
  public void heal(Site site) {
    site.phones().forEach(Proxy::heal);
  }
}
