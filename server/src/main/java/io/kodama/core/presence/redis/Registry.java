package io.kodama.core.presence.redis;

import io.kodama.core.presence.Presence.Session;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Stores the sessions and leases of all processes. Thread-safe and non-blocking. The returned
 * futures complete within seconds, exceptionally if the outcome is unknown.
 */
interface Registry {

  /**
   * Maximum number of sessions or users per call, so that Redis is blocked for only a few
   * milliseconds.
   */
  int CHUNK = 200;

  /** The result of starting a session. */
  sealed interface Started {

    /**
     * @param since milliseconds of the Redis clock
     */
    record Live(long since, @Nullable Session replaced) implements Started {}

    record TooManyDevices(int maximum) implements Started {}

    record LeaseLost() implements Started {}
  }

  /**
   * @param held whether the lease is still held
   * @param more whether shared cleanup work remains
   */
  record Beat(boolean held, boolean more) {}

  CompletableFuture<Started> start(Session session, Lease under);

  /** Ends a session, unless it has been replaced. */
  CompletableFuture<?> end(Session session);

  CompletableFuture<?> take(Lease lease);

  /**
   * Registers already connected sessions. Fails if the lease is gone.
   *
   * @param sessions at most {@link #CHUNK}
   */
  CompletableFuture<?> register(Lease under, List<LocalSession> sessions);

  /** Renews a lease and performs one batch of the cleanup that is due for all processes. */
  CompletableFuture<Beat> beat(Lease lease);

  /** Ends a lease. Its remaining sessions are removed soon afterwards. */
  CompletableFuture<?> end(Lease lease);
}
