package io.kodama.bench.peer;

import io.kodama.bench.report.NumberFormats;
import io.kodama.bench.scenario.ProgressReporter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Measures the sides of one row in turn. Each repeat starts with the next side, so that a change in
 * the machine's speed favors none. A side that fails has no result, and the others continue.
 */
final class Alternation implements AutoCloseable {

  private final Row row;
  private final ProgressReporter progress;
  private final List<Entrant> entrants = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();

  private static final class Entrant {
    final RowResult.Side side;
    @Nullable Probe probe;

    Entrant(RowResult.Side side) {
      this.side = side;
    }
  }

  private interface Action {
    void run(Probe probe) throws IOException;
  }

  Alternation(Row row, ProgressReporter progress) {
    this.row = row;
    this.progress = progress;
  }

  /** Prepares a side. */
  void add(String title, boolean isPeer, Callable<Probe> preparation) {
    progress.report(row + ": preparing " + title + "\n");
    Entrant entrant = new Entrant(new RowResult.Side(title, isPeer, new ArrayList<>()));
    entrants.add(entrant);
    try {
      entrant.probe = preparation.call();
    } catch (Exception e) {
      fail(entrant, e);
    }
  }

  /**
   * Measures all sides.
   *
   * @param awaitIdle runs before each measurement
   */
  RowResult run(int repeats, Runnable awaitIdle) {
    List<Entrant> order = new ArrayList<>(entrants);
    for (int i = 0; i < repeats; i++) {
      order.forEach(entrant -> attempt(entrant, Probe::beginRepeat));
      for (Entrant entrant : order) {
        attempt(
            entrant,
            probe -> {
              awaitIdle.run();
              double value = probe.measure();
              entrant.side.values().add(value);
              progress.report(
                  "%s: %s: %s %s%n"
                      .formatted(row, entrant.side.title(), NumberFormats.format(value), row.unit));
            });
      }
      Collections.rotate(order, -1);
    }
    return new RowResult(row, entrants.stream().map(entrant -> entrant.side).toList());
  }

  List<String> problems() {
    return problems;
  }

  private void attempt(Entrant entrant, Action action) {
    Probe probe = entrant.probe;
    try {
      if (probe != null) {
        action.run(probe);
      }
    } catch (IOException | RuntimeException e) {
      fail(entrant, e);
    }
  }

  private void fail(Entrant entrant, Exception failure) {
    String cause = failure.getCause() == null ? "" : " (" + failure.getCause() + ")";
    problems.add(row + ": " + entrant.side.title() + " failed: " + failure + cause);
    progress.report(problems.getLast() + "\n");
    entrant.side.values().clear();
    close(entrant);
  }

  private static void close(Entrant entrant) {
    if (entrant.probe != null) {
      entrant.probe.close();
      entrant.probe = null;
    }
  }

  @Override
  public void close() {
    entrants.forEach(Alternation::close);
  }
}
