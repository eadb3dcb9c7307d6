package io.kodama.bench.live;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Publishes retained values on a fixed schedule, and counts them at their watchers. Consecutive
 * clients share a room and connect to different gateways. Call from one thread.
 */
public final class RetainedValueLoad implements AutoCloseable {

  /** Time without a delivery after which the missing values count as lost. */
  private static final Duration STALL_TIMEOUT = Duration.ofSeconds(20);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  /** Publishes values over HTTP. */
  public interface Backend {
    /** Blocks until the server has accepted the value. */
    void publish(String room, String name, String data);
  }

  /**
   * The result of one step.
   *
   * @param offered the deliveries that the events cause if none is conflated
   * @param seconds the time until the last delivery, and at least the scheduled duration
   * @param latencies one sample per delivery, from the value's scheduled time, in microseconds
   * @param staleWatchers the number of watchers that did not end with the latest values
   */
  public record Step(
      long events, long offered, double seconds, Histogram latencies, long staleWatchers) {}

  private interface Publisher {
    void publish(int room, int publisher, String data);
  }

  private final List<String> rooms;
  private final int roomSize;
  private final int publishers;
  private final Recorder latencies = new Recorder(3);
  private final List<ValueWatcher> watchers;
  private final LiveClientGroup clients;

  /** The version of the last published value, by room and publisher. */
  private final long[][] latest;

  /**
   * Connects one client per token, and waits until each watches its room.
   *
   * @param publishers the number of publishers per room
   */
  public RetainedValueLoad(
      int threads, List<URI> gateways, List<String> tokens, List<String> rooms, int publishers) {
    this.rooms = rooms;
    this.roomSize = tokens.size() / rooms.size();
    this.publishers = publishers;
    this.latest = new long[rooms.size()][publishers];
    this.watchers =
        IntStream.range(0, tokens.size())
            .mapToObj(i -> new ValueWatcher(rooms.get(i / roomSize), publishers, latencies))
            .toList();
    this.clients =
        new LiveClientGroup(
            threads,
            gateways,
            true,
            tokens.size(),
            i ->
                new KodamaProtocol(
                    tokens.get(i), List.of(rooms.get(i / roomSize)), rooms, watchers.get(i)),
            rooms.size(),
            roomSize);
  }

  /** Runs a step in which clients publish with {@code keep: here}, each at this rate. */
  public Step publishFromClients(double perSecond, double seconds) {
    return run(
        perSecond,
        seconds,
        (room, publisher, data) ->
            clients.send(
                room * roomSize + publisher,
                ValueWatcher.frameStart(rooms.get(room)) + data + ",\"keep\":\"here\"}"));
  }

  /** Runs a step in which a backend publishes each value at this rate. */
  public Step publishFromBackend(Backend backend, double perSecond, double seconds) {
    return run(
        perSecond,
        seconds,
        (room, _, data) -> backend.publish(rooms.get(room), ValueWatcher.NAME, data));
  }

  /** Spreads the events of each room evenly over time, which leaves the server least to batch. */
  private Step run(double perSecond, double seconds, Publisher target) {
    double rate = perSecond * rooms.size() * publishers;
    long events = Math.max(1, Math.round(rate * seconds));
    latencies.reset();
    long start = System.nanoTime();
    for (long i = 0; i < events; i++) {
      long due = start + (long) ((i + 1) * 1e9 / rate);
      while (System.nanoTime() - due < 0) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
      int room = (int) (i % rooms.size());
      int publisher = (int) (i / rooms.size() % publishers);
      latest[room][publisher] = ValueWatcher.version(due);
      target.publish(room, publisher, ValueWatcher.data(publisher, latest[room][publisher]));
    }
    long stale = awaitLatestValues();
    double elapsed = (System.nanoTime() - start) / 1e9;
    return new Step(events, events * roomSize, elapsed, latencies.getIntervalHistogram(), stale);
  }

  /** Returns the number of watchers that still lack a latest value when deliveries stop. */
  private long awaitLatestValues() {
    long received = -1;
    long deadline = 0;
    while (true) {
      long stale =
          IntStream.range(0, watchers.size())
              .filter(i -> !watchers.get(i).holds(latest[i / roomSize]))
              .count();
      if (received != clients.receivedCount()) {
        received = clients.receivedCount();
        deadline = System.nanoTime() + STALL_TIMEOUT.toNanos();
      }
      if (stale == 0 || System.nanoTime() - deadline > 0) {
        return stale;
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  @Override
  public void close() {
    clients.close();
  }
}
