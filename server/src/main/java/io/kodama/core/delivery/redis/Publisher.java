package io.kodama.core.delivery.redis;

import io.kodama.core.delivery.redis.Outgoing.Route;
import io.kodama.model.RoomId;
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
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes hints in sequential rounds. Each round takes the queued hints, asks Redis once which
 * gateways hold their rooms, and publishes each gateway's hints in arrival order. While there are
 * few gateways, room hints are broadcast without the lookup, because most gateways would receive
 * them anyway and it saves a round trip.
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
public final class Publisher implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Publisher.class);
  private static final LuaScript ROUTE = LuaScript.named("delivery_route");
  private static final int MAX_WAITING_BYTES = 32 << 20;

  /** The limits of one round, unless a single hint exceeds them. */
  private static final int ROUND_ROOMS = 1_000;

  private static final int ROUND_BYTES = 4 << 20;
  private static final int MAX_GATEWAYS = 4_096;

  /** With up to this many gateways, room hints are broadcast. */
  private static final int FEW_GATEWAYS = 4;

  private record Round(List<Outgoing> hints, SequencedSet<RoomId> rooms) {

    boolean isForRooms() {
      return !hints.isEmpty() && hints.stream().noneMatch(hint -> hint.rooms().isEmpty());
    }
  }

  private final RedisClients redis;
  private final long id;
  private final Consumer<Set<Address>> onLiving;
  private final Deque<Outgoing> waiting = new ArrayDeque<>();
  private long waitingBytes;
  private boolean underway;
  private boolean lossOwed;
  private boolean closed;

  /** The last envelope number used for each gateway. Accessed only within a round. */
  private final Map<Address, Long> numbers =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Address, Long> eldest) {
          return size() > MAX_GATEWAYS;
        }
      };

  /**
   * The number of live gateways, or of those that received the last broadcast. Accessed only within
   * a round.
   */
  private long gateways;

  /**
   * @param id unique per start
   * @param onLiving called in each round with the live gateways
   */
  Publisher(RedisClients redis, long id, Consumer<Set<Address>> onLiving) {
    this.redis = redis;
    this.id = id;
    this.onLiving = onLiving;
  }

  /** Queues or rejects a hint. */
  void send(Outgoing hint) {
    int bytes = hint.bytes();
    String refusal = null;
    boolean isFirst = false;
    synchronized (this) {
      if (closed) {
        refusal = "delivery is closed";
      } else if (waitingBytes + bytes > MAX_WAITING_BYTES && !waiting.isEmpty()) {
        refusal = "too many hints wait for Redis";
        lossOwed = true;
      } else {
        waiting.add(hint);
        waitingBytes += bytes;
        isFirst = !underway;
        underway = true;
      }
    }
    if (refusal != null) {
      hint.failed(new IllegalStateException(refusal));
    } else if (isFirst) {
      publish(take());
    }
  }

  /** Runs an empty round if a loss must be reported or the live gateways are requested. */
  void tick(boolean askWhoLives) {
    synchronized (this) {
      if (closed || underway || !(lossOwed || askWhoLives)) {
        return;
      }
      underway = true;
    }
    publish(new Round(List.of(), new LinkedHashSet<>()));
  }

  /** Fails the queued hints. Hints in flight complete normally. */
  @Override
  public void close() {
    List<Outgoing> left;
    synchronized (this) {
      closed = true;
      left = List.copyOf(waiting);
      waiting.clear();
      waitingBytes = 0;
    }
    left.forEach(hint -> hint.failed(new IllegalStateException("delivery is closed")));
  }

  /** Returns the next round, or null if the queue is empty, in which case no round is in flight. */
  private synchronized @Nullable Round take() {
    List<Outgoing> hints = new ArrayList<>();
    SequencedSet<RoomId> rooms = new LinkedHashSet<>();
    long bytes = 0;
    Outgoing next;
    while ((next = waiting.peek()) != null
        && (hints.isEmpty()
            || (rooms.size() + next.rooms().size() <= ROUND_ROOMS
                && bytes + next.bytes() <= ROUND_BYTES))) {
      waiting.remove();
      hints.add(next);
      rooms.addAll(next.rooms());
      bytes += next.bytes();
    }
    waitingBytes -= bytes;
    underway = !hints.isEmpty();
    return underway ? new Round(hints, rooms) : null;
  }

  /**
   * Runs rounds until the queue is empty, continuing asynchronously whenever it must wait for
   * Redis.
   */
  private void publish(@Nullable Round first) {
    Round round = first;
    while (round != null) {
      CompletableFuture<Void> ended = end(round);
      if (!ended.isDone()) {
        ended.thenRun(() -> publish(take()));
        return;
      }
      round = take();
    }
  }

  /** Runs one round. Never fails, because the next round is chained to it. */
  private CompletableFuture<Void> end(Round round) {
    boolean areFew = gateways > 0 && gateways <= FEW_GATEWAYS;
    if (!areFew || !round.isForRooms() || owesLoss()) {
      return askAndTell(round);
    }
    return CompletableFuture.completedFuture(round)
        .thenCompose(this::tellAll)
        .exceptionally(
            failure -> {
              lost();
              return false;
            })
        .thenCompose(heard -> heard ? CompletableFuture.completedFuture(null) : askAndTell(round));
  }

  /**
   * Broadcasts a round. Completes with whether at least as many gateways received it as are live.
   * If not, it is unknown which missed it, so it must be resent to each affected gateway.
   */
  private CompletableFuture<Boolean> tellAll(Round round) {
    Envelopes envelopes = new Envelopes(~id, () -> nextNumber(Address.ALL));
    Route all = new Route(Address.ALL, round.rooms());
    round.hints().forEach(hint -> hint.fill(envelopes, all));
    return publish(Address.ALL, envelopes.finish())
        .thenApply(
            listeners -> {
              boolean isHeard = listeners >= gateways;
              gateways = listeners;
              if (isHeard) {
                round.hints().forEach(Outgoing::published);
              }
              return isHeard;
            });
  }

  private CompletableFuture<Void> askAndTell(Round round) {
    return redis
        .run(ROUTE, List.of(Keys.GATEWAYS), List.copyOf(round.rooms()))
        .handle(
            (answer, failure) -> {
              routed(round, answer, failure);
              return null;
            });
  }

  private void routed(Round round, @Nullable List<Object> answer, @Nullable Throwable failure) {
    try {
      if (answer == null) {
        fail(round, failure == null ? new IllegalStateException("no routes") : failure);
      } else {
        publish(round, routes(round, answer));
      }
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("{} hints could not be published", round.hints().size());
      fail(round, e);
    }
  }

  private void fail(Round round, Throwable reason) {
    lost();
    round.hints().forEach(hint -> hint.failed(reason));
  }

  private static List<Route> routes(Round round, List<Object> answer) {
    List<RoomId> rooms = List.copyOf(round.rooms());
    List<Route> routes = new ArrayList<>();
    for (Object gateway : answer) {
      List<?> parts = (List<?>) gateway;
      Set<RoomId> held = new HashSet<>();
      for (Object place : parts.subList(1, parts.size())) {
        held.add(rooms.get(Math.toIntExact((Long) place) - 1));
      }
      routes.add(new Route(Address.parse(RedisClients.text(parts.getFirst())), held));
    }
    return routes;
  }

  private void publish(Round round, List<Route> routes) {
    boolean loss = takeLoss();
    Set<Address> live = routes.stream().map(Route::gateway).collect(Collectors.toSet());
    gateways = live.size();
    onLiving.accept(live);
    round.hints().forEach(hint -> hint.routed(live));
    List<Handing> handings = round.hints().stream().map(Handing::new).toList();
    for (Route route : routes) {
      Envelopes envelopes = new Envelopes(id, () -> nextNumber(route.gateway()));
      if (loss) {
        nextNumber(route.gateway());
        envelopes.addNothing();
      }
      List<Handing> concerned =
          handings.stream().filter(handing -> handing.hint().fill(envelopes, route)).toList();
      Sent sent = send(route.gateway(), envelopes.finish());
      concerned.forEach(handing -> handing.sent().add(sent));
    }
    handings.forEach(Publisher::complete);
  }

  /** A hint and the publishes that carry it. */
  private record Handing(Outgoing hint, List<Sent> sent) {
    Handing(Outgoing hint) {
      this(hint, new ArrayList<>());
    }
  }

  /**
   * Envelopes in flight to a gateway.
   *
   * @param listeners the number of subscribers that received all of them
   */
  private record Sent(Address gateway, CompletableFuture<Long> listeners) {}

  private Sent send(Address gateway, List<byte[]> envelopes) {
    CompletableFuture<Long> listeners = publish(gateway, envelopes);
    listeners.whenComplete(
        (count, failure) -> {
          if (failure != null) {
            lost();
          }
        });
    return new Sent(gateway, listeners);
  }

  /**
   * Completes with the number of subscribers that received all envelopes, or {@code Long.MAX_VALUE}
   * if there are no envelopes.
   */
  private CompletableFuture<Long> publish(Address gateway, List<byte[]> envelopes) {
    CompletableFuture<Long> listeners = CompletableFuture.completedFuture(Long.MAX_VALUE);
    for (byte[] envelope : envelopes) {
      listeners =
          listeners.thenCombine(
              redis.send(commands -> commands.publish(Keys.gateway(gateway), envelope)), Math::min);
    }
    return listeners;
  }

  private static void complete(Handing handing) {
    Outgoing hint = handing.hint();
    List<Sent> sent = handing.sent();
    CompletableFuture.allOf(sent.stream().map(Sent::listeners).toArray(CompletableFuture<?>[]::new))
        .whenComplete(
            (done, failure) -> {
              if (failure != null) {
                hint.failed(failure);
                return;
              }
              sent.stream()
                  .filter(one -> one.listeners().join() == 0)
                  .findFirst()
                  .ifPresentOrElse(one -> hint.unheard(one.gateway()), hint::published);
            });
  }

  private long nextNumber(Address gateway) {
    return numbers.merge(gateway, 1L, Long::sum);
  }

  private synchronized void lost() {
    lossOwed = true;
  }

  private synchronized boolean owesLoss() {
    return lossOwed;
  }

  private synchronized boolean takeLoss() {
    boolean owed = lossOwed;
    lossOwed = false;
    return owed;
  }
}
