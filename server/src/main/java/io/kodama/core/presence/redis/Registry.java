package io.kodama.core.presence.redis;

import io.kodama.core.presence.Presence.Session;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Where sessions and leases of all processes are written down. Any thread; no call blocks. What is
 * returned completes within seconds, exceptionally when it is not known to be done.
 */
interface Registry {

  /** Most sessions or users that one call works on: Redis serves others after a few ms. */
  int CHUNK = 200;

  /** What became of a session that was to start. */
  sealed interface Started {

    /**
     * @param since milliseconds of Redis' clock
     */
    record Live(long since, @Nullable Session replaced) implements Started {}

    record TooManyDevices(int maximum) implements Started {}

    record LeaseLost() implements Started {}
  }

  /**
   * @param held whether the lease is
   * @param more whether there is more to do, by anybody
   */
  record Beat(boolean held, boolean more) {}

  CompletableFuture<Started> start(Session session, Lease under);

  /** Ends a session, if it is still that one. */
  CompletableFuture<?> end(Session session);

  CompletableFuture<?> take(Lease lease);

  /**
   * Registers sessions that were connected before; fails when the lease is gone.
   *
   * @param sessions at most {@link #CHUNK}
   */
  CompletableFuture<?> register(Lease under, List<LocalSession> sessions);

  /** Renews a lease, and does a part of what is due for all processes. */
  CompletableFuture<Beat> beat(Lease lease);

  /** Ends a lease, and soon what still hangs on it. */
  CompletableFuture<?> end(Lease lease);
}
