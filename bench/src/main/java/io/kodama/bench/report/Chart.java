package io.kodama.bench.report;

import java.util.List;

/**
 * A line chart whose series share the x axis.
 *
 * @param logY whether the y axis is logarithmic
 */
public record Chart(String title, String xLabel, String yLabel, boolean logY, List<Series> series) {

  public Chart {
    series = List.copyOf(series);
  }

  /** One line, with its points sorted by x. */
  public record Series(String name, List<Point> points) {
    public Series {
      points = List.copyOf(points);
    }
  }

  public record Point(double x, double y) {}
}
