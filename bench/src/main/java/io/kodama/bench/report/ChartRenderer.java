package io.kodama.bench.report;

import io.kodama.bench.report.Chart.Point;
import io.kodama.bench.report.Chart.Series;
import io.kodama.bench.report.ChartCanvas.Anchor;
import io.kodama.bench.report.ChartCanvas.Pen;
import java.util.ArrayList;
import java.util.List;

/**
 * Lays out a chart. Text is sized for a phone screen, where the width of 560 units is about 350
 * points.
 */
final class ChartRenderer {

  static final int WIDTH = 560;
  static final int HEIGHT = 340;
  static final int FONT_SIZE = 14;

  private static final int MARGIN_RIGHT = 18;
  private static final int MARGIN_TOP = 40;
  private static final int MARGIN_BOTTOM = 54;
  private static final int AXIS_LABEL_GAP = 8;
  private static final int LEGEND_LINE_LENGTH = 26;
  private static final int MAX_DOTS = 20;

  private static final List<Pen> PENS =
      List.of(
          new Pen("#0b6e99", List.of()),
          new Pen("#d9730d", List.of(7, 3)),
          new Pen("#448361", List.of(2, 3)),
          new Pen("#9065b0", List.of(9, 3, 2, 3)),
          new Pen("#c14c8a", List.of(4, 4)),
          new Pen("#787774", List.of(1, 5)));

  private final Chart chart;
  private final ChartCanvas canvas;
  private final double maxX;
  private final AxisScale scale;
  private final double left;

  private ChartRenderer(Chart chart, ChartCanvas canvas) {
    this.chart = chart;
    this.canvas = canvas;
    List<Point> points =
        chart.series().stream().flatMap(series -> series.points().stream()).toList();
    maxX = Math.max(1e-9, points.stream().mapToDouble(Point::x).max().orElse(1));
    scale = AxisScale.of(points, chart.logY());
    left =
        AXIS_LABEL_GAP
            + 4
            + scale.ticks().stream()
                .mapToDouble(tick -> canvas.textWidth(NumberFormats.format(tick)))
                .max()
                .orElse(0);
  }

  /** Draws a chart on a canvas of {@link #WIDTH} by {@link #HEIGHT}. */
  static void draw(Chart chart, ChartCanvas canvas) {
    new ChartRenderer(chart, canvas).draw();
  }

  private void draw() {
    for (double tick : scale.ticks()) {
      canvas.drawGridLine(left, y(tick), WIDTH - MARGIN_RIGHT, y(tick));
      canvas.drawText(left - AXIS_LABEL_GAP, y(tick) + 5, Anchor.END, NumberFormats.format(tick));
    }
    for (double tick : AxisScale.linearTicks(maxX, 6)) {
      canvas.drawGridLine(x(tick), MARGIN_TOP, x(tick), HEIGHT - MARGIN_BOTTOM);
      drawCentered(x(tick), HEIGHT - MARGIN_BOTTOM + 20, NumberFormats.format(tick));
    }
    drawCentered((left + WIDTH - MARGIN_RIGHT) / 2, HEIGHT - 8, chart.xLabel());
    canvas.drawText(4, 16, Anchor.START, chart.yLabel());
    drawLegend();
    for (int i = 0; i < chart.series().size(); i++) {
      drawSeries(chart.series().get(i), pen(i));
    }
  }

  /** Draws text centered on a position, shifted if needed to stay inside the canvas. */
  private void drawCentered(double x, double y, String text) {
    double half = canvas.textWidth(text) / 2 + 2;
    canvas.drawText(Math.clamp(x, half, Math.max(half, WIDTH - half)), y, Anchor.MIDDLE, text);
  }

  private static Pen pen(int index) {
    return PENS.get(index % PENS.size());
  }

  private double x(double x) {
    return left + x / maxX * (WIDTH - left - MARGIN_RIGHT);
  }

  private double y(double y) {
    return HEIGHT - MARGIN_BOTTOM - scale.normalize(y) * (HEIGHT - MARGIN_TOP - MARGIN_BOTTOM);
  }

  private void drawSeries(Series series, Pen pen) {
    List<Point> positions =
        series.points().stream().map(point -> new Point(x(point.x()), y(point.y()))).toList();
    canvas.drawLine(positions, pen);
    if (positions.size() <= MAX_DOTS) {
      positions.forEach(position -> canvas.drawDot(position.x(), position.y(), pen));
    }
  }

  /** Lays out the legend from the right edge, to avoid the y axis label. */
  private void drawLegend() {
    List<Series> series = chart.series();
    double x = WIDTH - MARGIN_RIGHT;
    List<Double> positions = new ArrayList<>();
    for (Series one : series.reversed()) {
      x -= LEGEND_LINE_LENGTH + 6 + canvas.textWidth(one.name());
      positions.addFirst(x);
      x -= 14;
    }
    for (int i = 0; i < series.size(); i++) {
      double at = positions.get(i);
      canvas.drawLine(List.of(new Point(at, 12), new Point(at + LEGEND_LINE_LENGTH, 12)), pen(i));
      canvas.drawText(at + LEGEND_LINE_LENGTH + 6, 16, Anchor.START, series.get(i).name());
    }
  }
}
