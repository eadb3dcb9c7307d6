package io.kodama.core.presence.redis;

import io.kodama.core.presence.Presence.ConnectResult;
import io.kodama.core.presence.Presence.Session;
import io.kodama.core.presence.redis.LocalPresenceSession.Device;
import io.kodama.core.presence.redis.PresenceRegistry.HeartbeatResult;
import io.kodama.core.presence.redis.PresenceRegistry.StartResult;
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
final class PresenceSessions {

  private static final Logger LOG = LoggerFactory.getLogger(PresenceSessions.class);

  /**
   * The pause between two precautionary re-registrations is at least this long, and at least this
   * multiple of the last one's duration, so that they never dominate the load on Redis.
   */
  private static final Duration MIN_RESYNC_INTERVAL = Duration.ofSeconds(2);

  private static final int RESYNC_INTERVAL_FACTOR = 4;

  private final PresenceRegistry registry;
  private final InstantSource clock;
  private final LongSupplier nanoTime;
  private final Runnable onLoss;
  private final Map<Device, LocalPresenceSession> localSessions = new ConcurrentHashMap<>();
  private final AtomicBoolean heartbeatInFlight = new AtomicBoolean();
  private final AtomicBoolean registering = new AtomicBoolean();
  private final AtomicBoolean unreachable = new AtomicBoolean();
  private volatile PresenceLease lease = PresenceLease.create();
  private volatile boolean outOfSync;
  private volatile long nextResyncNanos;
  private volatile boolean closed;

  /**
   * @param nanoTime {@link System#nanoTime}, or a test clock
   * @param onLoss called when Redis has lost the lease, and so possibly all its data
   */
  PresenceSessions(
      PresenceRegistry registry, InstantSource clock, LongSupplier nanoTime, Runnable onLoss) {
    this.registry = registry;
    this.clock = clock;
    this.nanoTime = nanoTime;
    this.onLoss = onLoss;
    acquireNewLease();
  }

  CompletableFuture<ConnectResult> connect(Session session) {
    LocalPresenceSession local = new LocalPresenceSession(session, clock.millis(), true);
    LocalPresenceSession before = localSessions.put(local.device(), local);
    Session replacedHere = before == null ? null : before.session();
    PresenceLease current = lease;
    return current
        .acquired()
        .thenCompose(acquired -> registry.start(session, current))
        .handle(
            (started, failure) -> {
              if (failure != null) {
                markConnected(local, local.since());
                outOfSync = true;
                return new ConnectResult.Live(replacedHere);
              }
              return onStarted(local, replacedHere, current, started);
            });
  }

  private ConnectResult onStarted(
      LocalPresenceSession local,
      @Nullable Session replacedHere,
      PresenceLease under,
      StartResult started) {
    return switch (started) {
      case StartResult.Live(long since, Session replaced) -> {
        LocalPresenceSession now = markConnected(local, since);
        if (now != null && !under.equals(lease)) {
          registerUnderNewer(now);
        }
        if (replaced != null && holds(replaced)) {
          outOfSync = true;
        }
        yield new ConnectResult.Live(replaced == null ? replacedHere : replaced);
      }
      case StartResult.TooManyDevices(int maximum) -> {
        localSessions.remove(local.device(), local);
        yield new ConnectResult.TooManyDevices(maximum);
      }
      case StartResult.LeaseLost() -> {
        LocalPresenceSession now = markConnected(local, local.since());
        if (under.equals(lease)) {
          outOfSync = true;
          onLeaseLost(under);
        } else if (now != null) {
          registerUnderNewer(now);
        }
        yield new ConnectResult.Live(replacedHere);
      }
    };
  }

  /**
   * Records the connection time. If the session has since ended or been replaced locally, ends it
   * in Redis and returns null.
   */
  private @Nullable LocalPresenceSession markConnected(LocalPresenceSession local, long since) {
    LocalPresenceSession now = local.connected(since);
    if (localSessions.replace(local.device(), local, now)) {
      return now;
    }
    end(local.session());
    return null;
  }

  /**
   * Registers a session that was skipped because the lease was replaced while it was connecting.
   */
  private void registerUnderNewer(LocalPresenceSession one) {
    PresenceLease newer = lease;
    newer
        .acquired()
        .thenCompose(acquired -> registry.register(newer, List.of(one)))
        .whenComplete((registered, failure) -> onRegistered(List.of(one), failure));
  }

  void disconnect(Session session) {
    localSessions.computeIfPresent(
        Device.of(session), (device, last) -> last.session().equals(session) ? null : last);
    end(session);
  }

