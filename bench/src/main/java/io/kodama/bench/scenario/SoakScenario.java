package io.kodama.bench.scenario;

import io.kodama.bench.load.Member;
import io.kodama.bench.load.Pacer;
import io.kodama.bench.load.Population;
import io.kodama.bench.load.Room;
import io.kodama.bench.load.Tally;
import io.kodama.bench.report.Chart;
import io.kodama.bench.report.Chart.Point;
import io.kodama.bench.report.Chart.Series;
import io.kodama.bench.report.Figure;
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

  private static final int USERS = 500;
  private static final int SECONDS = 60;
  private static final double RATE = 50;
  private static final long SEED = 42;
  private static final Duration TICK = Duration.ofMillis(100);

  /**
   * Shorter runs report memory growth but do not fail on it, because a new JVM is still growing its
   * heap.
   */
  private static final int JUDGED_SECONDS = 600;

  private static final double MOST_GROWTH = 1.15;

  @Override
  public Outcome run(Run run) {
    int users = run.options().users().orElse(USERS);
    int seconds = run.options().seconds().orElse(SECONDS);
    double rate = run.options().rates().isEmpty() ? RATE : run.options().rates().getFirst();
    SplittableRandom random = new SplittableRandom(SEED);
    run.populate(users, rooms(users, random));
    run.connectAll();
    watchEachOther(run);
    Tally tally = run.ledger().newTally();
    CompletableFuture<Void> sending = Pacer.run(run.members(), rate, seconds, SEED);
    List<Point> memory = live(run, sending, random);
    boolean settled = run.settle();
    double growth = growth(memory);
    List<String> problems = new ArrayList<>();
    if (!settled) {
      problems.add("not everything was delivered");
    }
    if (seconds >= JUDGED_SECONDS && growth > MOST_GROWTH) {
      problems.add("memory grew by a factor of %.2f".formatted(growth));
    }
    return new Outcome(
        List.of(
            Figure.more("messages", "messages", run.ledger().sent(), ""),
            Figure.more("copies", "copies", (double) run.ledger().copiesDelivered(), ""),
            Figure.less(
                "delivered_p50", "p50", tally.deliveries().getValueAtPercentile(50) / 1000.0, "ms"),
            Figure.less(
                "delivered_p99", "p99", tally.deliveries().getValueAtPercentile(99) / 1000.0, "ms"),
            Figure.less("memory_growth", "memory, last quarter to second", growth, "×")),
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

  private static void watchEachOther(Run run) {
    List<String> everybody = run.members().stream().map(Member::userId).toList();
    int most = Math.min(20, everybody.size());
    run.members().forEach(m -> m.say(new ClientFrame.WatchPresence(everybody.subList(0, most))));
  }

  private static List<Point> live(
      Run run, CompletableFuture<Void> sending, SplittableRandom random) {
    List<Point> memory = new ArrayList<>();
    long start = System.nanoTime();
    for (int tick = 0; tick == 0 || !sending.isDone(); tick++) {
      Member member = run.members().get(random.nextInt(run.members().size()));
      if (!member.rooms().isEmpty()) {
        Room room = member.rooms().get(random.nextInt(member.rooms().size()));
        member.say(new ClientFrame.Typing(room.id(), true));
        member.markRead();
        if (tick % 10 == 0) {
          run.target().api().as(member.token()).messages(room.id(), null, null, 50);
        }
      }
      if (tick % 5 == 0) {
        run.members().get(random.nextInt(run.members().size())).drop();
      }
      double seconds = (System.nanoTime() - start) / 1e9;
      if (tick % 10 == 0) {
        memory.add(new Point(seconds, run.target().residentBytes() / 1048576.0));
        run.say(
            "%.0f s, %,d messages, %,d copies on their way"
                .formatted(
                    seconds,
                    run.ledger().sent(),
                    run.ledger().copiesDue() - run.ledger().copiesDelivered()));
      }
      Run.pause(TICK);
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
