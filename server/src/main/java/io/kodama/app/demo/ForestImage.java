package io.kodama.app.demo;

import java.awt.image.BufferedImage;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Draws the demo's image: forest ridges in morning mist. It sets each pixel, because the packaged
 * runtime lacks the native libraries that {@code Graphics2D} and fonts need.
 */
final class ForestImage {

  private static final int WIDTH = 960;
  private static final int HEIGHT = 400;
  private static final int RIDGES = 5;

  private static final int SKY = 0x8FC1C9;
  private static final int HORIZON = 0xFFE6C2;
  private static final int SUN = 0xFFFBEA;
  private static final int MIST = 0xE4EEE2;
  private static final int FAR_FOREST = 0x9CC2BA;
  private static final int NEAR_FOREST = 0x0C3530;

  private ForestImage() {}

  static BufferedImage draw() {
    double[][] outlines =
        IntStream.range(0, RIDGES).mapToObj(ForestImage::outline).toArray(double[][]::new);
    int[] pixels = new int[WIDTH * HEIGHT];
    for (int x = 0; x < WIDTH; x++) {
      for (int y = 0; y < HEIGHT; y++) {
        int color = sky(x, y);
        for (int ridge = 0; ridge < RIDGES; ridge++) {
          double coverage = y - outlines[ridge][x];
          if (coverage > 0) {
            color = blend(color, forest(ridge, y), coverage);
          }
        }
        pixels[y * WIDTH + x] = color;
      }
    }
    BufferedImage image = new BufferedImage(WIDTH, HEIGHT, BufferedImage.TYPE_INT_RGB);
    image.getRaster().setDataElements(0, 0, WIDTH, HEIGHT, pixels);
    return image;
  }

  private static int sky(int x, int y) {
    double dx = x - 690;
    double dy = y - 105;
    double fromSun = Math.sqrt(dx * dx + dy * dy);
    int glow = blend(blend(SKY, HORIZON, y / 190.0), SUN, 0.6 - fromSun / 350);
    return blend(glow, SUN, 36 - fromSun);
  }

  /** Nearer ridges are darker, and mist collects at the foot of each. */
  private static int forest(int ridge, int y) {
    double nearness = ridge / (RIDGES - 1.0);
    double mist = (y - baseline(ridge) + 15) / 120.0 * (1 - nearness);
    return blend(blend(FAR_FOREST, NEAR_FOREST, nearness), MIST, mist);
  }

  private static int baseline(int ridge) {
    return 160 + 52 * ridge;
  }

  /** Returns the y coordinate of a ridge's treetops for each column. */
  private static double[] outline(int ridge) {
    double[] top = new double[WIDTH];
    Arrays.setAll(top, x -> ground(ridge, x));
    Random random = new Random(ridge);
    for (int trunk = 0; trunk < WIDTH; trunk += 3 + ridge + random.nextInt(2 + 4 * ridge)) {
      double height = (3 + 3 * ridge * ridge) * (0.5 + 0.7 * random.nextDouble());
      for (int x = Math.max(0, trunk - 30); x < Math.min(WIDTH, trunk + 30); x++) {
        int offset = Math.abs(x - trunk);
        double branches = offset % 3 == 2 ? ridge : 0;
        top[x] = Math.min(top[x], ground(ridge, trunk) - height + 3.4 * offset - branches);
      }
    }
    return top;
  }

  private static double ground(int ridge, int x) {
    return baseline(ridge)
        + 22 * Math.sin(x / 150.0 + 2.2 * ridge + 2)
        + 9 * Math.sin(x / 57.0 + 4.1 * ridge);
  }

  /** Interpolates between two RGB colors. The fraction is clamped to the range 0 to 1. */
  private static int blend(int from, int to, double fraction) {
    double weight = Math.clamp(fraction, 0.0, 1.0);
    int color = 0;
    for (int shift = 0; shift <= 16; shift += 8) {
      int start = (from >> shift) & 0xFF;
      int end = (to >> shift) & 0xFF;
      color |= (int) (start + (end - start) * weight) << shift;
    }
    return color;
  }
}
