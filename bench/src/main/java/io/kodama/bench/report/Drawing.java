package io.kodama.bench.report;

import io.kodama.bench.report.Canvas.Anchor;
import io.kodama.bench.report.Canvas.Pen;
import io.kodama.bench.report.Chart.Point;
import io.kodama.bench.report.Chart.Series;
import java.util.ArrayList;
import java.util.List;

/**
 * Lays out a chart. Text is sized for a phone screen, where the width of 560 units is about 350
 * points.
 */
final class Drawing {

  static final int WIDTH = 560;
  static final int HEIGHT = 340;
  static final int FONT = 14;

  private static final int RIGHT = 18;
  private static final int TOP = 40;
  private static final int BOTTOM = 54;
  private static final int BESIDE_AXIS = 8;
  private static final int SAMPLE = 26;
  private static final int MOST_DOTS = 20;

  private static final List<Pen> PENS =
      List.of(
          new Pen("#0b6e99", List.of()),
          new Pen("#d9730d", List.of(7, 3)),
          new Pen("#448361", List.of(2, 3)),
          new Pen("#9065b0", List.of(9, 3, 2, 3)),
          new Pen("#c14c8a", List.of(4, 4)),
          new Pen("#787774", List.of(1, 5)));

  private final Chart chart;
  private final Canvas canvas;
  private final double maxX;
  private final Scale scale;
  private final double left;

  private Drawing(Chart chart, Canvas canvas) {
    this.chart = chart;
    this.canvas = canvas;
    List<Point> points =
        chart.series().stream().flatMap(series -> series.points().stream()).toList();
    maxX = Math.max(1e-9, points.stream().mapToDouble(Point::x).max().orElse(1));
    scale = Scale.of(points, chart.logY());
    left =
        BESIDE_AXIS
            + 4
            + scale.ticks().stream()
                .mapToDouble(tick -> canvas.width(Numbers.text(tick)))
                .max()
                .orElse(0);
  }

  /** Draws a chart on a canvas of {@link #WIDTH} by {@link #HEIGHT}. */
  static void draw(Chart chart, Canvas canvas) {
    new Drawing(chart, canvas).draw();
  }

  private void draw() {
    for (double tick : scale.ticks()) {
      canvas.grid(left, y(tick), WIDTH - RIGHT, y(tick));
      canvas.text(left - BESIDE_AXIS, y(tick) + 5, Anchor.END, Numbers.text(tick));
    }
    for (double tick : Scale.even(maxX, 6)) {
      canvas.grid(x(tick), TOP, x(tick), HEIGHT - BOTTOM);
      middle(x(tick), HEIGHT - BOTTOM + 20, Numbers.text(tick));
    }
    middle((left + WIDTH - RIGHT) / 2, HEIGHT - 8, chart.xLabel());
    canvas.text(4, 16, Anchor.START, chart.yLabel());
    legend();
    for (int i = 0; i < chart.series().size(); i++) {
      series(chart.series().get(i), pen(i));
    }
  }

  /** Draws text centered on a position, shifted if needed to stay inside the canvas. */
  private void middle(double x, double y, String text) {
    double half = canvas.width(text) / 2 + 2;
    canvas.text(Math.clamp(x, half, Math.max(half, WIDTH - half)), y, Anchor.MIDDLE, text);
  }

  private static Pen pen(int index) {
    return PENS.get(index % PENS.size());
  }

  private double x(double x) {
    return left + x / maxX * (WIDTH - left - RIGHT);
  }

  private double y(double y) {
    return HEIGHT - BOTTOM - scale.share(y) * (HEIGHT - TOP - BOTTOM);
  }

  private void series(Series series, Pen pen) {
    List<Point> places =
        series.points().stream().map(point -> new Point(x(point.x()), y(point.y()))).toList();
    canvas.line(places, pen);
    if (places.size() <= MOST_DOTS) {
      places.forEach(place -> canvas.dot(place.x(), place.y(), pen));
    }
  }

  /** Lays out the legend from the right edge, to avoid the y axis label. */
  private void legend() {
    List<Series> series = chart.series();
    double x = WIDTH - RIGHT;
    List<Double> places = new ArrayList<>();
    for (Series one : series.reversed()) {
      x -= SAMPLE + 6 + canvas.width(one.name());
      places.addFirst(x);
      x -= 14;
    }
    for (int i = 0; i < series.size(); i++) {
      double at = places.get(i);
      canvas.line(List.of(new Point(at, 12), new Point(at + SAMPLE, 12)), pen(i));
      canvas.text(at + SAMPLE + 6, 16, Anchor.START, series.get(i).name());
    }
  }
}
