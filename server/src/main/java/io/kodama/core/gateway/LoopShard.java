package io.kodama.core.gateway;

import io.kodama.core.gateway.socket.WebSocketFrames;
import io.kodama.core.store.RoomHead;
import io.kodama.model.RoomId;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.telemetry.Metrics;
import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One event loop's share of the gateway: its connections, who of them sits in which room, and what
 * is to be flushed at the end of this turn of the loop. On that loop only, but for {@link #execute}
 * and the figures.
 */
public final class LoopShard {

  /** So writing takes an eighth of a busy loop's time, unless frames would wait too long. */
  private static final int PAUSES = 7;

  private static final long SHORTEST_PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(100);
  private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(40);

  /**
   * More than it takes to write to a socket. What writing took beyond that, the thread was not
   * running, as others had the processor: no reason to wait with the next message as well.
   */
  private static final long MOST_FOR_A_SOCKET_NANOS = TimeUnit.MICROSECONDS.toNanos(50);

  private final EventLoop loop;
  private final Duration tick;
  private final InstantSource clock;
  private final Metrics metrics;
  private final ScheduledFuture<?> ticking;
  private final Map<RoomId, List<Seat>> rooms = new HashMap<>();
  private final List<Connection> connections = new ArrayList<>();
  private final List<Connection> unflushed = new ArrayList<>();
  private boolean flushScheduled;
  private long flushedNanos = System.nanoTime();

  /** When queues may be written again. */
  private long nextFlushNanos = System.nanoTime();

  private volatile long outboxBytes;

  LoopShard(
      EventLoop loop, Duration tick, InstantSource clock, Metrics metrics, BackgroundJob job) {
    this.loop = loop;
    this.tick = tick;
    this.clock = clock;
    this.metrics = metrics;
    this.ticking =
        loop.scheduleWithFixedDelay(
            job.guard(this::tick), tick.toMillis(), tick.toMillis(), TimeUnit.MILLISECONDS);
  }

  // Any thread.

  /** Runs a task on the loop, in the order given; forgotten when the loop has ended. */
  void execute(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException e) {
      // The loop ends with its connections: there is nobody left to tell.
    }
  }

  /** Runs a task on the loop after a delay; forgotten when the loop has ended. */
  void executeAfter(Duration delay, Runnable task) {
    try {
      loop.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      // as above
    }
  }

  /** The time between two ticks. A stalled loop does not make up for missed ticks. */
  Duration tickPeriod() {
    return tick;
  }

  /** Bytes waiting in queues, as of the last tick. */
  long outboxBytes() {
    return outboxBytes;
  }

  void stop() {
    ticking.cancel(false);
  }

  // On the loop.

  void add(Connection connection) {
    connection.setIndex(connections.size());
    connections.add(connection);
  }

  void remove(Connection connection) {
    Connection last = connections.removeLast();
    if (last != connection) {
      connections.set(connection.index(), last);
      last.setIndex(connection.index());
    }
  }

  /** For each connection; the action may close it. */
  void forEach(Consumer<Connection> action) {
    for (int i = connections.size() - 1; i >= 0; i--) {
      action.accept(connections.get(i));
    }
  }

  /**
   * Gives a connection a seat in a room that it holds.
   *
   * @param stored what the store said after the room's subscription was in place
   */
  Seat seat(Connection connection, RoomFeed feed, RoomHead stored) {
    List<Seat> seats = rooms.get(feed.roomId());
    if (seats == null) {
      seats = new ArrayList<>(2);
      rooms.put(feed.roomId(), seats);
      feed.addShard(this);
    }
    long rev =
        connection.hearsChanges()
            ? feed.revs().enter(stored.rev())
            : feed.revs().newest(stored.rev());
    Seat seat =
        new Seat(connection, feed, new RoomHead(Math.max(stored.seq(), feed.position()), rev));
    seat.moveTo(seats.size());
    seats.add(seat);
    return seat;
  }

  void unseat(Seat seat) {
    RoomId room = seat.feed().roomId();
    List<Seat> seats = rooms.get(room);
    if (seats == null) {
      return;
    }
    Seat last = seats.removeLast();
    if (last != seat) {
      seats.set(seat.index(), last);
      last.moveTo(seat.index());
    }
    if (seat.connection().hearsChanges()) {
      seat.feed().revs().leave();
    }
    if (seats.isEmpty()) {
      rooms.remove(room);
      seat.feed().removeShard(this);
    }
  }

  /**
   * From so many members in a room on, a message is encoded once for all sockets that are free, and
   * not copied for each.
   */
  private static final int MANY_SEATS = 32;

  /** Puts frames into the queues of the rooms they are for. */
  void hand(List<RoomFrame> roomFrames) {
    long copies = 0;
    for (RoomFrame roomFrame : roomFrames) {
      List<Seat> seats = rooms.get(roomFrame.roomId());
      if (seats == null) {
        continue;
      }
      boolean isShared = seats.size() >= MANY_SEATS && roomFrame.own().isEmpty();
      ByteBuf shared = isShared ? WebSocketFrames.text(roomFrame.bytes()) : null;
      // Backwards, because who reads too slowly loses the seat on the way.
      for (int i = seats.size() - 1; i >= 0; i--) {
        Seat seat = seats.get(i);
        Connection connection = seat.connection();
        if (roomFrame.seq() > seat.after() && !connection.isUser(roomFrame.except())) {
          if (shared == null || !connection.write(shared)) {
            connection.send(bytes(roomFrame, connection));
          }
          copies++;
        }
      }
      if (shared != null) {
        shared.release();
      }
    }
    record(roomFrames, copies);
  }

  private static byte[] bytes(RoomFrame roomFrame, Connection connection) {
    ConnectionState.Identity identity = roomFrame.own().isEmpty() ? null : connection.identity();
    return identity == null
        ? roomFrame.bytes()
        : roomFrame.own().of(identity.userId(), roomFrame.bytes());
  }

  /** The same for changes of messages, for those who asked to hear of them. */
  void hand(ChangesFrame frame) {
    List<Seat> seats = rooms.getOrDefault(frame.roomId(), List.of());
    for (int i = seats.size() - 1; i >= 0; i--) {
      Connection connection = seats.get(i).connection();
      ConnectionState.Identity identity = connection.identity();
      if (connection.hearsChanges() && identity != null) {
        connection.send(frame.of(identity.userId()));
      }
    }
  }

  private void record(List<RoomFrame> roomFrames, long copies) {
    if (roomFrames.getFirst().seq() == RoomFrame.NOT_A_MESSAGE) {
      return;
    }
    metrics.delivered(copies);
    Instant now = clock.instant();
    for (RoomFrame roomFrame : roomFrames) {
      if (roomFrame.committedAt() != null) {
        metrics.commitToDelivery(Duration.between(roomFrame.committedAt(), now));
      }
    }
  }

  /**
   * The connection's write queue is written when what the loop has to do now is done, and at the
   * earliest {@link #PAUSES} times as long after the last writing as that took. A write to a socket
   * costs the same for one frame and for ten, so frames share one the more, the busier the loop is;
   * a loop that has little to write hardly waits.
   */
  void flushSoon(Connection connection) {
    unflushed.add(connection);
    if (!flushScheduled) {
      flushScheduled = true;
      long wait = nextFlushNanos - System.nanoTime();
      if (wait < SHORTEST_PAUSE_NANOS) {
        execute(this::flush);
      } else {
        executeAfter(Duration.ofNanos(wait), this::flush);
      }
    }
  }

  /** When write queues were last written, by {@link System#nanoTime}. */
  long flushedNanos() {
    return flushedNanos;
  }

  private void flush() {
    flushScheduled = false;
    long began = System.nanoTime();
    // The list may grow meanwhile: a connection that has room again answers what waited for it.
    for (int i = 0; i < unflushed.size(); i++) {
      unflushed.get(i).flush();
    }
    int sockets = unflushed.size();
    unflushed.clear();
    flushedNanos = System.nanoTime();
    nextFlushNanos = flushedNanos + pauseNanos(flushedNanos - began, sockets);
  }

  /** How long writes gather after some that took so long, during which they gathered too. */
  static long pauseNanos(long tookNanos, int sockets) {
    long writing = Math.min(tookNanos, sockets * MOST_FOR_A_SOCKET_NANOS);
    return Math.clamp(LONGEST_PAUSE_NANOS - writing, 0, PAUSES * writing);
  }

  /** Runs the timers of all connections once. */
  void tick() {
    long now = System.nanoTime();
    Instant time = clock.instant();
    long bytes = 0;
    for (int i = connections.size() - 1; i >= 0; i--) {
      Connection connection = connections.get(i);
      connection.tick(now, time);
      bytes += connection.outboxBytes();
    }
    outboxBytes = bytes;
  }
}
