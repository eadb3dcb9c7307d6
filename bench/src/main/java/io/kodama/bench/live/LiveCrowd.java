package io.kodama.bench.live;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import org.HdrHistogram.Histogram;

/**
 * The live event subscribers of one server, which also publish the events. Call from one thread.
 */
public final class LiveCrowd implements AutoCloseable {

  private static final int CONNECTING = 256;
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** Number of consecutive events that a client publishes when there are many rooms. */
  private static final int IN_A_ROW = 10;

  private static final long LOOK_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

  /** The result of a throughput run: the delivery rate and the number of lost deliveries. */
  public record Flood(double deliveriesPerSecond, long lost) {}

  private final EventLoopGroup loops;
  private final Map<EventLoop, Count> counts = new HashMap<>();
  private final List<LiveClient> clients = new ArrayList<>();
  private final int rooms;
  private final int watchers;

  /**
   * Connects all clients and waits until they are subscribed.
   *
   * @param threads the number of event loops
   * @param words returns the protocol for a client number
   * @param watchers the number of watchers per room
   */
  LiveCrowd(
      int threads,
      URI server,
      boolean speaksText,
      int clientCount,
      IntFunction<Words> words,
      int rooms,
      int watchers) {
    this.rooms = rooms;
    this.watchers = watchers;
    loops = new MultiThreadIoEventLoopGroup(threads, EpollIoHandler.newFactory());
    Semaphore slots = new Semaphore(CONNECTING);
    for (int i = 0; i < clientCount; i++) {
      slots.acquireUninterruptibly();
      EventLoop loop = loops.next();
      Count count = counts.computeIfAbsent(loop, one -> new Count());
      LiveClient client = new LiveClient(server, words.apply(i), speaksText, count);
      clients.add(client);
      client.ready().whenComplete((done, failure) -> slots.release());
      new Bootstrap()
          .group(loop)
          .channel(EpollSocketChannel.class)
          .option(ChannelOption.TCP_NODELAY, true)
          .handler(client)
          .connect(server.getHost(), server.getPort())
          .addListener(
              connected -> {
                if (!connected.isSuccess()) {
                  client.ready().completeExceptionally(connected.cause());
                }
              });
    }
    try {
      clients.forEach(client -> client.ready().join());
    } catch (CompletionException e) {
      close();
      throw new IllegalStateException("not all could connect to " + server, e.getCause());
    }
  }

  private long heard() {
    return counts.values().stream().mapToLong(Count::events).sum();
  }

  /**
   * Waits for the given total. Times out only while no events arrive, so slow delivery is not
   * counted as loss.
   */
  private void await(long events) {
    long until = 0;
    long before = -1;
    for (long heard = heard(); heard < events; heard = heard()) {
      if (heard != before) {
        before = heard;
        until = System.nanoTime() + PATIENCE.toNanos();
      } else if (System.nanoTime() - until > 0) {
        return;
      }
      LockSupport.parkNanos(LOOK_NANOS);
    }
  }

  /**
   * Publishes single events to the first room and returns the latencies to the last watcher, in
   * microseconds.
   */
  public Histogram singles(int count) {
    Histogram last = new Histogram(3);
    for (int i = 0; i < count; i++) {
      long before = heard();
      long start = System.nanoTime();
      clients.getFirst().publish(0, 1);
      await(before + watchers); // a lost event counts as the full wait time
      last.recordValue((System.nanoTime() - start) / 1000);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
      if (last.getMaxValue() > PATIENCE.toNanos() / 1000) {
        break;
      }
    }
    return last;
  }

  /**
   * Publishes to all rooms in turn, each from its own client, as fast as events are delivered. The
   * measured time ends with the last delivery.
   *
   * @param window the maximum number of events in flight
   * @param perSecond the maximum event rate
   */
  public Flood flood(int window, double perSecond, double seconds) {
    long before = heard();
    long start = System.nanoTime();
    long end = start + (long) (seconds * 1e9);
    long sent = 0;
    long now = start;
    while (now - end < 0) {
      long arrived = (heard() - before) / watchers;
      long due = (long) ((now - start) / 1e9 * Math.min(perSecond, 1e9));
      int next = (int) Math.min(Math.min(window - (sent - arrived), due - sent), 1_000);
      if (next > 0 && rooms == 1) {
        clients.getFirst().publish(0, next);
        sent += next;
      } else if (next >= IN_A_ROW) {
        for (int i = 0; i < next / IN_A_ROW; i++) {
          int room = (int) (sent / IN_A_ROW % rooms);
          clients.get(room).publish(room, IN_A_ROW);
          sent += IN_A_ROW;
        }
      } else {
        LockSupport.parkNanos(LOOK_NANOS);
      }
      now = System.nanoTime();
    }
    await(before + sent * watchers);
    double rate = (heard() - before) / ((System.nanoTime() - start) / 1e9);
    return new Flood(rate, before + sent * watchers - heard());
  }

  @Override
  public void close() {
    clients.forEach(LiveClient::close);
    loops.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(3000);
  }
}
