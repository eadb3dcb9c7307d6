package io.kodama.bench.report;

import java.util.List;

/** A text table in a report. */
public record ReportTable(String title, List<String> columns, List<List<String>> rows) {
  public ReportTable {
    columns = List.copyOf(columns);
    rows = rows.stream().map(List::copyOf).toList();
  }
}
