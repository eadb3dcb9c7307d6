package io.kodama.bench.scenario;

import io.kodama.bench.change.Editors;
import io.kodama.bench.load.Population;
import io.kodama.bench.report.Figure;
import io.kodama.bench.report.Numbers;
import io.kodama.bench.report.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;

/** Measures the latency of edits to all online members while pairs of users send messages. */
public final class ChangesScenario implements Scenario {

  private static final int RATE = 5_000;
  private static final int USERS = 200;
  private static final int SECONDS = 15;
  private static final int CHANGES = 500;

  @Override
  public Outcome run(Run run) {
    int users = run.options().users().orElse(USERS);
    int seconds = run.options().seconds().orElse(SECONDS);
    List<Integer> rates = run.options().rates().isEmpty() ? List.of(RATE) : run.options().rates();
    run.populate(users, Population.Plan.pairs(users));
    run.connectAll();
    List<Figure> figures = new ArrayList<>();
    List<List<String>> rows = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    String warmUp;
    try (Editors editors =
        Editors.make(run.target().api(), run.target().apiUri(), run.target().gateways())) {
      var warming = editors.run(CHANGES, run.warmUpSeconds(seconds));
      warmUp = run.warmUp(rates.getLast(), seconds);
      warming.join();
      for (int rate : rates) {
        editors.reset();
        var editing = editors.run(CHANGES, seconds);
        Step step = run.step(rate, seconds);
        editing.join();
        rows.add(row(rate, step, editors.latencies()));
        for (int percentile : new int[] {50, 95, 99}) {
          figures.add(
              Figure.less(
                  "changed_p" + percentile + "_at_" + rate,
                  "change p" + percentile + " beside " + rate + "/s",
                  ms(editors.latencies(), percentile),
                  "ms"));
        }
        if (!step.settled()) {
          problems.add("at " + rate + "/s not all was delivered");
        }
      }
      if (editors.missing() + editors.refused() > 0) {
        problems.add(
            "%,d edits were refused, %,d copies of others were not heard"
                .formatted(editors.refused(), editors.missing()));
      }
    } catch (IOException e) {
      throw new ScenarioFailure("nobody can edit: " + e.getMessage());
    }
    return new Outcome(
        figures,
        List.of(
            new Table(
                "%d edits a second, ms".formatted(CHANGES),
                List.of("messages/s", "change p50", "p95", "p99", "message p50", "p95", "p99"),
                rows)),
        List.of(),
        run.reconcile(),
        problems,
        List.of(
            warmUp,
            "A change counts from the moment it was due until each member has heard of it."));
  }

  private static List<String> row(int rate, Step step, Histogram changes) {
    return List.of(
        Numbers.text(rate),
        Numbers.text(ms(changes, 50)),
        Numbers.text(ms(changes, 95)),
        Numbers.text(ms(changes, 99)),
        Numbers.text(step.delivered(50)),
        Numbers.text(step.delivered(95)),
        Numbers.text(step.delivered(99)));
  }

  private static double ms(Histogram micros, double percentile) {
    return micros.getValueAtPercentile(percentile) / 1000.0;
  }
}
