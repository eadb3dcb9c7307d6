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
 * Publishes in rounds, one after the other: takes what waits, asks Redis once which gateways hold
 * the rooms of all of it, and publishes to each gateway what it is to get, in the order in which it
 * came. As long as the gateways are few, what is for rooms is said to all of them without asking:
 * most would get it anyway, and it is there a trip to Redis earlier. While a round is under way the
 * next one fills, so rounds grow under load and nothing ever waits for a timer; and as all goes
 * over one connection, envelopes reach Redis in order. Any thread; rounds are worked on by Redis'
 * I/O thread.
 *
 * <p>What waits is bounded to 32 MiB; beyond that hints are refused. Each gateway's envelopes are
 * numbered. After a failure, when nobody knows who should have got what, one number is left out for
 * every gateway: as soon as Redis answers again each of them gets an envelope, if need be an empty
 * one, and learns from its number that something was lost.
 */
public final class Publisher implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Publisher.class);
  private static final LuaScript ROUTE = LuaScript.named("delivery_route");
  private static final int MAX_WAITING_BYTES = 32 << 20;

  /** What a round takes at most, unless a single hint is larger. */
  private static final int ROUND_ROOMS = 1_000;

  private static final int ROUND_BYTES = 4 << 20;
  private static final int MAX_GATEWAYS = 4_096;

  /** Up to so many, all of them are told everything. */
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

  /** The last number used for each gateway; only touched in a round. */
  private final Map<Address, Long> numbers =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Address, Long> eldest) {
          return size() > MAX_GATEWAYS;
        }
      };

  /**
   * How many gateways live, or heard the last thing that was said to all; only touched in a round.
   */
  private long gateways;

  /**
   * @param id unique to each start
   * @param onLiving called in each round with the gateways that live
   */
  Publisher(RedisClients redis, long id, Consumer<Set<Address>> onLiving) {
    this.redis = redis;
    this.id = id;
    this.onLiving = onLiving;
  }

  /** Puts a hint in line, or refuses it. */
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

  /** Tells of a loss that nobody was told of, and asks who lives if that is wanted. */
  void tick(boolean askWhoLives) {
    synchronized (this) {
      if (closed || underway || !(lossOwed || askWhoLives)) {
        return;
      }
      underway = true;
    }
    publish(new Round(List.of(), new LinkedHashSet<>()));
  }

  /** Hints in line fail; those under way end by themselves. */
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

  /** The next round; null when nothing waits, and then none is under way. */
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

  /** Runs rounds until nothing waits; goes on elsewhere when Redis has to be waited for. */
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

  /** Never fails: the next round hangs on it. */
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
   * Says a round to all gateways at once. Completes with whether at least as many heard it as live;
   * if not, nobody knows which, and it is to be said again to each that is concerned.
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

  /** A hint and what carries it. */
  private record Handing(Outgoing hint, List<Sent> sent) {
    Handing(Outgoing hint) {
      this(hint, new ArrayList<>());
    }
  }

  /**
   * Envelopes on their way to a gateway.
   *
   * @param listeners how many listened to all of them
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

  /** Completes with how many listened to all of them; the largest number if there are none. */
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