  private void end(Session session) {
    registry.end(session).whenComplete((ended, failure) -> markOutOfSyncOnFailure(failure));
  }

  private boolean holds(Session session) {
    LocalPresenceSession now = localSessions.get(Device.of(session));
    return now != null && now.session().equals(session);
  }

  /** Marks Redis as possibly out of sync with the local state. */
  void markOutOfSync() {
    outOfSync = true;
  }

  private void markOutOfSyncOnFailure(@Nullable Throwable failure) {
    if (failure != null) {
      outOfSync = true;
    }
  }

  /**
   * Renews the lease and performs one batch of shared cleanup. Only one heartbeat runs at a time,
   * so some are skipped while Redis is slow.
   */
  void heartbeat() {
    if (!closed && heartbeatInFlight.compareAndSet(false, true)) {
      sendHeartbeat();
    }
  }

  private void sendHeartbeat() {
    PresenceLease current = lease;
    registry
        .heartbeat(current)
        .whenComplete(
            (result, failure) -> {
              setReachable(failure == null);
              if (failure == null) {
                onHeartbeat(current, result);
              }
              if (failure == null && result.more() && !closed) {
                sendHeartbeat();
              } else {
                heartbeatInFlight.set(false);
              }
            });
  }

  private void onHeartbeat(PresenceLease current, HeartbeatResult result) {
    if (!result.held()) {
      onLeaseLost(current);
    } else if (outOfSync && nanoTime.getAsLong() - nextResyncNanos > 0) {
      acquireNewLease();
    }
  }

  private void onLeaseLost(PresenceLease which) {
    if (which.equals(lease) && !registering.get()) {
      LOG.atInfo().addKeyValue("sessions", localSessions.size()).log("The presence lease was lost");
      onLoss.run();
      acquireNewLease();
    }
  }

  /** Registers all local sessions under a new lease. */
  private void acquireNewLease() {
    if (closed || !registering.compareAndSet(false, true)) {
      return;
    }
    outOfSync = false;
    long start = nanoTime.getAsLong();
    PresenceLease old = lease;
    PresenceLease fresh = PresenceLease.create();
    lease = fresh;
    CompletableFuture<Void> all = new CompletableFuture<>();
    registry
        .acquire(fresh)
        .whenComplete(
            (acquired, failure) -> {
              if (failure != null) {
                fresh.acquired().completeExceptionally(failure);
                all.completeExceptionally(failure);
              } else {
                fresh.acquired().complete(null);
                registerNext(fresh, localSessions.keySet().iterator(), all);
              }
            });
    all.thenCompose(done -> registry.end(old))
        .whenComplete(
            (ended, failure) -> {
              markOutOfSyncOnFailure(failure);
              long end = nanoTime.getAsLong();
              nextResyncNanos =
                  end
                      + Math.max(
                          MIN_RESYNC_INTERVAL.toNanos(), RESYNC_INTERVAL_FACTOR * (end - start));
              registering.set(false);
            });
  }

  private void registerNext(
      PresenceLease fresh, Iterator<Device> left, CompletableFuture<Void> all) {
    List<LocalPresenceSession> batch = new ArrayList<>(PresenceRegistry.BATCH_SIZE);
    while (batch.size() < PresenceRegistry.BATCH_SIZE && left.hasNext()) {
      LocalPresenceSession next = localSessions.get(left.next());
      if (next != null && !next.connecting()) {
        batch.add(next);
      }
    }
    if (batch.isEmpty()) {
      all.complete(null);
      return;
    }
    registry
        .register(fresh, batch)
        .whenComplete(
            (registered, failure) -> {
              onRegistered(batch, failure);
              if (failure != null) {
                all.completeExceptionally(failure);
              } else {
                registerNext(fresh, left, all);
              }
            });
  }

  /** Removes the sessions that ended while they were being registered. */
  private void onRegistered(List<LocalPresenceSession> sessions, @Nullable Throwable failure) {
    markOutOfSyncOnFailure(failure);
    if (failure == null) {
      sessions.stream()
          .map(LocalPresenceSession::session)
          .filter(s -> !holds(s))
          .forEach(this::end);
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
      LOG.atInfo().log(
          "Redis is unavailable; the presence sessions of this process will expire with their"
              + " lease");
    }
  }

  private void setReachable(boolean reachable) {
    if (unreachable.compareAndSet(reachable, !reachable)) {
      if (reachable) {
        LOG.atInfo().log("Presence tracking has resumed");
      } else {
        LOG.atWarn().log("Redis is unavailable; presence tracking is paused until it recovers");
      }
    }
  }
}
