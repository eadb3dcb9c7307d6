package io.kodama.bench.scenario;

import io.kodama.bench.live.LiveClientGroup;
import io.kodama.bench.live.LiveClientGroup.Throughput;
import io.kodama.bench.live.LiveClientGroups;
import io.kodama.bench.live.LiveClientGroups.Topology;
import io.kodama.bench.live.ReferenceServer;
import io.kodama.bench.load.Population;
import io.kodama.bench.load.SimulatedRoom;
import io.kodama.bench.load.SimulatedUser;
import io.kodama.bench.report.NumberFormats;
import io.kodama.bench.report.ReportTable;
import io.kodama.bench.report.ResultMetric;
import io.kodama.bench.target.CpuSnapshot;
import io.kodama.bench.target.TempWorkspace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/**
 * Measures live events in one room that all clients watch, then in one room per client with ten
 * watchers each.
 *
 * <p>Repeats both with the same clients and payload against the installed reference servers and the
 * baseline server. Finally measures message latency with and without concurrent events.
 */
public final class EventsScenario implements Scenario {

  private static final int DEFAULT_USERS = 10_000;
  private static final int DEFAULT_SECONDS = 8;
  private static final int LATENCY_SAMPLES = 100;
  private static final int SMALL_ROOM_SIZE = 10;

  private static final int MESSAGE_RATE = 1_200;
  private static final int BACKGROUND_WATCHERS = 1_000;
  private static final double BACKGROUND_EVENT_RATE = 100;

  private static final List<String> COLUMNS =
      List.of(
          "",
          "one room: last delivery, p50 ms",
          "p99 ms",
          "one room: deliveries/s",
          "small rooms: deliveries/s",
          "lost");

  /**
   * Uses all cores: reading a delivery costs as much as writing it, so fewer loops would make the
   * generator the bottleneck.
   */
  @Override
  public int defaultThreads(int cores) {
    return cores;
  }

  @Override
  public ScenarioResult run(ScenarioContext run) {
    int users = run.options().users().orElse(DEFAULT_USERS);
    int seconds = run.options().seconds().orElse(DEFAULT_SECONDS);
    Topology one = Topology.singleRoom(users);
    Topology many = Topology.manyRooms(users, SMALL_ROOM_SIZE);
    List<List<String>> rows = new ArrayList<>();
    List<ResultMetric> metrics = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    Measurement large =
        measure(run, one, seconds, run.target()::cpu, () -> connectToKodama(run, one));
    Measurement small =
        measure(run, many, seconds, run.target()::cpu, () -> connectToKodama(run, many));
    metrics.add(ResultMetric.minimized("last_p50", "last delivery, p50", large.p50(), "ms"));
    metrics.add(ResultMetric.minimized("last_p99", "last delivery, p99", large.p99(), "ms"));
    metrics.add(
        ResultMetric.maximized(
            "one_room", "one room", large.throughput().deliveriesPerSecond(), "/s"));
    metrics.add(
        ResultMetric.maximized(
            "many_rooms", "small rooms", small.throughput().deliveriesPerSecond(), "/s"));
    rows.add(new ServerMeasurements(large, small).row("Kodama"));
    try (TempWorkspace workspace = TempWorkspace.open()) {
      for (ReferenceServer peer : ReferenceServer.values()) {
        if (peer.isInstalled()) {
          run.reportProgress(peer.title());
          ServerMeasurements measurements =
              new ServerMeasurements(
                  measure(run, one, seconds, peer, workspace),
                  measure(run, many, seconds, peer, workspace));
          rows.add(measurements.row(peer.title()));
          metrics.add(
              ResultMetric.maximized(
                  peer.name().toLowerCase(Locale.ROOT),
                  peer.title() + ", one room",
                  measurements.one().throughput().deliveriesPerSecond(),
                  "/s"));
          if (peer == ReferenceServer.NATS) {
            metrics.add(small.ratioTo(measurements.many()));
          }
        } else {
          run.reportProgress(peer.title() + " is not installed");
        }
      }
    } catch (IOException e) {
      throw new ScenarioException("Failed to start a comparison server: " + e.getMessage());
    }
    int watchers = Math.min(users, BACKGROUND_WATCHERS);
    double growth = measureInterference(run, Topology.singleRoom(watchers), seconds, problems);
    metrics.add(ResultMetric.minimized("beside", "message p95 increase", growth, "ms"));
    return new ScenarioResult(
        metrics,
        List.of(new ReportTable(users + " clients, events of 100 bytes", COLUMNS, rows)),
        List.of(),
        run.reconcile(),
        problems,
        List.of(
            "The throughput test publishes as fast as events are delivered. The message latency test runs with %,.0f events/s to %,d clients."
                .formatted(BACKGROUND_EVENT_RATE, watchers)));
  }

  /** Returns a scenario that measures only the small rooms, and compares only with NATS. */
  public Scenario smallRoomsOnly() {
    return new Scenario() {
      @Override
      public int defaultThreads(int cores) {
        return EventsScenario.this.defaultThreads(cores);
      }

      @Override
      public ScenarioResult run(ScenarioContext run) {
        return runSmallRooms(run);
      }
    };
  }

