package io.kodama.bench.scenario;

import io.kodama.bench.live.Crowds;
import io.kodama.bench.live.Crowds.Shape;
import io.kodama.bench.live.LiveCrowd;
import io.kodama.bench.live.LiveCrowd.Flood;
import io.kodama.bench.live.Peer;
import io.kodama.bench.load.Member;
import io.kodama.bench.load.Population;
import io.kodama.bench.load.Room;
import io.kodama.bench.report.Figure;
import io.kodama.bench.report.Numbers;
import io.kodama.bench.report.Table;
import io.kodama.bench.target.Workplace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * Measures live events in one room that all clients watch, then in one room per client with ten
 * watchers each.
 *
 * <p>Repeats both with the same clients and payload against the installed reference servers and the
 * baseline server. Finally measures message latency with and without concurrent events.
 */
public final class EventsScenario implements Scenario {

  private static final int USERS = 10_000;
  private static final int SECONDS = 8;
  private static final int SINGLES = 100;
  private static final int SMALL = 10;

  /** Maximum events in flight during a throughput run, for one room and for many rooms. */
  private static final int ONE_WINDOW = 40;

  private static final int MANY_WINDOW = 10_000;
  private static final int RATE = 1_200;
  private static final int BESIDE_WATCHERS = 1_000;
  private static final double BESIDE_EVENTS = 100;

  private static final List<String> COLUMNS =
      List.of(
          "",
          "one room: to the last, p50 ms",
          "p99 ms",
          "one room: deliveries/s",
          "small rooms: deliveries/s",
          "lost");

  /**
   * Uses all cores: reading a delivery costs as much as writing it, so fewer loops would make the
   * generator the bottleneck.
   */
  @Override
  public int threads(int cores) {
    return cores;
  }

  @Override
  public Outcome run(Run run) {
    int users = run.options().users().orElse(USERS);
    int seconds = run.options().seconds().orElse(SECONDS);
    Shape one = Shape.one(users);
    Shape many = Shape.many(users, SMALL);
    List<List<String>> rows = new ArrayList<>();
    List<Figure> figures = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    Found large = measure(run, one, seconds, () -> kodama(run, one));
    Found small = measure(run, many, seconds, () -> kodama(run, many));
    figures.add(Figure.less("last_p50", "to the last watcher, p50", large.p50(), "ms"));
    figures.add(Figure.less("last_p99", "to the last watcher, p99", large.p99(), "ms"));
    figures.add(Figure.more("one_room", "one room", large.flood().deliveriesPerSecond(), "/s"));
    figures.add(
        Figure.more("many_rooms", "small rooms", small.flood().deliveriesPerSecond(), "/s"));
    rows.add(new Measured(large, small).row("Kodama"));
    try (Workplace place = Workplace.open()) {
      for (Peer peer : Peer.values()) {
        if (peer.isThere()) {
          run.say(peer.title());
          Measured found =
              new Measured(
                  measure(run, one, seconds, peer, place),
                  measure(run, many, seconds, peer, place));
          rows.add(found.row(peer.title()));
          figures.add(
              Figure.more(
                  peer.name().toLowerCase(Locale.ROOT),
                  peer.title() + ", one room",
                  found.one().flood().deliveriesPerSecond(),
                  "/s"));
        } else {
          run.say(peer.title() + " is not installed");
        }
      }
    } catch (IOException e) {
      throw new ScenarioFailure("another server could not be started: " + e.getMessage());
    }
    int watchers = Math.min(users, BESIDE_WATCHERS);
    double growth = beside(run, Shape.one(watchers), seconds, problems);
    figures.add(Figure.less("beside", "p95 of messages longer by", growth, "ms"));
    return new Outcome(
        figures,
        List.of(new Table(users + " clients, events of 100 bytes", COLUMNS, rows)),
        List.of(),
        run.reconcile(),
        problems,
        List.of(
            "A flood publishes as fast as events arrive. Beside messages go %,.0f events/s to %,d clients."
                .formatted(BESIDE_EVENTS, watchers)));
  }

