package io.kodama.bench.cost;

import io.kodama.bench.scenario.ScenarioException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The counts by action. Its text form is a table with at least two spaces between columns. */
record CostTable(Map<String, Counts> rows) {

  /**
   * Parses the text form.
   *
   * @param source the name of the file, for error messages
   */
  static CostTable parse(String text, String source) {
    Map<String, Counts> rows = new LinkedHashMap<>();
    List<Counter> columns = List.of(Counter.values());
    for (String line : text.lines().skip(1).filter(each -> !each.isBlank()).toList()) {
      List<String> cells = List.of(line.strip().split(" {2,}"));
      if (cells.size() != columns.size() + 1
          || !cells.stream().skip(1).allMatch(cell -> cell.matches("\\d+(\\.\\d+)?"))) {
        throw new ScenarioException(
            "%s has an invalid row. Expected an action and %d numbers: %s"
                .formatted(source, columns.size(), line));
      }
      rows.put(
          cells.getFirst(),
          Counts.of(counter -> Double.parseDouble(cells.get(1 + columns.indexOf(counter)))));
    }
    return new CostTable(rows);
  }

  /** Returns the sum of the rows, each multiplied by its weight. Missing rows count as zero. */
  Counts weighted(Map<String, Double> weights) {
    return Counts.of(
        counter ->
            rows.entrySet().stream()
                .mapToDouble(
                    row -> weights.getOrDefault(row.getKey(), 0.0) * row.getValue().get(counter))
                .sum());
  }

  String toText() {
    StringBuilder text = new StringBuilder(line("action", Counter::label));
    rows.forEach(
        (name, counts) -> text.append(line(name, counter -> counter.format(counts.get(counter)))));
    return text.toString();
  }

  private static String line(String name, Function<Counter, String> cell) {
    return "%-28s  %15s  %10s  %8s  %8s  %6s  %10s\n"
        .formatted(Stream.concat(Stream.of(name), Stream.of(Counter.values()).map(cell)).toArray());
  }
}
