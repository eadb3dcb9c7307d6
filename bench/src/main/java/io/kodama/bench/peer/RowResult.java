package io.kodama.bench.peer;

import io.kodama.bench.report.NumberFormats;
import io.kodama.bench.report.ReportTable;
import io.kodama.bench.report.ResultMetric;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The measurements of one row.
 *
 * @param sides the first is Kodama, which is compared with the others
 */
record RowResult(Row row, List<Side> sides) {

  /**
   * The repeats of one server.
   *
   * @param isPeer false for the bare write loop, which is a limit and not a competitor
   * @param values empty if the server failed
   */
  record Side(String title, boolean isPeer, List<Double> values) {

    double median() {
      List<Double> sorted = values.stream().sorted().toList();
      return sorted.isEmpty()
          ? Double.NaN
          : (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }
  }

  /** Returns how many times better Kodama is than another side. Below 1, Kodama loses. */
  private double lead(Side other) {
    double ratio = sides.getFirst().median() / other.median();
    return row.higherIsBetter ? ratio : 1 / ratio;
  }

  /**
   * Returns Kodama's median, and its lead over the best peer. The lead is unknown if a peer failed.
   */
  List<ResultMetric> metrics() {
    ResultMetric own =
        new ResultMetric(
            row.toString(),
            row.toString(),
            sides.getFirst().median(),
            row.unit,
            row.higherIsBetter);
    Optional<ResultMetric> lead =
        sides.stream()
            .skip(1)
            .filter(Side::isPeer)
            .map(this::lead)
            .reduce(Math::min)
            .map(
                times ->
                    ResultMetric.maximized(row + "-lead", "against the best peer", times, "times"));
    return Stream.concat(Stream.of(own), lead.stream()).toList();
  }

  ReportTable table() {
    return new ReportTable(
        row.title + " (" + row.unit + ")",
        List.of("", "median", "Kodama's lead", "repeats"),
        sides.stream()
            .map(
                side ->
                    List.of(
                        side.title,
                        NumberFormats.format(side.median()),
                        NumberFormats.format(lead(side)),
                        side.values.stream()
                            .map(NumberFormats::format)
                            .collect(Collectors.joining("; "))))
            .toList());
  }
}
