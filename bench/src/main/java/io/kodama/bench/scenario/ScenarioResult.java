package io.kodama.bench.scenario;

import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.report.Chart;
import io.kodama.bench.report.ReportTable;
import io.kodama.bench.report.ResultMetric;
import java.util.List;

/**
 * The measurements of a scenario.
 *
 * @param problems failures other than reconciliation errors; a run passes if there are none and
 *     reconciliation passed
 * @param notes information needed to interpret the metrics
 */
public record ScenarioResult(
    List<ResultMetric> metrics,
    List<ReportTable> tables,
    List<Chart> charts,
    Reconciliation reconciliation,
    List<String> problems,
    List<String> notes) {

  public ScenarioResult(
      List<ResultMetric> metrics,
      List<ReportTable> tables,
      List<Chart> charts,
      Reconciliation reconciliation,
      List<String> problems) {
    this(metrics, tables, charts, reconciliation, problems, List.of());
  }

  public boolean passed() {
    return problems.isEmpty() && reconciliation.passed();
  }
}
