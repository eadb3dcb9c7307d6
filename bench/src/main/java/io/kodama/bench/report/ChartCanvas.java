package io.kodama.bench.report;

import io.kodama.bench.report.Chart.Point;
import java.util.List;

/**
 * The rendering target of a {@link ChartRenderer}. Uses its coordinates, with the origin at the top
 * left.
 */
interface ChartCanvas {

  /** The horizontal alignment of text relative to its position. */
  enum Anchor {
    START,
    MIDDLE,
    END
  }

  /**
   * The line style of a series.
   *
   * @param colour the color as {@code #rrggbb}
   * @param dash the dash and gap lengths, which keep series distinct in grayscale; empty for a
   *     solid line
   */
  record Pen(String colour, List<Integer> dash) {
    public Pen {
      dash = List.copyOf(dash);
    }
  }

  /** Draws a thin grid line. */
  void drawGridLine(double x1, double y1, double x2, double y2);

  void drawLine(List<Point> points, Pen pen);

  void drawDot(double x, double y, Pen pen);

  /** Draws one line of text with its baseline at {@code y}. */
  void drawText(double x, double y, Anchor anchor, String text);

  /** Returns the width of the text, or a slightly lower estimate. */
  double textWidth(String text);
}
