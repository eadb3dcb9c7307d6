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
public final class LiveClientGroup implements AutoCloseable {

  private static final int MAX_CONCURRENT_CONNECTS = 256;
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

  /** Number of consecutive events that a client publishes when there are many rooms. */
  private static final int PUBLISH_BATCH_SIZE = 10;

  private static final long POLL_INTERVAL_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

  /** The result of a throughput run: the delivery rate and the number of lost deliveries. */
  public record Throughput(double deliveriesPerSecond, long lost) {}

  private final EventLoopGroup loops;
  private final Map<EventLoop, EventCounter> counts = new HashMap<>();
  private final List<LiveClient> clients = new ArrayList<>();
  private final int rooms;
  private final int watchers;

  /**
   * Connects all clients and waits until they are subscribed.
   *
   * @param threads the number of event loops
   * @param servers the addresses that clients connect to, round-robin
   * @param protocols returns the protocol for a client number
   * @param watchers the number of watchers per room
   */
  LiveClientGroup(
      int threads,
      List<URI> servers,
      boolean usesTextFrames,
      int clientCount,
      IntFunction<PubSubProtocol> protocols,
      int rooms,
      int watchers) {
    this.rooms = rooms;
    this.watchers = watchers;
    loops = new MultiThreadIoEventLoopGroup(threads, EpollIoHandler.newFactory());
    Semaphore slots = new Semaphore(MAX_CONCURRENT_CONNECTS);
    for (int i = 0; i < clientCount; i++) {
      slots.acquireUninterruptibly();
      URI server = servers.get(i % servers.size());
      EventLoop loop = loops.next();
      EventCounter count = counts.computeIfAbsent(loop, one -> new EventCounter());
      LiveClient client = new LiveClient(server, protocols.apply(i), usesTextFrames, count);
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
      throw new IllegalStateException("Some clients failed to connect to " + servers, e.getCause());
    }
  }

  /** Sends a frame of ASCII text from one client. */
  void send(int client, String text) {
    clients.get(client).send(text);
  }

  long receivedCount() {
    return counts.values().stream().mapToLong(EventCounter::events).sum();
  }

  /**
   * Waits for the given total. Times out only while no events arrive, so slow delivery is not
   * counted as loss.
   */
  private void await(long events) {
    long deadline = 0;
    long before = -1;
    for (long received = receivedCount(); received < events; received = receivedCount()) {
      if (received != before) {
        before = received;
        deadline = System.nanoTime() + IDLE_TIMEOUT.toNanos();
      } else if (System.nanoTime() - deadline > 0) {
        return;
      }
      LockSupport.parkNanos(POLL_INTERVAL_NANOS);
    }
  }

  /**
   * Publishes single events to the first room and returns the latencies to the last watcher, in
   * microseconds.
   */
  public Histogram measureLatency(int count) {
    Histogram last = new Histogram(3);
    for (int i = 0; i < count; i++) {
      long before = receivedCount();
      long start = System.nanoTime();
      clients.getFirst().publish(0, 1);
      await(before + watchers); // a lost event counts as the full wait time
      last.recordValue((System.nanoTime() - start) / 1000);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
      if (last.getMaxValue() > IDLE_TIMEOUT.toNanos() / 1000) {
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
  public Throughput measureThroughput(int window, double perSecond, double seconds) {
    long before = receivedCount();
    long start = System.nanoTime();
    long end = start + (long) (seconds * 1e9);
    long sent = 0;
    long now = start;
    while (now - end < 0) {
      long arrived = (receivedCount() - before) / watchers;
      long due = (long) ((now - start) / 1e9 * Math.min(perSecond, 1e9));
      int next = (int) Math.min(Math.min(window - (sent - arrived), due - sent), 1_000);
      if (next > 0 && rooms == 1) {
        clients.getFirst().publish(0, next);
        sent += next;
      } else if (next >= PUBLISH_BATCH_SIZE) {
        for (int i = 0; i < next / PUBLISH_BATCH_SIZE; i++) {
          int room = (int) (sent / PUBLISH_BATCH_SIZE % rooms);
          clients.get(room).publish(room, PUBLISH_BATCH_SIZE);
          sent += PUBLISH_BATCH_SIZE;
        }
      } else {
        LockSupport.parkNanos(POLL_INTERVAL_NANOS);
      }
      now = System.nanoTime();
    }
    await(before + sent * watchers);
    double rate = (receivedCount() - before) / ((System.nanoTime() - start) / 1e9);
    return new Throughput(rate, before + sent * watchers - receivedCount());
  }

  @Override
  public void close() {
    clients.forEach(LiveClient::close);
    loops.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(3000);
  }
}
