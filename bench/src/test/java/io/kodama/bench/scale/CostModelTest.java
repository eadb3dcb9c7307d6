package io.kodama.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.kodama.bench.report.BenchmarkResult;
import io.kodama.bench.report.ReportTable;
import io.kodama.bench.target.MachineInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the fit, the sizing and the report on runs with known unit costs. */
class CostModelTest {
  private final ScaleResults results = new ScaleResults();

  CostModelTest() {
    for (Role role : Role.values()) {
      for (int count : List.of(8, 4, 2, 1)) {
        add(role.part, Layout.MINIMAL.with(role, count), 1000, 1);
      }
    }
    add(Part.USERS, Layout.MINIMAL, 2000, 1);
    add(Part.USERS, new Layout(8, 1, 1), 2000, 1);
    add(Part.CHECK, new Layout(5, 3, 3), 1500, 2);
  }

  /**
   * An action costs 2 of everything. Each process costs PostgreSQL 5 per second, even when idle.
   */
  private void add(Part part, Layout layout, int users, int factor) {
    Costs load = Costs.none();
    Costs idle = Costs.none();
    double actions = users / 20.0;
    for (Resource resource : Resource.values()) {
      int fixed = resource.kind.equals("postgres") ? 5 * layout.total() : 0;
      idle.add(resource.kind, resource.cost, fixed);
      load.add(resource.kind, resource.cost, factor * (fixed + 2 * actions));
    }
    results.runs.add(new Run(part, layout, users, actions, 1, 0, load, idle));
  }

  @Test
  void shouldSizeFromRecoveredUnitCosts() {
    CostModel model = CostModel.fit(results.runs).orElseThrow();

    assertThat(model.unitCost(Resource.STATEMENTS, CostModel.Term.ACTION))
        .isCloseTo(2, within(0.001));
    assertThat(model.unitCost(Resource.STATEMENTS, CostModel.Term.GATEWAY))
        .isCloseTo(5, within(0.001));
    // 5 cores need three processes with 2.4 usable cores each, and a spare.
    assertThat(Sizing.of(model, 50_000).layout()).isEqualTo(new Layout(4, 4, 4));
    assertThat(Sizing.SharedService.RABBIT.limit(model)).isBetween(48_000, 48_960);
  }

  @Test
  void shouldNotFitWithoutSecondNumberOfUsers() {
    results.runs.removeIf(run -> run.part() == Part.USERS);

    assertThat(CostModel.fit(results.runs)).isEmpty();
  }

  @Test
  void shouldNotSizeResourceWhoseCostPerActionIsHidden() {
    for (Run run : results.runs) {
      // RabbitMQ now uses less under a higher load.
      run.load().add(Resource.RABBIT_CPU.kind, Cost.CPU, 1000 - 3 * run.actions());
    }

    BenchmarkResult report = ScaleReport.of(results, "", "", MachineInfo.capture());

    assertThat(report.tables())
        .flatMap(ReportTable::rows)
        .contains(
            List.of("RabbitMQ cores in use", "unknown", "unknown", "unknown"),
            List.of("RabbitMQ", "8", "unknown", Sizing.SharedService.RABBIT.remedy),
            List.of("API cores in use", "5.0", "25", "100"));
  }

  @Test
  void shouldReportSavedMeasurementsOfUnfinishedRun(@TempDir Path folder) throws IOException {
    results.write(folder);

    BenchmarkResult report =
        ScaleReport.of(ScaleResults.read(folder), "", "", MachineInfo.capture());

    assertThat(report.held()).isFalse();
    assertThat(report.findMetric("prediction_error").orElseThrow().value())
        .isCloseTo(50, within(0.1));
    assertThat(report.findMetric("api_statements_ratio").orElseThrow().value())
        .isCloseTo(1.25, within(0.001));
    assertThat(report.tables())
        .flatMap(ReportTable::rows)
        .contains(List.of("statements", "2", "2", "2", "2", "1", "1.25"));
    assertThat(report.summary()).contains("8 against 2 workers", "(RabbitMQ, calculated)");
  }
}
