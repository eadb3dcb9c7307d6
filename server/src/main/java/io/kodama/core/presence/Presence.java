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
 * Sessions and online states. Any thread; no call blocks but {@link #close}. Every stage completes
 * within a few seconds, after {@link #close} exceptionally.
 *
 * <p>What {@link #statuses} answers and what the listener is told come from one thread, one at a
 * time, in the order in which the states were read: who acts on both right there, or keeps that
 * order, never puts an older state in the place of a newer one.
 */
public interface Presence extends AutoCloseable {

  /**
   * Starts a session. A session of the same user and device, on whichever gateway, is replaced;
   * more devices than the configured maximum are refused. The adapter renews the lease until {@link
   * #disconnect}.
   *
   * <p>Nobody is kept from chatting because the keeper of the states is away: the session is {@link
   * Connected.Live} all the same, and is registered when the keeper is back, the one that was
   * connected last winning. Until then its user may seem offline, the maximum is not enforced, and
   * only a session of this same process is known to be replaced. Never completes exceptionally
   * before {@link #close}.
   */
  CompletionStage<Connected> connect(Session session);

  /**
   * Ends a session, unless it was replaced meanwhile; the user goes offline after the grace if it
   * was the last. That needs nobody: when the process that saw it dies, the others make it so.
   */
  void disconnect(Session session);

  /**
   * The state of each user, in the order asked; unknown users are offline. Completes exceptionally
   * when the keeper of the states is away.
   *
   * @param users any number, of which thousands cost one round trip
   */
  CompletionStage<List<Status>> statuses(Collection<UserId> users);

  /**
   * From the completion on, changes of these users reach the listener. A set, not a count.
   *
   * <p>While the keeper of the states is away it completes all the same, as there are no changes to
   * see; when it is back, the listener is told where the states differ from what was told or
   * answered before. Never completes exceptionally before {@link #close}.
   */
  CompletionStage<Void> watch(Collection<UserId> users);

  /** From now on changes of these users are not told, but those being told at this moment. */
  void unwatch(Collection<UserId> users);

  /**
   * Set once, before the first watch. Called on the adapter's thread: short, never blocking.
   * Changes of one user within a fifth of a second are told as one, the latest state; if that was
   * the last one told or answered, possibly not at all.
   */
  void onChange(Consumer<Status> listener);

  /**
   * How many users are online in the whole system, give or take those who came and went in the last
   * second. Completes exceptionally when the keeper of the states is away.
   */
  CompletionStage<Long> onlineUsers();

  boolean isReady();

  /**
   * Ends this process's part: sessions not ended before are left to their grace. Blocks for two
   * seconds at most; idempotent.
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

    /** What others may call it. */
    public String id() {
      return gatewayId + ":" + connectionId;
    }
  }

  /**
   * @param lastSeen when the user was last online, null when not known; for an online user, now or
   *     a moment ago
   */
  record Status(UserId userId, boolean online, @Nullable Instant lastSeen) {}

  /** What {@link #connect} did. */
  sealed interface Connected {

    /** The session is live; the one it replaced, if any, is to be closed by its gateway. */
    record Live(@Nullable Session replaced) implements Connected {}

    record TooManyDevices(int maximum) implements Connected {}
  }
}
