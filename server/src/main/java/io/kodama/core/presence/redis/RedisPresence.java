package io.kodama.core.presence.redis;

import io.kodama.core.presence.Presence;
import io.kodama.model.UserId;
import io.kodama.platform.config.PresenceConfig;
import io.kodama.platform.redis.RedisClients;
import io.kodama.platform.runtime.SerialExecutor;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Presence for several processes, in one Redis. Requires Redis 7.0 or newer with {@code
 * noeviction}. Redis Cluster is not supported, because the scripts access keys that they discover.
 * The data need not be durable: each process registers its sessions again after a loss.
 *
 * <p><b>One lease per process.</b> Sessions have no TTL. Each refers to its process's lease and
 * lives as long as that lease. One command therefore renews 100,000 sessions, and the sessions of a
 * crashed process expire with it. A lost lease is never reacquired: the sessions are registered
 * under a new one, 200 per command, and the old one is cleaned up.
 *
 * <p><b>Any process can take a user offline.</b> When a user's last session ends, the end of the
 * grace period is stored. Every process runs a heartbeat at least once a second. Whichever runs
 * first marks the due users offline, announces it, and cleans up expired leases in small batches. A
 * user whose process died thus goes offline after the lease and the grace period.
 *
 * <p><b>Changes</b> are announced on one of 1,000 channels, chosen by the last digits of the user
 * id, and a process subscribes to the channels of the users it watches. With a channel per user and
 * 100,000 watched users per process, Redis would hold millions of subscriptions and rebuild them
 * after each loss. A registry of who watches whom would also be costly: a connecting client watches
 * hundreds of users at once, while a user changes status a few times a day, so the cost belongs on
 * the change. A process that watches few users receives few changes, and one that watches nearly
 * all needs nearly every change anyway. Clients receive changes only for the users they watch.
 *
 * <p>Keys:
 *
 * <table> <caption>All begin with {@code kodama:presence:}; times are milliseconds of the
 * Redis clock</caption> <tr><th>key</th><th>content</th><th>lifetime</th><th>size</th></tr>
 * <tr><td>{@code leases}</td><td>sorted set: lease → expiry</td> <td>each until expired and cleaned
 * up</td><td>one entry per process</td></tr> <tr><td>{@code lease:<lease>}</td><td>set: users with
 * a session under it</td> <td>same as the lease</td><td>about 75 bytes per user</td></tr>
 * <tr><td>{@code user:<id>}</td><td>hash: device → {@code <connected at> <connection> <lease>
 * <gateway>}</td><td>while it has a session</td><td>about 290 bytes with one device</td></tr>
 * <tr><td>{@code online}</td><td>sorted set: online user → when the user goes offline, infinite
 * while a session is live</td><td>each until the grace period ends; its size is the number of
 * online users</td> <td>about 130 bytes per user</td></tr> <tr><td>{@code seen}</td><td>sorted set:
 * user → when the last session ended</td> <td>each until a million other users were seen
 * later</td><td>about 130 bytes per user</td></tr> <tr><td>{@code changes:<last 3 digits of the
 * id>}</td><td>channel: ids of users who came online or went offline</td><td>not stored</td><td>at
 * most 19 bytes per change</td></tr> </table>
 *
 * <p>In total, a user with one device takes about 560 bytes, or 56 MB for 100,000 users, plus at
 * most 130 MB for the last-seen times of a million users.
 *
 * <p>If Redis loses its data, each process notices within one heartbeat and registers its sessions
 * again, 20,000 in about a second. Statuses are compared four seconds after the loss and only
 * differences are reported, so no status flickers.
 */
public final class RedisPresence implements Presence {

  private static final Duration MAX_HEARTBEAT_INTERVAL = Duration.ofSeconds(1);
  private static final int MIN_HEARTBEATS_PER_LEASE = 15;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final RedisClients redis;
  private final SerialExecutor callbackExecutor = new SerialExecutor("presence");
  private final PresenceStatusReader statusReader;
  private final PresenceWatcher watcher;
  private final PresenceSessions sessions;
  private final Future<?> heartbeatTask;
  private final Future<?> pollTask;
  private volatile boolean closed;

  /**
   * Blocks until the subscription connection is established, like {@link RedisClients#connect}.
   *
   * @param redis not closed by this object
   * @param config must be the same in all processes
   * @param maxDevices the maximum number of sessions per user
   * @param clock provides the last-seen time of online users, and orders two sessions of a device
   *     that started while Redis was unavailable
   */
  public RedisPresence(
      RedisClients redis, PresenceConfig config, int maxDevices, InstantSource clock) {
    this.redis = redis;
    this.statusReader = new PresenceStatusReader(redis, clock);
    this.watcher = new PresenceWatcher(redis, statusReader, callbackExecutor, config.lease());
    this.sessions =
        new PresenceSessions(
            new RedisPresenceRegistry(redis, config, maxDevices),
            clock,
            redis::nanoTime,
            watcher::scheduleFullRefresh);
    Duration interval =
        Collections.min(
            List.of(MAX_HEARTBEAT_INTERVAL, config.lease().dividedBy(MIN_HEARTBEATS_PER_LEASE)));
    this.heartbeatTask = redis.every(interval, this::heartbeat);
    this.pollTask = redis.every(POLL_INTERVAL, watcher::poll);
  }

  private void heartbeat() {
    if (watcher.wasReconnected()) {
      sessions.markOutOfSync();
    }
    sessions.heartbeat();
  }

  @Override
  public CompletionStage<ConnectResult> connect(Session session) {
    return unlessClosed(() -> callbackExecutor.relay(sessions.connect(session), connected -> {}));
  }

  @Override
  public void disconnect(Session session) {
    if (!closed) {
      sessions.disconnect(session);
    }
  }

  @Override
  public CompletionStage<List<Status>> statuses(Collection<UserId> users) {
    List<UserId> requested = List.copyOf(users);
    return unlessClosed(
        () -> callbackExecutor.relay(statusReader.read(requested), watcher::recordReturned));
  }

  @Override
  public CompletionStage<Void> watch(Collection<UserId> users) {
    List<UserId> requested = List.copyOf(users);
    return unlessClosed(() -> watcher.watch(requested));
  }

  @Override
  public void unwatch(Collection<UserId> users) {
    watcher.unwatch(users);
  }

  @Override
  public void onChange(Consumer<Status> listener) {
    watcher.onChange(listener);
  }

  @Override
  public CompletionStage<Long> onlineUsers() {
    return unlessClosed(() -> callbackExecutor.relay(statusReader.countOnline(), count -> {}));
  }

  @Override
  public boolean isReady() {
    return !closed && redis.isReady();
  }

  @Override
  public void close() {
    closed = true;
    heartbeatTask.cancel(false);
    pollTask.cancel(false);
    sessions.close(redis.commandTimeout());
    watcher.close();
    callbackExecutor.close();
  }

  private <T> CompletionStage<T> unlessClosed(Supplier<CompletableFuture<T>> call) {
    return closed
        ? CompletableFuture.failedFuture(new IllegalStateException("presence is closed"))
        : call.get();
  }
}
