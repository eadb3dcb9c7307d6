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

/** Live events of one gateway: what its connections share. Any thread; nothing blocks. */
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
   * @param countPeriod how often a changed number of subscribers is published
   * @param virtualThreads for questions to the store
   * @param delivered hears of copies that were written to connections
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
   * For a connection that watches or publishes; on its event loop.
   *
   * @param lastOtherWrite when that loop last wrote anything but events
   */
  public LiveSession begin(Outlet outlet, LongSupplier lastOtherWrite) {
    EventLoop loop = outlet.channel().eventLoop();
    return new LiveSession(
        outlet,
        this,
        loops.computeIfAbsent(loop, one -> new LiveLoop(one, lastOtherWrite, delivered)));
  }

  /** Something about a room or its members changed. */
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

  /** Blocks. */
  @FunctionalInterface
  interface Question {
    Answer ask(Rights rights) throws InterruptedException;
  }

  /**
   * Asks the store, and hands the answer to the loop: null when the store is away.
   *
   * @param then on the loop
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

  /** Counts an event into a room; null when it may be, otherwise how long until it may. */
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

  /** A rate that is whole again is as good as none. */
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
