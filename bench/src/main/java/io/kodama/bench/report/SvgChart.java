package io.kodama.bench.report;

import io.kodama.bench.report.Chart.Point;
import java.util.Formatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Renders a chart as SVG without scripts or embedded fonts. */
public final class SvgChart implements ChartCanvas {

  /** Character width of the widest common system font, as a fraction of the font size. */
  private static final double CHAR_WIDTH_RATIO = 0.58;

  private final Chart chart;
  private final StringBuilder svg = new StringBuilder(4096);
  private final Formatter formatter = new Formatter(svg, Locale.ROOT);

  SvgChart(Chart chart) {
    this.chart = chart;
  }

  /**
   * Returns an SVG file. It has its own background, because a page's theme can differ from the
   * system's.
   */
  public static String standalone(Chart chart) {
    return """
    <svg xmlns="http://www.w3.org/2000/svg" width="%1$d" height="%2$d" viewBox="0 0 %1$d %2$d">
    <style>
    %3$s</style>
    <rect width="%1$d" height="%2$d"/>
    %4$s
    </svg>
    """
        .formatted(
            ChartRenderer.WIDTH,
            ChartRenderer.HEIGHT,
            HtmlReport.loadStylesheet("chart.css"),
            new SvgChart(chart).render().replace("><", ">\n<"));
  }

  /** Returns an element that the surrounding document styles. */
  String render() {
    svg.setLength(0);
    svg.append(
            "<svg role=\"img\" viewBox=\"0 0 %d %d\"><title>"
                .formatted(ChartRenderer.WIDTH, ChartRenderer.HEIGHT))
        .append(HtmlReport.escape(chart.title()))
        .append("</title>");
    ChartRenderer.draw(chart, this);
    return svg.append("</svg>").toString();
  }

  @Override
  public void drawGridLine(double x1, double y1, double x2, double y2) {
    formatter.format(
        "<line class=\"grid\" x1=\"%.1f\" y1=\"%.1f\" x2=\"%.1f\" y2=\"%.1f\"/>", x1, y1, x2, y2);
  }

  @Override
  public void drawLine(List<Point> points, Pen pen) {
    String path =
        points.stream()
            .map(point -> String.format(Locale.ROOT, "%.1f %.1f", point.x(), point.y()))
            .collect(Collectors.joining("L"));
    String dash = pen.dash().stream().map(String::valueOf).collect(Collectors.joining(" "));
    formatter.format(
        "<path d=\"%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"2.5\"%s/>",
        path.isEmpty() ? "" : "M" + path,
        pen.colour(),
        dash.isEmpty() ? "" : " stroke-dasharray=\"" + dash + "\"");
  }

  @Override
  public void drawDot(double x, double y, Pen pen) {
    formatter.format("<circle cx=\"%.1f\" cy=\"%.1f\" r=\"3.5\" fill=\"%s\"/>", x, y, pen.colour());
  }

  @Override
  public void drawText(double x, double y, Anchor anchor, String text) {
    formatter.format(
        "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\">%s</text>",
        x, y, anchor.name().toLowerCase(Locale.ROOT), HtmlReport.escape(text));
  }

  @Override
  public double textWidth(String text) {
    return CHAR_WIDTH_RATIO * ChartRenderer.FONT_SIZE * text.length();
  }
}
