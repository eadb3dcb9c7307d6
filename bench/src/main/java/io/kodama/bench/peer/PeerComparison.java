package io.kodama.bench.peer;

import io.kodama.bench.live.LiveClientGroups.Topology;
import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.scenario.ProgressReporter;
import io.kodama.bench.scenario.ScenarioException;
import io.kodama.bench.scenario.ScenarioResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Measures rows on every server that can run them, and compares the first server with the others.
 */
public final class PeerComparison {

  /** The fewest stored messages that fill one page in each room. */
  public static final int MIN_MESSAGES = StoredHistory.ROOMS * StoredHistory.PAGE_SIZE;

  /** The members of a small room, which is also the number of rooms of each client. */
  public static final int SMALL_ROOM_SIZE = 10;

  private final List<PeerServer> servers;
  private final PeerLoads loads;
  private final ProgressReporter progress;

  /** Shared by the history and search rows, because a slow server takes minutes to store one. */
  private final Map<PeerServer, StoredHistory> histories = new HashMap<>();

  public PeerComparison(List<PeerServer> servers, PeerLoads loads, ProgressReporter progress) {
    if (servers.isEmpty() || servers.getFirst().product() != Product.KODAMA) {
      throw new ScenarioException("The first server in the file must be Kodama.");
    }
    this.servers = servers;
    this.loads = loads;
    this.progress = progress;
  }

  public ScenarioResult run(Set<Row> rows) {
    servers.forEach(PeerServer::processes);
    List<RowResult> results = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (Row row : rows) {
      if (row != Row.SEARCH) {
        closeHistories();
      }
      try (Alternation sides = new Alternation(row, progress)) {
        addSides(row, sides);
        results.add(sides.run(loads.repeats(), this::awaitIdle));
        problems.addAll(sides.problems());
      }
    }
    closeHistories();
    return new ScenarioResult(
        results.stream().flatMap(result -> result.metrics().stream()).toList(),
        results.stream().map(RowResult::table).toList(),
        List.of(),
        new Reconciliation(0, 0, 0, 0, 0, Map.of(), Map.of(), problems),
        List.of(),
        List.of(
            loads.toString(),
            "Deliveries are counted at the recipients, and not reconciled with the stored history.",
            "CPU time and memory include each server's database."));
  }

  private void addSides(Row row, Alternation sides) {
    for (PeerServer server : servers) {
      if (server.product().runs(row)) {
        sides.add(server.title(), true, () -> prepare(row, server));
      }
    }
    if (row == Row.SMALL_ROOMS || row == Row.LARGE_ROOM) {
      sides.add("Bare write loop", false, () -> liveEvents(row)::measureBareLoop);
    }
  }

  private Probe prepare(Row row, PeerServer server) throws IOException {
    awaitIdle();
    return switch (row) {
      case HISTORY -> warmedUp(history(server)::timePages);
      case SEARCH -> warmedUp(history(server)::timeSearches);
      case MESSAGES -> new MessageRateProbe(server, loads, progress);
      case SMALL_ROOMS, LARGE_ROOM -> liveEvents(row).of(server);
      case RECONNECTS -> new ReconnectProbe(server, smallRooms(), loads);
      case MEMORY -> new MemoryProbe(server, smallRooms(), loads, progress);
    };
  }

  private interface TimedReads {
    double medianMillis(double seconds) throws IOException;
  }

  /** Halves the durations, because sequential reads yield enough samples sooner. */
  private Probe warmedUp(TimedReads reads) throws IOException {
    reads.medianMillis(loads.warmUp() / 2.0);
    return () -> reads.medianMillis(loads.seconds() / 2.0);
  }

  private StoredHistory history(PeerServer server) throws IOException {
    StoredHistory history = histories.get(server);
    if (history == null) {
      history = new StoredHistory(server.driver(Driver.Messages.class), loads.messages());
      histories.put(server, history);
    }
    return history;
  }

  private void closeHistories() {
    histories.values().forEach(StoredHistory::close);
    histories.clear();
  }

  private LiveEventProbe liveEvents(Row row) {
    return new LiveEventProbe(
        row == Row.LARGE_ROOM ? Topology.singleRoom(loads.clients()) : smallRooms(),
        loads,
        progress);
  }

  private Topology smallRooms() {
    return Topology.manyRooms(loads.clients(), SMALL_ROOM_SIZE);
  }

  /** Keeps one server's deferred work out of the next server's measurement. */
  private void awaitIdle() {
    servers.forEach(server -> new ServerMeter(server.processes()).awaitIdle());
  }
}
