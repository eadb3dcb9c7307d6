package io.kodama.core.presence.redis;

import io.kodama.core.presence.Presence.Connected;
import io.kodama.core.presence.Presence.Session;
import io.kodama.core.presence.redis.LocalSession.Device;
import io.kodama.core.presence.redis.Registry.Beat;
import io.kodama.core.presence.redis.Registry.Started;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sessions of this process and their registration in Redis. The local state is authoritative,
 * and Redis mirrors it. Thread-safe; Redis responses are processed on its I/O thread.
 *
 * <p>Two rules keep them consistent. Whenever Redis may differ from the local state (a command
 * failed, the connection was lost, the lease is gone), all sessions are registered again under a
 * new lease, and the old lease is ended with whatever is still attached to it. And a session that
 * was written to Redis but is no longer held locally when the response arrives is removed again, so
 * the order in which commands arrive does not matter.
 */
final class Sessions {

  private static final Logger LOG = LoggerFactory.getLogger(Sessions.class);

  /**
   * The pause between two precautionary re-registrations is at least this long, and at least this
   * multiple of the last one's duration, so that they never dominate the load on Redis.
   */
  private static final Duration REST = Duration.ofSeconds(2);

  private static final int REST_FACTOR = 4;

  private final Registry registry;
  private final InstantSource clock;
  private final LongSupplier nanoTime;
  private final Runnable onLoss;
  private final Map<Device, LocalSession> held = new ConcurrentHashMap<>();
  private final AtomicBoolean beating = new AtomicBoolean();
  private final AtomicBoolean registering = new AtomicBoolean();
  private final AtomicBoolean away = new AtomicBoolean();
  private volatile Lease lease = Lease.fresh();
  private volatile boolean doubtful;
  private volatile long restedNanos;
  private volatile boolean closed;

  /**
   * @param nanoTime {@link System#nanoTime}, or a test clock
   * @param onLoss called when Redis has lost the lease, and so possibly all its data
   */
  Sessions(Registry registry, InstantSource clock, LongSupplier nanoTime, Runnable onLoss) {
    this.registry = registry;
    this.clock = clock;
    this.nanoTime = nanoTime;
    this.onLoss = onLoss;
    takeLease();
  }

  CompletableFuture<Connected> connect(Session session) {
    LocalSession mine = new LocalSession(session, clock.millis(), true);
    LocalSession before = held.put(mine.device(), mine);
    Session replacedHere = before == null ? null : before.session();
    Lease current = lease;
    return current
        .taken()
        .thenCompose(taken -> registry.start(session, current))
        .handle(
            (started, failure) -> {
              if (failure != null) {
                connected(mine, mine.since());
                doubtful = true;
                return new Connected.Live(replacedHere);
              }
              return started(mine, replacedHere, current, started);
            });
  }

  private Connected started(
      LocalSession mine, @Nullable Session replacedHere, Lease under, Started started) {
    return switch (started) {
      case Started.Live(long since, Session replaced) -> {
        LocalSession now = connected(mine, since);
        if (now != null && !under.equals(lease)) {
          registerUnderNewer(now);
        }
        if (replaced != null && holds(replaced)) {
          doubtful = true;
        }
        yield new Connected.Live(replaced == null ? replacedHere : replaced);
      }
      case Started.TooManyDevices(int maximum) -> {
        held.remove(mine.device(), mine);
        yield new Connected.TooManyDevices(maximum);
      }
      case Started.LeaseLost() -> {
        LocalSession now = connected(mine, mine.since());
        if (under.equals(lease)) {
          doubtful = true;
          lost(under);
        } else if (now != null) {
          registerUnderNewer(now);
        }
        yield new Connected.Live(replacedHere);
      }
    };
  }

  /**
   * Records the connection time. If the session has since ended or been replaced locally, ends it
   * in Redis and returns null.
   */
  private @Nullable LocalSession connected(LocalSession mine, long since) {
    LocalSession now = mine.connected(since);
    if (held.replace(mine.device(), mine, now)) {
      return now;
    }
    end(mine.session());
    return null;
  }

  /**
   * Registers a session that was skipped because the lease was replaced while it was connecting.
   */
  private void registerUnderNewer(LocalSession one) {
    Lease newer = lease;
    newer
        .taken()
        .thenCompose(taken -> registry.register(newer, List.of(one)))
        .whenComplete((registered, failure) -> registered(List.of(one), failure));
  }

