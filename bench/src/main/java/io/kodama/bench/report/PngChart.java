package io.kodama.bench.report;

import io.kodama.bench.report.Chart.Point;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import javax.imageio.ImageIO;

/** Renders a chart and its title as a dark-on-white PNG image, for documents and print. */
final class PngChart implements ChartCanvas {

  /** Pixels per chart unit. */
  private static final int SCALE = 3;

  private static final int TITLE_HEIGHT = 34;
  private static final Color TITLE_COLOR = new Color(0x1f2328);
  private static final Color LABEL_COLOR = new Color(0x59636e);
  private static final Color GRID_COLOR = new Color(0xd1d9e0);

  private final Graphics2D graphics;

  private PngChart(Graphics2D graphics) {
    this.graphics = graphics;
    graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
    graphics.setRenderingHint(
        RenderingHints.KEY_TEXT_ANTIALIASING, RenderingHints.VALUE_TEXT_ANTIALIAS_ON);
    graphics.setRenderingHint(
        RenderingHints.KEY_FRACTIONALMETRICS, RenderingHints.VALUE_FRACTIONALMETRICS_ON);
    graphics.setRenderingHint(RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);
  }

  /** Writes each chart to a file named after its title. */
  static void write(List<Chart> charts, Path folder) throws IOException {
    for (Chart chart : charts) {
      ImageIO.write(render(chart), "png", folder.resolve(fileName(chart)).toFile());
    }
  }

  static String fileName(Chart chart) {
    String slug = chart.title().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    return slug.replaceAll("^-|-$", "") + ".png";
  }

  static BufferedImage render(Chart chart) {
    BufferedImage image =
        new BufferedImage(
            SCALE * ChartRenderer.WIDTH,
            SCALE * (TITLE_HEIGHT + ChartRenderer.HEIGHT),
            BufferedImage.TYPE_INT_RGB);
    Graphics2D graphics = image.createGraphics();
    try {
      PngChart canvas = new PngChart(graphics);
      graphics.scale(SCALE, SCALE);
      canvas.drawBackground(chart.title());
      graphics.translate(0, TITLE_HEIGHT);
      graphics.setFont(new Font(Font.SANS_SERIF, Font.PLAIN, ChartRenderer.FONT_SIZE));
      ChartRenderer.draw(chart, canvas);
    } finally {
      graphics.dispose();
    }
    return image;
  }

  private void drawBackground(String title) {
    graphics.setColor(Color.WHITE);
    graphics.fillRect(0, 0, ChartRenderer.WIDTH, TITLE_HEIGHT + ChartRenderer.HEIGHT);
    graphics.setColor(TITLE_COLOR);
    graphics.setFont(new Font(Font.SANS_SERIF, Font.BOLD, ChartRenderer.FONT_SIZE + 2));
    graphics.drawString(title, 4, TITLE_HEIGHT - 12);
  }

  @Override
  public void drawGridLine(double x1, double y1, double x2, double y2) {
    graphics.setColor(GRID_COLOR);
    graphics.setStroke(new BasicStroke(1));
    graphics.draw(new Line2D.Double(x1, y1, x2, y2));
  }

  @Override
  public void drawLine(List<Point> points, Pen pen) {
    if (points.isEmpty()) {
      return;
    }
    Path2D path = new Path2D.Double();
    path.moveTo(points.getFirst().x(), points.getFirst().y());
    points.subList(1, points.size()).forEach(point -> path.lineTo(point.x(), point.y()));
    graphics.setColor(Color.decode(pen.colour()));
    graphics.setStroke(stroke(pen));
    graphics.draw(path);
  }

  private static BasicStroke stroke(Pen pen) {
    int join = BasicStroke.JOIN_ROUND;
    if (pen.dash().isEmpty()) {
      return new BasicStroke(2.5f, BasicStroke.CAP_BUTT, join);
    }
    float[] dash = new float[pen.dash().size()];
    for (int i = 0; i < dash.length; i++) {
      dash[i] = pen.dash().get(i);
    }
    return new BasicStroke(2.5f, BasicStroke.CAP_BUTT, join, 10, dash, 0);
  }

  @Override
  public void drawDot(double x, double y, Pen pen) {
    graphics.setColor(Color.decode(pen.colour()));
    graphics.fill(new Ellipse2D.Double(x - 3.5, y - 3.5, 7, 7));
  }

  @Override
  public void drawText(double x, double y, Anchor anchor, String text) {
    double shift =
        switch (anchor) {
          case START -> 0;
          case MIDDLE -> textWidth(text) / 2;
          case END -> textWidth(text);
        };
    graphics.setColor(LABEL_COLOR);
    graphics.drawString(text, (float) (x - shift), (float) y);
  }

  @Override
  public double textWidth(String text) {
    return graphics.getFontMetrics().getStringBounds(text, graphics).getWidth();
  }
}
