package io.kodama.core.gateway.live;

import io.kodama.core.gateway.live.LivePermissions.PermissionResult;
import io.kodama.core.live.LiveConfig;
import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.LiveEventBus;
import io.kodama.core.store.RoomStore;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.config.Rate;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.outbound.FairShareLimiter;
import io.kodama.platform.runtime.LogThrottle;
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
public final class LiveEventService {

  private static final Logger LOG = LoggerFactory.getLogger(LiveEventService.class);
  private static final Job CLEANUP =
      Job.delayed("live-event-cleanup", Duration.ofSeconds(10)).formerly("live-rights");
  public static final Job COUNTS =
      Job.delayed("subscriber-counts", Duration.ofSeconds(5)).formerly("watchers");

  /** The permission checks for {@code watch} frames, each of which holds a virtual thread. */
  private static final int MAX_WATCH_CHECKS = 20_000;

  private final LiveEventBus bus;
  private final LiveConfig limits;
  private final InstantSource clock;
  private final Executor virtualThreads;
  private final LongConsumer delivered;
  private final LiveRoomRegistry rooms;
  private final LivePermissions permissions;
  private final FairShareLimiter<UserId> watchChecks;
  private final Map<EventLoop, LiveEventScheduler> loops = new ConcurrentHashMap<>();
  private final Map<RoomId, TokenBucket> rates = new ConcurrentHashMap<>();
  private final LogThrottle failureLog = new LogThrottle();

  /**
   * @param virtualThreads runs store queries
   * @param delivered receives the number of copies written to connections
   */
  public LiveEventService(
      LiveEventBus bus,
      RoomStore store,
      LiveConfig limits,
      InstantSource clock,
      Executor virtualThreads,
      LongConsumer delivered) {
    this.bus = bus;
    this.limits = limits;
    this.clock = clock;
    this.virtualThreads = virtualThreads;
    this.delivered = delivered;
    this.rooms = new LiveRoomRegistry(bus, limits, clock);
    this.watchChecks = new FairShareLimiter<>(MAX_WATCH_CHECKS, 4 * limits.rooms());
    this.permissions = new LivePermissions(store);
  }

  public void open(JobRunner jobs, Duration countInterval) {
    bus.open(rooms);
    jobs.schedule(COUNTS.withInterval(countInterval), rooms::publishCounts);
    jobs.schedule(CLEANUP, this::sweep);
  }

  /**
   * Opens a session for a connection that subscribes or publishes. Call on the connection's event
   * loop.
   *
   * @param lastOtherWrite returns when that loop last wrote anything other than events
   */
  public LiveSession openSession(LiveConnection outlet, LongSupplier lastOtherWrite) {
    EventLoop loop = outlet.channel().eventLoop();
    return new LiveSession(
        outlet,
        this,
        loops.computeIfAbsent(loop, one -> new LiveEventScheduler(one, lastOtherWrite, delivered)));
  }

  /** Invalidates cached permissions after a room or its members changed. */
  public void onRoomChanged(RoomId room) {
    permissions.invalidate(room);
  }

  LiveRoomRegistry rooms() {
    return rooms;
  }

  LivePermissions permissions() {
    return permissions;
  }

  FairShareLimiter<UserId> watchChecks() {
    return watchChecks;
  }

  LiveConfig limits() {
    return limits;
  }

  InstantSource clock() {
    return clock;
  }

  /** A blocking permission query. */
  @FunctionalInterface
  interface PermissionQuery {
    PermissionResult run(LivePermissions permissions) throws InterruptedException;
  }

  /**
   * Runs a permission query and passes the result to the loop. The result is null if the query
   * fails.
   *
   * @param callback always called, on the loop
   */
  void checkPermission(
      PermissionQuery query,
      LiveEventScheduler loop,
      Consumer<@Nullable PermissionResult> callback) {
    virtualThreads.execute(
        () -> {
          PermissionResult answer;
          try {
            answer = query.run(permissions);
          } catch (StoreUnavailableException e) {
            answer = null;
          } catch (RuntimeException e) {
            if (failureLog.isDue()) {
              LOG.warn("Failed to check live event permissions", e);
            }
            answer = null;
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the gateway is closing
            answer = null;
          }
          PermissionResult result = answer;
          loop.execute(() -> callback.accept(result));
        });
  }

  /**
   * Charges one event to the room's rate limit. Returns null if the event is allowed, or else the
   * time until it would be.
   */
  @Nullable Duration acquireRoomPermit(RoomId room, long now) {
    TokenBucket bucket = rates.get(room);
    if (bucket == null) {
      Rate rate = limits.roomEvents();
      bucket =
          rates.computeIfAbsent(
              room, _ -> new TokenBucket(rate.permits(), rate.per(), rate.burst(), now));
    }
    synchronized (bucket) {
      return bucket.tryAcquire(1, now) ? null : bucket.timeUntilAvailable(1, now);
    }
  }

  void publish(List<LiveEvent> events) {
    bus.publish(events)
        .exceptionally(
            failure -> {
              LOG.atDebug()
                  .setCause(failure)
                  .log("Failed to publish {} live events", events.size());
              return null;
            });
  }

  /** Evicts expired permissions, and full token buckets, which are equivalent to new ones. */
  private void sweep() {
    permissions.sweep();
    long now = System.nanoTime();
    rates
        .values()
        .removeIf(
            bucket -> {
              synchronized (bucket) {
                return bucket.timeUntilAvailable(limits.roomEvents().burst(), now).isZero();
              }
            });
  }
}