  void disconnect(Session session) {
    held.computeIfPresent(
        Device.of(session), (device, last) -> last.session().equals(session) ? null : last);
    end(session);
  }

  private void end(Session session) {
    registry.end(session).whenComplete((ended, failure) -> doubtIf(failure));
  }

  private boolean holds(Session session) {
    LocalSession now = held.get(Device.of(session));
    return now != null && now.session().equals(session);
  }

  /** Marks Redis as possibly out of sync with the local state. */
  void doubt() {
    doubtful = true;
  }

  private void doubtIf(@Nullable Throwable failure) {
    if (failure != null) {
      doubtful = true;
    }
  }

  /**
   * Renews the lease and performs one batch of shared cleanup. Only one heartbeat runs at a time,
   * so some are skipped while Redis is slow.
   */
  void beat() {
    if (!closed && beating.compareAndSet(false, true)) {
      beatOnce();
    }
  }

  private void beatOnce() {
    Lease current = lease;
    registry
        .beat(current)
        .whenComplete(
            (beat, failure) -> {
              reached(failure == null);
              if (failure == null) {
                heed(current, beat);
              }
              if (failure == null && beat.more() && !closed) {
                beatOnce();
              } else {
                beating.set(false);
              }
            });
  }

  private void heed(Lease current, Beat beat) {
    if (!beat.held()) {
      lost(current);
    } else if (doubtful && nanoTime.getAsLong() - restedNanos > 0) {
      takeLease();
    }
  }

  private void lost(Lease which) {
    if (which.equals(lease) && !registering.get()) {
      LOG.atInfo().addKeyValue("sessions", held.size()).log("the presence lease was lost");
      onLoss.run();
      takeLease();
    }
  }

  /** Registers all local sessions under a new lease. */
  private void takeLease() {
    if (closed || !registering.compareAndSet(false, true)) {
      return;
    }
    doubtful = false;
    long start = nanoTime.getAsLong();
    Lease old = lease;
    Lease fresh = Lease.fresh();
    lease = fresh;
    CompletableFuture<Void> all = new CompletableFuture<>();
    registry
        .take(fresh)
        .whenComplete(
            (taken, failure) -> {
              if (failure != null) {
                fresh.taken().completeExceptionally(failure);
                all.completeExceptionally(failure);
              } else {
                fresh.taken().complete(null);
                registerNext(fresh, held.keySet().iterator(), all);
              }
            });
    all.thenCompose(done -> registry.end(old))
        .whenComplete(
            (ended, failure) -> {
              doubtIf(failure);
              long end = nanoTime.getAsLong();
              restedNanos = end + Math.max(REST.toNanos(), REST_FACTOR * (end - start));
              registering.set(false);
            });
  }

  private void registerNext(Lease fresh, Iterator<Device> left, CompletableFuture<Void> all) {
    List<LocalSession> chunk = new ArrayList<>(Registry.CHUNK);
    while (chunk.size() < Registry.CHUNK && left.hasNext()) {
      LocalSession next = held.get(left.next());
      if (next != null && !next.connecting()) {
        chunk.add(next);
      }
    }
    if (chunk.isEmpty()) {
      all.complete(null);
      return;
    }
    registry
        .register(fresh, chunk)
        .whenComplete(
            (registered, failure) -> {
              registered(chunk, failure);
              if (failure != null) {
                all.completeExceptionally(failure);
              } else {
                registerNext(fresh, left, all);
              }
            });
  }

  /** Removes the sessions that ended while they were being registered. */
  private void registered(List<LocalSession> sessions, @Nullable Throwable failure) {
    doubtIf(failure);
    if (failure == null) {
      sessions.stream().map(LocalSession::session).filter(s -> !holds(s)).forEach(this::end);
    }
  }

  /**
   * Ends the lease; users who are still connected go offline after the grace period. Blocks up to
   * the timeout. Idempotent.
   */
  void close(Duration timeout) {
    if (closed) {
      return;
    }
    closed = true;
    try {
      registry.end(lease).get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      LOG.atInfo().log("Redis is away: the sessions of this process end with their lease");
    }
  }

  private void reached(boolean reachable) {
    if (away.compareAndSet(reachable, !reachable)) {
      if (reachable) {
        LOG.atInfo().log("presence is kept again");
      } else {
        LOG.atWarn().log("Redis is away: presence is not kept until it is back");
      }
    }
  }
}
