package io.kodama.core.presence;

import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks connection sessions and online status. Thread-safe; only {@link #close} blocks. Every
 * stage completes within a few seconds, and exceptionally after {@link #close}.
 *
 * <p>Results of {@link #statuses} and listener calls are delivered on one thread, one at a time, in
 * the order in which the statuses were read. A caller that applies both on that thread, or
 * preserves their order, never overwrites a newer status with an older one.
 */
public interface Presence extends AutoCloseable {

  /**
   * Starts a session. It replaces any session of the same user and device on any gateway. A device
   * beyond the configured maximum is rejected. The adapter renews the lease until {@link
   * #disconnect}.
   *
   * <p>An outage of the presence store does not prevent chatting: the result is still {@link
   * ConnectResult.Live}, and the session is registered when the store is back, with the most
   * recently connected one winning. Until then the user may appear offline, the maximum is not
   * enforced, and only a replaced session of this same process is detected. Never completes
   * exceptionally before {@link #close}.
   */
  CompletionStage<ConnectResult> connect(Session session);

  /**
   * Ends a session, unless it has been replaced. If it was the user's last, the user goes offline
   * after the grace period. If this process dies first, the other processes complete the
   * transition.
   */
  void disconnect(Session session);

  /**
   * Returns the status of each user, in request order. Unknown users are offline. Completes
   * exceptionally if the presence store is unavailable.
   *
   * @param users any number; thousands cost one round trip
   */
  CompletionStage<List<Status>> statuses(Collection<UserId> users);

  /**
   * Subscribes the listener to changes of these users, effective on completion. Subscriptions are a
   * set and are not reference-counted.
   *
   * <p>Also completes normally while the presence store is unavailable, since no changes occur
   * then. When it is back, the listener receives every status that differs from what was last
   * reported or returned. Never completes exceptionally before {@link #close}.
   */
  CompletionStage<Void> watch(Collection<UserId> users);

  /** Unsubscribes from these users. Changes that are already being delivered may still arrive. */
  void unwatch(Collection<UserId> users);

  /**
   * Sets the listener, once, before the first subscription. It is called on the adapter's thread
   * and must be short and non-blocking. Changes of one user within 200 ms are coalesced into the
   * latest status, which may be omitted if it equals the one last reported or returned.
   */
  void onChange(Consumer<Status> listener);

  /**
   * Returns the number of online users in the cluster, accurate except for changes in the last
   * second. Completes exceptionally if the presence store is unavailable.
   */
  CompletionStage<Long> onlineUsers();

  boolean isReady();

  /**
   * Stops this process's participation. Its remaining sessions end after the grace period. Blocks
   * for at most two seconds. Idempotent.
   */
  @Override
  void close();

  /**
   * One connection of one device.
   *
   * @param gatewayId unique to each start of a gateway
   * @param connectionId unique within the gateway; not negative
   */
  record Session(UserId userId, DeviceId deviceId, String gatewayId, long connectionId) {

    /** Separates the gateway from the connection in {@link #id}. */
    public static final char ID_SEPARATOR = ':';

    /** Returns the public id of the session. */
    public String id() {
      return gatewayId + ID_SEPARATOR + connectionId;
    }
  }

  /**
   * @param lastSeen when the user was last online, or null if unknown; for an online user,
   *     approximately now
   */
  record Status(UserId userId, boolean online, @Nullable Instant lastSeen) {}

  /** The result of {@link #connect}. */
  sealed interface ConnectResult {

    /** The session is live. The session it replaced, if any, must be closed by its gateway. */
    record Live(@Nullable Session replaced) implements ConnectResult {}

    record TooManyDevices(int maximum) implements ConnectResult {}
  }
}
