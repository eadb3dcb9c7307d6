package io.kodama.bench.live;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * The live event subscribers of one server, which also publish the events. Call from one thread.
 */
public final class LiveClientGroup implements AutoCloseable {

  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

  /** Number of consecutive events that a client publishes when there are many rooms. */
  private static final int PUBLISH_BATCH_SIZE = 10;

  private static final long POLL_INTERVAL_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

  /** The result of a throughput run: the delivery rate and the number of lost deliveries. */
  public record Throughput(double deliveriesPerSecond, long lost) {}

  private final List<PubSubProtocol> protocols;
  private final ClientConnections clients;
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
  public LiveClientGroup(
      int threads,
      List<URI> servers,
      boolean usesTextFrames,
      int clientCount,
      IntFunction<PubSubProtocol> protocols,
      int rooms,
      int watchers) {
    this.rooms = rooms;
    this.watchers = watchers;
    this.protocols = IntStream.range(0, clientCount).mapToObj(protocols).toList();
    this.clients = new ClientConnections(threads, servers, usesTextFrames, this.protocols);
  }

  public ClientConnections connections() {
    return clients;
  }

  private void publish(int room, int events) {
    clients.get(room).sendRepeated(out -> protocols.get(room).encodePublish(room, out), events);
  }

  /** Sends a frame of ASCII text from one client. */
  void send(int client, String text) {
    LiveClient sender = clients.get(client);
    sender.loop().execute(() -> sender.sendText(text));
  }

  public long receivedCount() {
    return clients.receivedCount();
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
      publish(0, 1);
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
        publish(0, next);
        sent += next;
      } else if (next >= PUBLISH_BATCH_SIZE) {
        for (int i = 0; i < next / PUBLISH_BATCH_SIZE; i++) {
          int room = (int) (sent / PUBLISH_BATCH_SIZE % rooms);
          publish(room, PUBLISH_BATCH_SIZE);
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
    clients.close();
  }
}
