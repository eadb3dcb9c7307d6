package io.kodama.core.gateway.connection;

import io.kodama.core.gateway.ports.ConnectionIndex;
import io.kodama.core.protocol.CloseCode;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.ByteBudget;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.telemetry.Metrics;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * All connections of this gateway, indexed by event loop, by id and, once authenticated, by user.
 * Thread-safe.
 */
public final class ConnectionRegistry implements ConnectionIndex<GatewayConnection> {

  private final BackgroundJob job = new BackgroundJob("connection-timers");
  private final int maximum;
  private final Duration tick;
  private final InstantSource clock;
  private final Metrics metrics;
  private final ByteBudget buffers = HeapShare.CONNECTION_BUFFERS.newBudget();
  private final AtomicInteger open = new AtomicInteger();
  private final AtomicLong nextId = new AtomicLong();
  private final Map<EventLoop, LoopConnections> loops = new ConcurrentHashMap<>();
  private final Map<Long, GatewayConnection> byId = new ConcurrentHashMap<>();
  private final Map<UserId, Set<GatewayConnection>> byUser = new ConcurrentHashMap<>();

  /**
   * @param maximum the maximum number of concurrent sockets
   * @param tick how often each connection checks its deadlines, token and heartbeat
   */
  public ConnectionRegistry(int maximum, Duration tick, InstantSource clock, Metrics metrics) {
    this.maximum = maximum;
    this.tick = tick;
    this.clock = clock;
    this.metrics = metrics;
  }

  /**
   * Reserves a slot for a socket, which {@link #remove} releases. Returns false if none is free.
   */
  public boolean tryReserveSlot() {
    if (open.incrementAndGet() > maximum) {
      open.decrementAndGet();
      return false;
    }
    return true;
  }

  /** Releases the slot of a socket whose upgrade failed. */
  public void releaseSlot() {
    open.decrementAndGet();
  }

  /** Creates the connection for a socket that has a slot. Call on its event loop. */
  public GatewayConnection create(Channel channel, FrameHandlers handlers) {
    LoopConnections loop = loop(channel.eventLoop());
    GatewayConnection connection =
        new GatewayConnection(nextId.incrementAndGet(), channel, loop, handlers);
    loop.add(connection);
    loop.growth().add(ConnectionState.ANONYMOUS_BYTES);
    byId.put(connection.id(), connection);
    return connection;
  }

  private LoopConnections loop(EventLoop loop) {
    return loops.computeIfAbsent(
        loop, _ -> new LoopConnections(loop, tick, clock, metrics, job, buffers, loops::size));
  }

  /** Call on the connection's event loop. */
  void remove(GatewayConnection connection) {
    connection.loop().remove(connection);
    byId.remove(connection.id());
    open.decrementAndGet();
  }

  /** Registers a connection to receive the changes that affect the user. */
  void register(UserId user, GatewayConnection connection) {
    byUser.compute(
        user,
        (id, known) -> {
          Set<GatewayConnection> all = known == null ? ConcurrentHashMap.newKeySet(2) : known;
          all.add(connection);
          return all;
        });
  }

  void unregister(UserId user, GatewayConnection connection) {
    byUser.computeIfPresent(
        user,
        (id, known) -> {
          known.remove(connection);
          return known.isEmpty() ? null : known;
        });
  }

  /** Returns the connection with this id, unless it has closed. */
  public Optional<GatewayConnection> find(long id) {
    return Optional.ofNullable(byId.get(id));
  }

  public Collection<GatewayConnection> all() {
    return byId.values();
  }

  @Override
  public Collection<GatewayConnection> ofUser(UserId user) {
    return byUser.getOrDefault(user, Set.of());
  }

  @Override
  public CompletionStage<Void> forEachOnLoop(Consumer<? super GatewayConnection> action) {
    return CompletableFuture.allOf(
        loops.values().stream()
            .map(loop -> loop.forEachOnLoop(action))
            .toArray(CompletableFuture<?>[]::new));
  }

  @Override
  public void sendToMember(
      RoomId room, UserId user, Predicate<? super GatewayConnection> wantsFrame, byte[] frame) {
    for (GatewayConnection connection : ofUser(user)) {
      connection
          .shard()
          .execute(
              () -> {
                if (connection.isMember(room) && wantsFrame.test(connection)) {
                  connection.send(frame);
                }
              });
    }
  }

  /** Closes the connections of a user whose tokens were revoked. */
  public void disconnectUser(UserId user) {
    for (GatewayConnection connection : ofUser(user)) {
      connection.shard().execute(() -> connection.close(CloseCode.NOT_AUTHENTICATED));
    }
  }

  @Override
  public List<UserId> users() {
    return List.copyOf(byUser.keySet());
  }

  /** Closes all connections, and stops their timers. */
  public void closeAll() {
    forEachOnLoop(connection -> connection.close(CloseCode.RESTARTING));
    loops.values().forEach(LoopConnections::stop);
  }

  /** Returns the event loops that have had a connection. */
  Collection<LoopConnections> loops() {
    return loops.values();
  }

  /** Returns the number of sockets, whether authenticated or not. */
  public int count() {
    return open.get();
  }

  /** Returns the total number of sockets opened so far. */
  public long totalOpened() {
    return nextId.get();
  }

  public long outboxBytes() {
    return loops.values().stream().mapToLong(LoopConnections::outboxBytes).sum();
  }
}
