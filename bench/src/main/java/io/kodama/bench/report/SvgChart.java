package io.kodama.bench.report;

import io.kodama.bench.report.Chart.Point;
import java.util.Formatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Renders a chart as inline SVG without scripts or embedded fonts. */
final class SvgChart implements Canvas {

  /** Character width of the widest common system font, as a fraction of the font size. */
  private static final double LETTER = 0.58;

  private final Chart chart;
  private final StringBuilder svg = new StringBuilder(4096);
  private final Formatter form = new Formatter(svg, Locale.ROOT);

  SvgChart(Chart chart) {
    this.chart = chart;
  }

  String svg() {
    svg.setLength(0);
    svg.append(
            "<svg role=\"img\" viewBox=\"0 0 %d %d\"><title>"
                .formatted(Drawing.WIDTH, Drawing.HEIGHT))
        .append(HtmlReport.escape(chart.title()))
        .append("</title>");
    Drawing.draw(chart, this);
    return svg.append("</svg>").toString();
  }

  @Override
  public void grid(double x1, double y1, double x2, double y2) {
    form.format(
        "<line class=\"grid\" x1=\"%.1f\" y1=\"%.1f\" x2=\"%.1f\" y2=\"%.1f\"/>", x1, y1, x2, y2);
  }

  @Override
  public void line(List<Point> points, Pen pen) {
    String path =
        points.stream()
            .map(point -> String.format(Locale.ROOT, "%.1f %.1f", point.x(), point.y()))
            .collect(Collectors.joining("L"));
    String dash = pen.dash().stream().map(String::valueOf).collect(Collectors.joining(" "));
    form.format(
        "<path d=\"%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"2.5\"%s/>",
        path.isEmpty() ? "" : "M" + path,
        pen.colour(),
        dash.isEmpty() ? "" : " stroke-dasharray=\"" + dash + "\"");
  }

  @Override
  public void dot(double x, double y, Pen pen) {
    form.format("<circle cx=\"%.1f\" cy=\"%.1f\" r=\"3.5\" fill=\"%s\"/>", x, y, pen.colour());
  }

  @Override
  public void text(double x, double y, Anchor anchor, String text) {
    form.format(
        "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\">%s</text>",
        x, y, anchor.name().toLowerCase(Locale.ROOT), HtmlReport.escape(text));
  }

  @Override
  public double width(String text) {
    return LETTER * Drawing.FONT * text.length();
  }
}
