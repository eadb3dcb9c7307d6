package io.kodama.core.delivery.redis;

import io.kodama.core.delivery.redis.OutgoingHint.Route;
import io.kodama.model.RoomId;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.redis.LuaScript;
import io.kodama.platform.redis.RedisClients;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes hints in sequential rounds. Each round takes the queued hints, asks Redis once which
 * gateways hold their rooms, and publishes each gateway's hints in arrival order. A small round,
 * and any round for few gateways, is broadcast without the lookup, which is cheaper for Redis and
 * saves a round trip. Hints for every gateway that need no reply are always broadcast.
 *
 * <p>The next round fills while one is in flight, so rounds grow under load and nothing waits for a
 * timer. A single connection keeps envelopes in order. Thread-safe; rounds run on the Redis I/O
 * thread.
 *
 * <p>The queue is limited to 32 MiB, and further hints are rejected. Each gateway's envelopes are
 * numbered. After a failure, when the intended recipients are unknown, one number is skipped for
 * every gateway. As soon as Redis responds again, each gateway receives an envelope, empty if
 * necessary, and detects the loss from its number.
 */
public final class RedisHintPublisher implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RedisHintPublisher.class);
  private static final LuaScript ROUTE_SCRIPT = LuaScript.load("delivery_route");
  private static final long MAX_QUEUED_BYTES = Math.min(32 << 20, HeapShare.HINT_QUEUE.bytes());

  /** The limits of one round, unless a single hint exceeds them. */
  private static final int MAX_ROUND_ROOMS = 1_000;

  private static final int MAX_ROUND_BYTES = 4 << 20;
  private static final int MAX_GATEWAYS = 4_096;

  /** With up to this many gateways, room hints are broadcast. */
  private static final int MAX_BROADCAST_GATEWAYS = 4;

  /**
   * With more gateways, a round is broadcast if all its copies have at most this size. Redis makes
   * them faster than it routes the round and publishes to each gateway.
   */
  static final int MAX_BROADCAST_BYTES = 128 << 10;

  private record Round(List<OutgoingHint> hints, SequencedSet<RoomId> rooms, long bytes) {

    boolean canBroadcast(long gateways) {
      for (OutgoingHint hint : hints) {
        if (hint instanceof OutgoingHint.ToAll || hint instanceof OutgoingHint.ToOne) {
          return false;
        }
      }
      return !hints.isEmpty()
          && gateways > 0
          && (rooms.isEmpty()
              || gateways <= MAX_BROADCAST_GATEWAYS
              || bytes * gateways <= MAX_BROADCAST_BYTES);
    }
  }

  private final RedisClients redis;
  private final long id;
  private volatile LongSupplier epoch = () -> 0;
  private final Consumer<Set<GatewayAddress>> onLiveGateways;
  private final Deque<OutgoingHint> queue = new ArrayDeque<>();
  private long queuedBytes;
  private boolean roundInFlight;
  private boolean lossPending;
  private boolean closed;

  /** The last envelope number used for each gateway. Accessed only within a round. */
  private final Map<GatewayAddress, Long> numbers =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<GatewayAddress, Long> eldest) {
          return size() > MAX_GATEWAYS;
        }
      };

  /**
   * The number of live gateways, or of those that received the last broadcast. Written only within
   * a round.
   */
  private volatile long gatewayCount;

  /**
   * @param id unique per start
   * @param onLiveGateways called in each round with the live gateways
   */
  RedisHintPublisher(RedisClients redis, long id, Consumer<Set<GatewayAddress>> onLiveGateways) {
    this.redis = redis;
    this.id = id;
    this.onLiveGateways = onLiveGateways;
  }

  /** Returns the number of gateways as of the last round. */
  long gatewayCount() {
    return gatewayCount;
  }

  /** Queues or rejects a hint. */
  void send(OutgoingHint hint) {
    enqueue(hint, true);
  }

  /**
   * Like {@link #send}, but with many gateways the hint waits for the next round or {@link #tick}.
   * Each broadcast costs Redis one socket write per gateway.
   */
  void sendSoon(OutgoingHint hint) {
    enqueue(hint, gatewayCount <= MAX_BROADCAST_GATEWAYS);
  }

  private void enqueue(OutgoingHint hint, boolean startsRound) {
    int bytes = hint.bytes();
    String rejection = null;
    boolean isFirst = false;
    synchronized (this) {
      if (closed) {
        rejection = "delivery is closed";
      } else if (queuedBytes + bytes > MAX_QUEUED_BYTES && !queue.isEmpty()) {
        rejection = "too many hints are waiting for Redis";
        lossPending = true;
      } else {
        queue.add(hint);
        queuedBytes += bytes;
        isFirst = startsRound && !roundInFlight;
        roundInFlight |= startsRound;
      }
    }
    if (rejection != null) {
      hint.onFailure(new IllegalStateException(rejection));
    } else if (isFirst) {
      publish(takeRound());
    }
  }

  /**
   * Publishes waiting hints. Routes a round if a loss must be reported or the live gateways are
   * requested.
   */
  void tick(boolean checkLiveness) {
    boolean needsRouting;
    synchronized (this) {
      needsRouting = lossPending || checkLiveness;
      if (closed || roundInFlight || (!needsRouting && queue.isEmpty())) {
        return;
      }
      roundInFlight = true;
    }
    publish(needsRouting ? new Round(List.of(), new LinkedHashSet<>(), 0) : takeRound());
  }

  /** Fails the queued hints. Hints in flight complete normally. */
  @Override
  public void close() {
    List<OutgoingHint> remaining;
    synchronized (this) {
      closed = true;
      remaining = List.copyOf(queue);
      queue.clear();
      queuedBytes = 0;
    }
    remaining.forEach(hint -> hint.onFailure(new IllegalStateException("delivery is closed")));
  }

  /** Returns the next round, or null if the queue is empty, in which case no round is in flight. */
  private synchronized @Nullable Round takeRound() {
    List<OutgoingHint> hints = new ArrayList<>();
    SequencedSet<RoomId> rooms = new LinkedHashSet<>();
    long bytes = 0;
    OutgoingHint next;
    while ((next = queue.peek()) != null
        && (hints.isEmpty()
            || (rooms.size() + next.rooms().size() <= MAX_ROUND_ROOMS
                && bytes + next.bytes() <= MAX_ROUND_BYTES))) {
      queue.remove();
      hints.add(next);
      rooms.addAll(next.rooms());
      bytes += next.bytes();
    }
    queuedBytes -= bytes;
    roundInFlight = !hints.isEmpty();
    return roundInFlight ? new Round(hints, rooms, bytes) : null;
  }

  /**
   * Runs rounds until the queue is empty, continuing asynchronously whenever it must wait for
   * Redis.
   */
  private void publish(@Nullable Round first) {
    Round round = first;
    while (round != null) {
      CompletableFuture<Void> ended = runRound(round);
      if (!ended.isDone()) {
        ended.thenRun(() -> publish(takeRound()));
        return;
      }
      round = takeRound();
    }
  }

  /** Runs one round. Never fails, because the next round is chained to it. */
  private CompletableFuture<Void> runRound(Round round) {
    if (!round.canBroadcast(gatewayCount) || isLossPending()) {
      return routeAndPublish(round);
    }
    return CompletableFuture.completedFuture(round)
        .thenCompose(this::broadcast)
        .exceptionally(
            failure -> {
              markLossPending();
              return false;
            })
        .thenCompose(
            receivedByAll ->
                receivedByAll ? CompletableFuture.completedFuture(null) : routeAndPublish(round));
  }

  void useEpoch(LongSupplier current) {
    epoch = current;
  }

  /**
   * Broadcasts a round. Completes with whether at least as many gateways received it as are live.
   * If not, it is unknown which missed it, so it must be resent to each affected gateway.
   */
  private CompletableFuture<Boolean> broadcast(Round round) {
    EnvelopeBuilder envelopes =
        new EnvelopeBuilder(~id, () -> nextNumber(GatewayAddress.ALL)).inEpoch(epoch.getAsLong());
    Route all = new Route(GatewayAddress.ALL, round.rooms());
    round.hints().forEach(hint -> hint.addTo(envelopes, all));
    return publish(GatewayAddress.ALL, envelopes.finish())
        .thenApply(
            subscribers -> {
              boolean receivedByAll = subscribers >= gatewayCount;
              gatewayCount = subscribers;
              if (receivedByAll) {
                round.hints().forEach(OutgoingHint::onPublished);
              }
              return receivedByAll;
            });
  }

  private CompletableFuture<Void> routeAndPublish(Round round) {
    return redis
        .run(ROUTE_SCRIPT, List.of(RedisDeliveryKeys.GATEWAYS), List.copyOf(round.rooms()))
        .handle(
            (reply, failure) -> {
              onRoutes(round, reply, failure);
              return null;
            });
  }

  private void onRoutes(Round round, @Nullable List<Object> reply, @Nullable Throwable failure) {
    try {
      if (reply == null) {
        fail(round, failure == null ? new IllegalStateException("no routes") : failure);
      } else {
        publish(round, parseRoutes(round, reply));
      }
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("Failed to publish {} delivery hints", round.hints().size());
      fail(round, e);
    }
  }

  private void fail(Round round, Throwable reason) {
    markLossPending();
    round.hints().forEach(hint -> hint.onFailure(reason));
  }

  private static List<Route> parseRoutes(Round round, List<Object> reply) {
    List<RoomId> rooms = List.copyOf(round.rooms());
    List<Route> routes = new ArrayList<>();
    for (Object gateway : reply) {
      List<?> parts = (List<?>) gateway;
      Set<RoomId> held = new HashSet<>();
      for (Object roomIndex : parts.subList(1, parts.size())) {
        held.add(rooms.get(Math.toIntExact((Long) roomIndex) - 1));
      }
      routes.add(new Route(GatewayAddress.parse(RedisClients.text(parts.getFirst())), held));
    }
    return routes;
  }

  private void publish(Round round, List<Route> routes) {
    boolean loss = takePendingLoss();
    Set<GatewayAddress> live = routes.stream().map(Route::gateway).collect(Collectors.toSet());
    gatewayCount = live.size();
    onLiveGateways.accept(live);
    round.hints().forEach(hint -> hint.routed(live));
    List<HintProgress> progresses = round.hints().stream().map(HintProgress::new).toList();
    for (Route route : routes) {
      EnvelopeBuilder envelopes =
          new EnvelopeBuilder(id, () -> nextNumber(route.gateway())).inEpoch(epoch.getAsLong());
      if (loss) {
        nextNumber(route.gateway());
        envelopes.ensureEnvelope();
      }
      List<HintProgress> affected =
          progresses.stream().filter(progress -> progress.hint().addTo(envelopes, route)).toList();
      Sent sent = send(route.gateway(), envelopes.finish());
      affected.forEach(progress -> progress.sent().add(sent));
    }
    progresses.forEach(RedisHintPublisher::complete);
  }

  /** A hint and the publishes that carry it. */
  private record HintProgress(OutgoingHint hint, List<Sent> sent) {
    HintProgress(OutgoingHint hint) {
      this(hint, new ArrayList<>());
    }
  }

  /**
   * Envelopes in flight to a gateway.
   *
   * @param subscribers the number of subscribers that received all of them
   */
  private record Sent(GatewayAddress gateway, CompletableFuture<Long> subscribers) {}

  private Sent send(GatewayAddress gateway, List<byte[]> envelopes) {
    CompletableFuture<Long> subscribers = publish(gateway, envelopes);
    subscribers.whenComplete(
        (count, failure) -> {
          if (failure != null) {
            markLossPending();
          }
        });
    return new Sent(gateway, subscribers);
  }

  /**
   * Completes with the number of subscribers that received all envelopes, or {@code Long.MAX_VALUE}
   * if there are no envelopes.
   */
  private CompletableFuture<Long> publish(GatewayAddress gateway, List<byte[]> envelopes) {
    CompletableFuture<Long> subscribers = CompletableFuture.completedFuture(Long.MAX_VALUE);
    for (byte[] envelope : envelopes) {
      subscribers =
          subscribers.thenCombine(
              redis.send(
                  commands ->
                      commands.publish(RedisDeliveryKeys.gatewayChannel(redis, gateway), envelope)),
              Math::min);
    }
    return subscribers;
  }

  private static void complete(HintProgress progress) {
    OutgoingHint hint = progress.hint();
    List<Sent> sent = progress.sent();
    CompletableFuture.allOf(
            sent.stream().map(Sent::subscribers).toArray(CompletableFuture<?>[]::new))
        .whenComplete(
            (done, failure) -> {
              if (failure != null) {
                hint.onFailure(failure);
                return;
              }
              sent.stream()
                  .filter(one -> one.subscribers().join() == 0)
                  .findFirst()
                  .ifPresentOrElse(one -> hint.onNotSubscribed(one.gateway()), hint::onPublished);
            });
  }

  private long nextNumber(GatewayAddress gateway) {
    return numbers.merge(gateway, 1L, Long::sum);
  }

  private synchronized void markLossPending() {
    lossPending = true;
  }

  private synchronized boolean isLossPending() {
    return lossPending;
  }

  private synchronized boolean takePendingLoss() {
    boolean pending = lossPending;
    lossPending = false;
    return pending;
  }
}
