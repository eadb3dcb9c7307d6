package io.kodama.core.presence.memory;

import io.kodama.core.presence.Presence;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import io.kodama.platform.config.PresenceConfig;
import io.kodama.platform.runtime.SerialExecutor;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Presence for a single process. Sessions end with the process, so there are no leases. One lock
 * guards all state and is held only for map operations. A timer ends grace periods and coalesces
 * changes. Statuses are read on the dedicated thread that delivers them.
 */
public final class MemoryPresence implements Presence {

  /**
   * The maximum number of offline users whose last-seen time is kept. The oldest are evicted first.
   */
  private static final int MAX_LAST_SEEN_ENTRIES = 100_000;

  private static final Duration COALESCE_DELAY = Duration.ofMillis(200);

  private final PresenceConfig config;
  private final int maxDevices;
  private final InstantSource clock;
  private final ScheduledExecutorService timer;
  private final SerialExecutor callbackExecutor = new SerialExecutor("presence");
  private final Map<UserId, UserState> users = new HashMap<>();
  private final Map<UserId, Instant> lastSeen = new LinkedHashMap<>();
  private final Set<UserId> watched = new HashSet<>();

  /** Watched users with an undelivered change. */
  private final Set<UserId> changed = new HashSet<>();

  private @Nullable Consumer<Status> listener;
  private boolean closed;

  private static final class UserState {
    final Map<DeviceId, Session> devices = new HashMap<>();

    /**
     * Incremented on each connect and last disconnect, so that a stale grace timer can be ignored.
     */
    int generation;
  }

  /**
   * @param maxDevices the maximum number of sessions per user
   */
  public MemoryPresence(PresenceConfig config, int maxDevices, InstantSource clock) {
    this(
        config,
        maxDevices,
        clock,
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("presence-timer").daemon().factory()));
  }

  /** Uses the given timer, which {@link #close} shuts down. */
  MemoryPresence(
      PresenceConfig config, int maxDevices, InstantSource clock, ScheduledExecutorService timer) {
    this.config = config;
    this.maxDevices = maxDevices;
    this.clock = clock;
    this.timer = timer;
  }

  @Override
  public CompletionStage<ConnectResult> connect(Session session) {
    return unlessClosed(() -> start(session));
  }

  private ConnectResult start(Session session) {
    UserState user = users.get(session.userId());
    if (user != null
        && !user.devices.containsKey(session.deviceId())
        && user.devices.size() >= maxDevices) {
      return new ConnectResult.TooManyDevices(maxDevices);
    }
    if (user == null) {
      user = new UserState();
      users.put(session.userId(), user);
      scheduleNotification(session.userId());
    }
    user.generation++;
    return new ConnectResult.Live(user.devices.put(session.deviceId(), session));
  }

  @Override
  public synchronized void disconnect(Session session) {
    UserState user = users.get(session.userId());
    if (closed
        || user == null
        || !user.devices.remove(session.deviceId(), session)
        || !user.devices.isEmpty()) {
      return;
    }
    int expectedGeneration = ++user.generation;
    recordLastSeen(session.userId());
    timer.schedule(
        () -> endGracePeriod(session.userId(), expectedGeneration),
        config.grace().toMillis(),
        TimeUnit.MILLISECONDS);
  }

  private synchronized void endGracePeriod(UserId id, int expectedGeneration) {
    UserState user = users.get(id);
    if (user != null && user.generation == expectedGeneration) {
      users.remove(id);
      scheduleNotification(id);
    }
  }

  private void recordLastSeen(UserId id) {
    lastSeen.remove(id);
    lastSeen.put(id, clock.instant());
    if (lastSeen.size() > MAX_LAST_SEEN_ENTRIES) {
      lastSeen.remove(lastSeen.keySet().iterator().next());
    }
  }

  private void scheduleNotification(UserId id) {
    if (!closed && watched.contains(id) && changed.add(id)) {
      timer.schedule(
          () -> callbackExecutor.execute(() -> notifyListener(id)),
          COALESCE_DELAY.toMillis(),
          TimeUnit.MILLISECONDS);
    }
  }

  private void notifyListener(UserId id) {
    Consumer<Status> currentListener;
    Status latest;
    synchronized (this) {
      currentListener = changed.remove(id) && watched.contains(id) ? listener : null;
      latest = status(id);
    }
    if (currentListener != null) {
      currentListener.accept(latest);
    }
  }

  private synchronized Status status(UserId id) {
    boolean online = users.containsKey(id);
    return new Status(id, online, online ? clock.instant() : lastSeen.get(id));
  }

  @Override
  public CompletionStage<List<Status>> statuses(Collection<UserId> ids) {
    List<UserId> requested = List.copyOf(ids);
    return callbackExecutor.supply(() -> requested.stream().map(this::status).toList());
  }

  @Override
  public CompletionStage<Void> watch(Collection<UserId> ids) {
    return unlessClosed(
        () -> {
          watched.addAll(ids);
          return null;
        });
  }

  @Override
  public synchronized void unwatch(Collection<UserId> ids) {
    ids.forEach(watched::remove);
  }

  @Override
  public synchronized void onChange(Consumer<Status> newListener) {
    listener = newListener;
  }

  @Override
  public CompletionStage<Long> onlineUsers() {
    return unlessClosed(() -> (long) users.size());
  }

  @Override
  public synchronized boolean isReady() {
    return !closed;
  }

  @Override
  public synchronized void close() {
    closed = true;
    timer.shutdownNow();
    callbackExecutor.close();
  }

  private synchronized <T extends @Nullable Object> CompletionStage<T> unlessClosed(
      Supplier<T> action) {
    return closed
        ? CompletableFuture.failedFuture(new IllegalStateException("presence is closed"))
        : CompletableFuture.completedFuture(action.get());
  }
}
