package io.kodama.bench.scenario;

import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.report.Chart;
import io.kodama.bench.report.Figure;
import io.kodama.bench.report.Table;
import java.util.List;

/**
 * The measurements of a scenario.
 *
 * @param problems failures other than reconciliation errors; a run passes if there are none and
 *     reconciliation passed
 * @param notes information needed to interpret the metrics
 */
public record Outcome(
    List<Figure> figures,
    List<Table> tables,
    List<Chart> charts,
    Reconciliation reconciliation,
    List<String> problems,
    List<String> notes) {

  public Outcome(
      List<Figure> figures,
      List<Table> tables,
      List<Chart> charts,
      Reconciliation reconciliation,
      List<String> problems) {
    this(figures, tables, charts, reconciliation, problems, List.of());
  }

  public boolean held() {
    return problems.isEmpty() && reconciliation.held();
  }
}
