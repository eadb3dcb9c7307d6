package io.kodama.bench.scenario;

import io.kodama.bench.load.LatencyRecorder;
import io.kodama.bench.load.LoadPacer;
import io.kodama.bench.load.Population;
import io.kodama.bench.load.SimulatedRoom;
import io.kodama.bench.load.SimulatedUser;
import io.kodama.bench.report.Chart;
import io.kodama.bench.report.Chart.Point;
import io.kodama.bench.report.Chart.Series;
import io.kodama.bench.report.ResultMetric;
import io.kodama.client.frame.ClientFrame;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Runs a realistic mixed workload for a given time and checks that the server's memory stays flat.
 * Room sizes follow a power law, and users type, read history, watch presence and lose their
 * connections.
 */
public final class SoakScenario implements Scenario {

  private static final int DEFAULT_USERS = 500;
  private static final int DEFAULT_SECONDS = 60;
  private static final double DEFAULT_RATE = 50;
  private static final long SEED = 42;
  private static final Duration TICK = Duration.ofMillis(100);

  /**
   * Shorter runs report memory growth but do not fail on it, because a new JVM is still growing its
   * heap.
   */
  private static final int MIN_SECONDS_FOR_GROWTH_CHECK = 600;

  private static final double MAX_MEMORY_GROWTH = 1.15;

  @Override
  public ScenarioResult run(ScenarioContext run) {
    int users = run.options().users().orElse(DEFAULT_USERS);
    int seconds = run.options().seconds().orElse(DEFAULT_SECONDS);
    double rate = run.options().rates().isEmpty() ? DEFAULT_RATE : run.options().rates().getFirst();
    SplittableRandom random = new SplittableRandom(SEED);
    run.populate(users, rooms(users, random));
    run.connectAll();
    subscribeToPresence(run);
    LatencyRecorder latencies = run.ledger().newLatencyRecorder();
    CompletableFuture<Void> sending = LoadPacer.run(run.members(), rate, seconds, SEED);
    List<Point> memory = simulateActivity(run, sending, random);
    boolean drained = run.awaitDrained();
    double growth = growth(memory);
    List<String> problems = new ArrayList<>();
    if (!drained) {
      problems.add("not all messages were delivered");
    }
    if (seconds >= MIN_SECONDS_FOR_GROWTH_CHECK && growth > MAX_MEMORY_GROWTH) {
      problems.add("memory grew by a factor of %.2f".formatted(growth));
    }
    return new ScenarioResult(
        List.of(
            ResultMetric.maximized("messages", "messages", run.ledger().sent(), ""),
            ResultMetric.maximized(
                "copies", "copies", (double) run.ledger().completedDeliveries(), ""),
            ResultMetric.minimized(
                "delivered_p50",
                "p50",
                latencies.deliveries().getValueAtPercentile(50) / 1000.0,
                "ms"),
            ResultMetric.minimized(
                "delivered_p99",
                "p99",
                latencies.deliveries().getValueAtPercentile(99) / 1000.0,
                "ms"),
            ResultMetric.minimized(
                "memory_growth", "memory, last quarter relative to the second", growth, "×")),
        List.of(),
        List.of(
            new Chart(
                "Resident memory of the server",
                "seconds",
                "MiB",
                false,
                List.of(new Series("RSS", memory)))),
        run.reconcile(),
        problems);
  }

  /**
   * Returns a direct room for each pair, plus groups from size 4, with half as many at each
   * doubling.
   */
  private static List<int[]> rooms(int users, SplittableRandom random) {
    List<int[]> rooms = new ArrayList<>(Population.Plan.pairs(users));
    for (int size = 4; size <= users; size *= 2) {
      for (int i = 0; i < Math.max(1, users / size / 2); i++) {
        int[] order = IntStream.range(0, users).toArray();
        for (int at = 0; at < size; at++) {
          int other = random.nextInt(at, users);
          int moved = order[at];
          order[at] = order[other];
          order[other] = moved;
        }
        rooms.add(java.util.Arrays.copyOf(order, size));
      }
    }
    return rooms;
  }

  private static void subscribeToPresence(ScenarioContext run) {
    List<String> userIds = run.members().stream().map(SimulatedUser::userId).toList();
    int count = Math.min(20, userIds.size());
    run.members()
        .forEach(m -> m.sendFrame(new ClientFrame.WatchPresence(userIds.subList(0, count))));
  }

  private static List<Point> simulateActivity(
      ScenarioContext run, CompletableFuture<Void> sending, SplittableRandom random) {
    List<Point> memory = new ArrayList<>();
    long start = System.nanoTime();
    for (int tick = 0; tick == 0 || !sending.isDone(); tick++) {
      SimulatedUser member = run.members().get(random.nextInt(run.members().size()));
      if (!member.rooms().isEmpty()) {
        SimulatedRoom room = member.rooms().get(random.nextInt(member.rooms().size()));
        member.sendFrame(new ClientFrame.Typing(room.id(), true));
        member.markRead();
        if (tick % 10 == 0) {
          run.target().api().as(member.token()).messages(room.id(), null, null, 50);
        }
      }
      if (tick % 5 == 0) {
        run.members().get(random.nextInt(run.members().size())).dropConnection();
      }
      double seconds = (System.nanoTime() - start) / 1e9;
      if (tick % 10 == 0) {
        memory.add(new Point(seconds, run.target().residentBytes() / 1048576.0));
        run.reportProgress(
            "%.0f s, %,d messages, %,d deliveries in flight"
                .formatted(
                    seconds,
                    run.ledger().sent(),
                    run.ledger().expectedDeliveries() - run.ledger().completedDeliveries()));
      }
      ScenarioContext.pause(TICK);
    }
    return memory;
  }

  private static double growth(List<Point> memory) {
    int quarter = memory.size() / 4;
    if (quarter == 0) {
      return Double.NaN;
    }
    double early = mean(memory.subList(quarter, 2 * quarter));
    return early == 0 ? Double.NaN : mean(memory.subList(3 * quarter, memory.size())) / early;
  }

  private static double mean(List<Point> points) {
    return points.stream().mapToDouble(Point::y).average().orElse(0);
  }
}
