package io.kodama.core.presence.redis;

import io.kodama.core.presence.Presence.Session;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Stores the sessions and leases of all processes. Thread-safe and non-blocking. The returned
 * futures complete within seconds, exceptionally if the outcome is unknown.
 */
interface PresenceRegistry {

  /**
   * Maximum number of sessions or users per call, so that Redis is blocked for only a few
   * milliseconds.
   */
  int BATCH_SIZE = 200;

  /** The result of starting a session. */
  sealed interface StartResult {

    /**
     * @param since milliseconds of the Redis clock
     */
    record Live(long since, @Nullable Session replaced) implements StartResult {}

    record TooManyDevices(int maximum) implements StartResult {}

    record LeaseLost() implements StartResult {}
  }

  /**
   * @param held whether the lease is still held
   * @param more whether shared cleanup work remains
   */
  record HeartbeatResult(boolean held, boolean more) {}

  CompletableFuture<StartResult> start(Session session, PresenceLease under);

  /** Ends a session, unless it has been replaced. */
  CompletableFuture<?> end(Session session);

  CompletableFuture<?> acquire(PresenceLease lease);

  /**
   * Registers already connected sessions. Fails if the lease is gone.
   *
   * @param sessions at most {@link #BATCH_SIZE}
   */
  CompletableFuture<?> register(PresenceLease under, List<LocalPresenceSession> sessions);

  /** Renews a lease and performs one batch of the cleanup that is due for all processes. */
  CompletableFuture<HeartbeatResult> heartbeat(PresenceLease lease);

  /** Ends a lease. Its remaining sessions are removed soon afterwards. */
  CompletableFuture<?> end(PresenceLease lease);
}