  private static ScenarioResult runSmallRooms(ScenarioContext run) {
    int seconds = run.options().seconds().orElse(DEFAULT_SECONDS);
    Topology many =
        Topology.manyRooms(run.options().users().orElse(DEFAULT_USERS), SMALL_ROOM_SIZE);
    if (!ReferenceServer.NATS.isInstalled()) {
      throw new ScenarioException("This scenario needs nats-server. Install it first.");
    }
    Measurement kodama =
        measure(run, many, seconds, run.target()::cpu, () -> connectToKodama(run, many));
    Measurement nats;
    try (TempWorkspace workspace = TempWorkspace.open()) {
      nats = measure(run, many, seconds, ReferenceServer.NATS, workspace);
    } catch (IOException e) {
      throw new ScenarioException("Failed to start NATS: " + e.getMessage());
    }
    List<ResultMetric> metrics = new ArrayList<>();
    metrics.add(kodama.ratioTo(nats));
    metrics.addAll(kodama.costs("kodama", "Kodama"));
    metrics.addAll(nats.costs("nats", "NATS"));
    long lost = kodama.throughput().lost();
    return new ScenarioResult(
        metrics,
        List.of(),
        List.of(),
        run.reconcile(),
        lost == 0 ? List.of() : List.of(lost + " deliveries were lost"));
  }

  /**
   * @param serverCores the cores that the server used during the throughput run; 0 if unknown
   */
  private record Measurement(
      double p50, double p99, Throughput throughput, double serverCores, double generatorCores) {

    ResultMetric ratioTo(Measurement nats) {
      return ResultMetric.maximized(
          "many_rooms_to_nats",
          "small rooms against NATS",
          throughput.deliveriesPerSecond() / nats.throughput().deliveriesPerSecond(),
          "times");
    }

    List<ResultMetric> costs(String name, String title) {
      double rate = throughput.deliveriesPerSecond();
      return List.of(
          ResultMetric.maximized(name + "_deliveries", title, rate, "/s"),
          ResultMetric.minimized(
              name + "_cpu", title + " CPU per delivery", 1e9 * serverCores / rate, "ns"),
          ResultMetric.minimized(
              name + "_generator_cpu", "generator", 1e9 * generatorCores / rate, "ns"));
    }
  }

  private record ServerMeasurements(Measurement one, Measurement many) {

    List<String> row(String name) {
      return List.of(
          name,
          NumberFormats.format(one.p50()),
          NumberFormats.format(one.p99()),
          NumberFormats.format(one.throughput().deliveriesPerSecond()),
          NumberFormats.format(many.throughput().deliveriesPerSecond()),
          NumberFormats.format(one.throughput().lost() + many.throughput().lost()));
    }
  }

  private interface ClientGroupFactory {
    LiveClientGroup create();
  }

  private static Measurement measure(
      ScenarioContext run,
      Topology topology,
      int seconds,
      ReferenceServer peer,
      TempWorkspace workspace)
      throws IOException {
    try (ReferenceServer.Running running =
        workspace.register(peer.start(workspace.folder(), topology))) {
      return measure(
          run,
          topology,
          seconds,
          () -> CpuSnapshot.capture(List.of(), Map.of("peer", List.of(running.process().pid()))),
          () -> LiveClientGroups.of(peer, run.options().threads(), running.server(), topology));
    }
  }

  private static Measurement measure(
      ScenarioContext run,
      Topology topology,
      int seconds,
      Supplier<CpuSnapshot> cpu,
      ClientGroupFactory factory) {
    try (LiveClientGroup group = factory.create()) {
      int window = topology.window();
      group.measureThroughput(window, Double.POSITIVE_INFINITY, run.warmUpSeconds(seconds) / 2.0);
      CpuSnapshot before = cpu.get();
      Throughput throughput = group.measureThroughput(window, Double.POSITIVE_INFINITY, seconds);
      CpuSnapshot after = cpu.get();
      Histogram last =
          topology.rooms() == 1 ? group.measureLatency(LATENCY_SAMPLES) : new Histogram(3);
      run.reportProgress(
          "%,.0f deliveries/s, last delivery of an event after %.1f ms at p99"
              .formatted(throughput.deliveriesPerSecond(), last.getValueAtPercentile(99) / 1000.0));
      return new Measurement(
          last.getValueAtPercentile(50) / 1000.0,
          last.getValueAtPercentile(99) / 1000.0,
          throughput,
          after.serverCores(before),
          after.generatorCores(before));
    }
  }

  private static LiveClientGroup connectToKodama(ScenarioContext run, Topology topology) {
    run.populate(topology.clients(), topology.members());
    return LiveClientGroups.kodama(
        run.options().threads(),
        run.target().gateways().getFirst(),
        topology,
        run.members().stream().map(SimulatedUser::token).toList(),
        run.rooms().stream().map(SimulatedRoom::id).toList());
  }

  /** Returns the increase in p95 message latency under live event load, in milliseconds. */
  private static double measureInterference(
      ScenarioContext run, Topology topology, int seconds, List<String> problems) {
    try (LiveClientGroup group = connectToKodama(run, topology);
        ExecutorService other = Executors.newVirtualThreadPerTaskExecutor()) {
      run.populate(200, Population.Plan.pairs(200));
      run.connectAll();
      IntFunction<CompletableFuture<Throughput>> events =
          time ->
              CompletableFuture.supplyAsync(
                  () ->
                      group.measureThroughput(
                          Topology.MANY_ROOMS_WINDOW, BACKGROUND_EVENT_RATE, time),
                  other);
      // Warm up both loads together: the JIT would recompile code that was optimized for only one.
      CompletableFuture<Throughput> warming = events.apply(run.warmUpSeconds(seconds));
      run.warmUp(MESSAGE_RATE, seconds);
      warming.join();
      LoadStep without = run.runStep(MESSAGE_RATE, seconds);
      CompletableFuture<Throughput> flooding = events.apply(seconds);
      LoadStep with = run.runStep(MESSAGE_RATE, seconds);
      flooding.join();
      if (!without.drained() || !with.drained()) {
        problems.add("not all messages were delivered");
      }
      return with.deliveryMillis(95) - without.deliveryMillis(95);
    }
  }
}
