package io.kodama.core.presence.redis;

import io.kodama.core.presence.Presence;
import io.kodama.model.UserId;
import io.kodama.platform.config.PresenceConfig;
import io.kodama.platform.redis.RedisClients;
import io.kodama.platform.runtime.HandOver;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Presence of several processes, in one Redis (7.0 or newer; not a Redis Cluster, as scripts work
 * on keys that they find), which must not evict keys ({@code noeviction}). Nothing in it is
 * precious: each process registers its sessions again.
 *
 * <p><b>One lease a process.</b> Sessions do not expire by themselves: each names the lease of its
 * process, and lives while that lease lives. So a hundred thousand sessions are renewed by one
 * command, five times a second at most, and a process that dies without a word takes its sessions
 * with it. A lease lost is never taken again: the sessions are registered under a fresh one, two
 * hundred a command, and the old one is cleared away.
 *
 * <p><b>Going offline needs nobody.</b> When the last session of a user ends, the time at which the
 * grace is over is written down. Every process beats five times a second; whichever comes first
 * makes those offline whose time has come, announces it, and clears away ended leases, in small
 * parts. So a user whose process died goes offline after lease and grace, whoever saw it.
 *
 * <p><b>Changes</b> are announced on one of a thousand channels, by the last digits of the user's
 * id, and a process follows those of the users watched there. Not a channel a user: with 100,000
 * users watched in each process Redis would hold, and after each loss rebuild, millions of
 * subscriptions. Nor a register of who watches whom: a client that comes watches hundreds of users
 * at once, while a user comes and goes a few times a day, so cost belongs on the change. Where few
 * are watched few changes are heard; where nearly all are, nearly every change is wanted in nearly
 * every process anyway. Clients hear of those they watch only.
 *
 * <p>Keys:
 *
 * <table>
 * <caption>All begin with {@code kodama:presence:}; times are milliseconds of Redis' clock</caption>
 * <tr><th>key</th><th>holds</th><th>lives</th><th>size</th></tr>
 * <tr><td>{@code leases}</td><td>sorted set: lease → when it ends</td>
 *     <td>each until ended and cleared away</td><td>one entry a process</td></tr>
 * <tr><td>{@code lease:<lease>}</td><td>set: users with a session under it</td>
 *     <td>as the lease</td><td>about 75 bytes a user</td></tr>
 * <tr><td>{@code user:<id>}</td><td>hash: device → {@code <connected at> <connection> <lease>
 *     <gateway>}</td><td>while a session is in it</td><td>about 290 bytes with one device</td></tr>
 * <tr><td>{@code online}</td><td>sorted set: user online → when that ends, infinite while a session
 *     lives</td><td>each until the grace is over; its size is how many are online</td>
 *     <td>about 130 bytes a user</td></tr>
 * <tr><td>{@code seen}</td><td>sorted set: user → when the last session ended</td>
 *     <td>each until a million others were seen since</td><td>about 130 bytes a user</td></tr>
 * <tr><td>{@code changes:<last 3 digits of the id>}</td><td>channel: ids of users that came online
 *     or went offline</td><td>not kept</td><td>at most 19 bytes a change</td></tr>
 * </table>
 *
 * <p>Together some 560 bytes for a user with one device, 56 MB for 100,000; and at most 130 MB for
 * the million seen last.
 *
 * <p>When Redis lost everything, each process notices within a beat and registers its sessions,
 * 20,000 within about a second; states are compared three seconds after a loss, and watchers told
 * only what differs, so that nobody blinks.
 */
public final class RedisPresence implements Presence {

  private static final Duration BEAT = Duration.ofMillis(200);
  private static final Duration LOOK = Duration.ofMillis(50);

  private final RedisClients redis;
  private final HandOver handOver = new HandOver("presence");
  private final States states;
  private final Watches watches;
  private final Sessions sessions;
  private final Future<?> beat;
  private final Future<?> look;
  private volatile boolean closed;

  /**
   * Blocks until a connection for subscriptions is there, as {@link RedisClients#connect} does.
   *
   * @param redis not closed by this
   * @param config the same in all processes
   * @param maxDevices most sessions of one user
   * @param clock for the last-seen time of those who are online, and to tell which of two sessions
   *     of a device that began while Redis was away is the later
   */
  public RedisPresence(
      RedisClients redis, PresenceConfig config, int maxDevices, InstantSource clock) {
    this.redis = redis;
    this.states = new States(redis, clock);
    this.watches = new Watches(redis, states, handOver, config.lease());
    this.sessions =
        new Sessions(
            new RedisRegistry(redis, config, maxDevices),
            clock,
            redis::nanoTime,
            watches::compareLater);
    this.beat = redis.every(BEAT, this::beat);
    this.look = redis.every(LOOK, watches::look);
  }

  private void beat() {
    if (watches.wasReconnected()) {
      sessions.doubt();
    }
    sessions.beat();
  }

  @Override
  public CompletionStage<Connected> connect(Session session) {
    return unlessClosed(() -> handOver.after(sessions.connect(session), connected -> {}));
  }

  @Override
  public void disconnect(Session session) {
    if (!closed) {
      sessions.disconnect(session);
    }
  }

  @Override
  public CompletionStage<List<Status>> statuses(Collection<UserId> users) {
    List<UserId> asked = List.copyOf(users);
    return unlessClosed(() -> handOver.after(states.read(asked), watches::answered));
  }

  @Override
  public CompletionStage<Void> watch(Collection<UserId> users) {
    List<UserId> asked = List.copyOf(users);
    return unlessClosed(() -> watches.watch(asked));
  }

  @Override
  public void unwatch(Collection<UserId> users) {
    watches.unwatch(users);
  }

  @Override
  public void onChange(Consumer<Status> listener) {
    watches.onChange(listener);
  }

  @Override
  public CompletionStage<Long> onlineUsers() {
    return unlessClosed(() -> handOver.after(states.online(), count -> {}));
  }

  @Override
  public boolean isReady() {
    return !closed && redis.isReady();
  }

  @Override
  public void close() {
    closed = true;
    beat.cancel(false);
    look.cancel(false);
    sessions.close(redis.commandTimeout());
    watches.close();
    handOver.close();
  }

  private <T> CompletionStage<T> unlessClosed(Supplier<CompletableFuture<T>> call) {
    return closed
        ? CompletableFuture.failedFuture(new IllegalStateException("presence is closed"))
        : call.get();
  }
}