  private record Found(double p50, double p99, Flood flood) {}

  private record Measured(Found one, Found many) {

    List<String> row(String name) {
      return List.of(
          name,
          Numbers.text(one.p50()),
          Numbers.text(one.p99()),
          Numbers.text(one.flood().deliveriesPerSecond()),
          Numbers.text(many.flood().deliveriesPerSecond()),
          Numbers.text(one.flood().lost() + many.flood().lost()));
    }
  }

  private interface Making {
    LiveCrowd make();
  }

  private static Found measure(Run run, Shape shape, int seconds, Peer peer, Workplace place)
      throws IOException {
    try (Peer.Running running = place.add(peer.start(place.folder(), shape))) {
      return measure(
          run,
          shape,
          seconds,
          () -> Crowds.of(peer, run.options().threads(), running.server(), shape));
    }
  }

  private static Found measure(Run run, Shape shape, int seconds, Making making) {
    try (LiveCrowd crowd = making.make()) {
      int window = shape.rooms() == 1 ? ONE_WINDOW : Math.min(MANY_WINDOW, SMALL * shape.rooms());
      crowd.flood(window, Double.POSITIVE_INFINITY, run.warmUpSeconds(seconds) / 2.0);
      Flood flood = crowd.flood(window, Double.POSITIVE_INFINITY, seconds);
      Histogram last = shape.rooms() == 1 ? crowd.singles(SINGLES) : new Histogram(3);
      run.say(
          "%,.0f deliveries/s, one event to the last after %.1f ms at p99"
              .formatted(flood.deliveriesPerSecond(), last.getValueAtPercentile(99) / 1000.0));
      return new Found(
          last.getValueAtPercentile(50) / 1000.0, last.getValueAtPercentile(99) / 1000.0, flood);
    }
  }

  private static LiveCrowd kodama(Run run, Shape shape) {
    run.populate(
        shape.clients(),
        shape.rooms() == 1 ? Population.Plan.everybody(shape.clients()) : members(shape));
    return Crowds.kodama(
        run.options().threads(),
        run.target().gateways().getFirst(),
        shape,
        run.members().stream().map(Member::token).toList(),
        run.rooms().stream().map(Room::id).toList());
  }

  /** Returns the members of each room, which are its watchers. */
  private static List<int[]> members(Shape shape) {
    return IntStream.range(0, shape.rooms())
        .mapToObj(
            room ->
                IntStream.range(0, shape.watchers())
                    .map(i -> Math.floorMod(room - i, shape.clients()))
                    .toArray())
        .toList();
  }

  /** Returns the increase in p95 message latency under live event load, in milliseconds. */
  private static double beside(Run run, Shape shape, int seconds, List<String> problems) {
    try (LiveCrowd crowd = kodama(run, shape);
        ExecutorService other = Executors.newVirtualThreadPerTaskExecutor()) {
      run.populate(200, Population.Plan.pairs(200));
      run.connectAll();
      IntFunction<CompletableFuture<Flood>> events =
          time ->
              CompletableFuture.supplyAsync(
                  () -> crowd.flood(MANY_WINDOW, BESIDE_EVENTS, time), other);
      // Warm up both loads together: the JIT would recompile code that was optimized for only one.
      CompletableFuture<Flood> warming = events.apply(run.warmUpSeconds(seconds));
      run.warmUp(RATE, seconds);
      warming.join();
      Step without = run.step(RATE, seconds);
      CompletableFuture<Flood> flooding = events.apply(seconds);
      Step with = run.step(RATE, seconds);
      flooding.join();
      if (!without.settled() || !with.settled()) {
        problems.add("not all messages were delivered");
      }
      return with.delivered(95) - without.delivered(95);
    }
  }
}
