package io.kodama.core.gateway.live;

import io.kodama.core.gateway.live.Rights.Answer;
import io.kodama.core.live.LiveBus;
import io.kodama.core.live.LiveEvent;
import io.kodama.core.store.RoomStore;
import io.kodama.model.RoomId;
import io.kodama.platform.config.LiveConfig;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.PeriodicTask;
import io.kodama.platform.runtime.TokenBucket;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The live event state shared by all connections of one gateway. Thread-safe and non-blocking. */
public final class LiveEvents implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(LiveEvents.class);
  private static final Duration SWEEPING = Duration.ofSeconds(10);

  private final LiveBus bus;
  private final LiveConfig limits;
  private final InstantSource clock;
  private final Executor virtualThreads;
  private final LongConsumer delivered;
  private final LiveRooms rooms;
  private final Rights rights;
  private final Map<EventLoop, LiveLoop> loops = new ConcurrentHashMap<>();
  private final Map<RoomId, TokenBucket> rates = new ConcurrentHashMap<>();
  private final PeriodicTask sweeping = new PeriodicTask("live rights", SWEEPING, this::sweep);

  /**
   * @param countPeriod how often a changed subscriber count is published
   * @param virtualThreads runs store queries
   * @param delivered receives the number of copies written to connections
   */
  public LiveEvents(
      LiveBus bus,
      RoomStore store,
      LiveConfig limits,
      Duration countPeriod,
      InstantSource clock,
      Executor virtualThreads,
      LongConsumer delivered) {
    this.bus = bus;
    this.limits = limits;
    this.clock = clock;
    this.virtualThreads = virtualThreads;
    this.delivered = delivered;
    this.rooms = new LiveRooms(bus, limits, countPeriod, clock);
    this.rights = new Rights(store);
  }

  public void open() {
    rooms.open();
    sweeping.startLater();
  }

  @Override
  public void close() {
    sweeping.close();
    rooms.close();
  }

  /**
   * Opens a session for a connection that subscribes or publishes. Call on the connection's event
   * loop.
   *
   * @param lastOtherWrite returns when that loop last wrote anything other than events
   */
  public LiveSession begin(Outlet outlet, LongSupplier lastOtherWrite) {
    EventLoop loop = outlet.channel().eventLoop();
    return new LiveSession(
        outlet,
        this,
        loops.computeIfAbsent(loop, one -> new LiveLoop(one, lastOtherWrite, delivered)));
  }

  /** Invalidates cached permissions after a room or its members changed. */
  public void changed(RoomId room) {
    rights.changed(room);
  }

  LiveRooms rooms() {
    return rooms;
  }

  Rights rights() {
    return rights;
  }

  LiveConfig limits() {
    return limits;
  }

  InstantSource clock() {
    return clock;
  }

  /** A blocking permission query. */
  @FunctionalInterface
  interface Question {
    Answer ask(Rights rights) throws InterruptedException;
  }

  /**
   * Runs a permission query and passes the result to the loop. The result is null if the store is
   * unavailable.
   *
   * @param then called on the loop
   */
  void ask(Question question, LiveLoop loop, Consumer<@Nullable Answer> then) {
    virtualThreads.execute(
        () -> {
          Answer answer;
          try {
            answer = question.ask(rights);
          } catch (StoreUnavailableException e) {
            answer = null;
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the gateway is closing
            answer = null;
          }
          Answer told = answer;
          loop.execute(() -> then.accept(told));
        });
  }

  /**
   * Charges one event to the room's rate limit. Returns null if the event is allowed, or else the
   * time until it would be.
   */
  @Nullable Duration waitFor(RoomId room) {
    long now = System.nanoTime();
    TokenBucket bucket =
        rates.computeIfAbsent(
            room,
            _ ->
                new TokenBucket(
                    limits.roomEvents().permits(),
                    limits.roomEvents().per(),
                    limits.roomEvents().burst(),
                    now));
    synchronized (bucket) {
      return bucket.tryAcquire(1, now) ? null : bucket.until(1, now);
    }
  }

  void publish(List<LiveEvent> events) {
    bus.publish(events)
        .exceptionally(
            failure -> {
              LOG.atDebug().setCause(failure).log("{} live events were lost", events.size());
              return null;
            });
  }

  /** Evicts expired permissions, and full token buckets, which are equivalent to new ones. */
  private void sweep() {
    rights.sweep();
    long now = System.nanoTime();
    rates
        .values()
        .removeIf(
            bucket -> {
              synchronized (bucket) {
                return bucket.until(limits.roomEvents().burst(), now).isZero();
              }
            });
  }
}
