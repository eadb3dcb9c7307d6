package io.kodama.platform.image;

import java.awt.image.BufferedImage;
import java.awt.image.ComponentColorModel;
import java.awt.image.DataBufferByte;
import java.awt.image.PixelInterleavedSampleModel;
import java.awt.image.Raster;
import java.awt.image.WritableRaster;
import java.util.stream.IntStream;

/**
 * Downscales a photo by averaging source pixels, in the camera's colour space. Converting the
 * colour space first takes seconds for 12 megapixels.
 */
final class Reduction {

  private Reduction() {}

  /**
   * Returns the downscaled image. Images that are not opaque with whole-byte samples are returned
   * unchanged.
   *
   * @param width the target width, at most that of the image
   * @param height the target height, at most that of the image
   */
  static BufferedImage of(BufferedImage image, int width, int height) {
    Raster all = image.getRaster();
    boolean isPlain =
        image.getColorModel() instanceof ComponentColorModel colours
            && !colours.hasAlpha()
            && all.getDataBuffer() instanceof DataBufferByte buffer
            && buffer.getOffset() == 0
            && all.getParent() == null
            && all.getSampleModel() instanceof PixelInterleavedSampleModel;
    if (!isPlain || (width == image.getWidth() && height == image.getHeight())) {
      return image;
    }
    WritableRaster fewer =
        Raster.createWritableRaster(
            all.getSampleModel().createCompatibleSampleModel(width, height), null);
    reduce(all, fewer);
    return new BufferedImage(image.getColorModel(), fewer, false, null);
  }

  private static void reduce(Raster all, WritableRaster fewer) {
    byte[] from = ((DataBufferByte) all.getDataBuffer()).getData();
    byte[] to = ((DataBufferByte) fewer.getDataBuffer()).getData();
    PixelInterleavedSampleModel model = (PixelInterleavedSampleModel) all.getSampleModel();
    int pixel = model.getPixelStride();
    int line = model.getScanlineStride();
    int width = fewer.getWidth();
    int[] edges = edges(all.getWidth(), width);
    int[] rows = edges(all.getHeight(), fewer.getHeight());
    int[] sums = new int[width * pixel];
    for (int y = 0; y < rows.length - 1; y++) {
      for (int row = rows[y]; row < rows[y + 1]; row++) {
        for (int part = 0; part < pixel; part++) {
          add(from, row * line + part, pixel, edges, sums, part);
        }
      }
      for (int x = 0; x < width; x++) {
        int count = (edges[x + 1] - edges[x]) * (rows[y + 1] - rows[y]);
        for (int part = x * pixel; part < (x + 1) * pixel; part++) {
          to[y * sums.length + part] = (byte) (sums[part] / count);
          sums[part] = 0;
        }
      }
    }
  }

  /**
   * Returns the source coordinate at which each target pixel starts, followed by the end of the
   * last.
   */
  private static int[] edges(int all, int fewer) {
    return IntStream.rangeClosed(0, fewer).map(x -> (int) ((long) x * all / fewer)).toArray();
  }

  /** Adds one channel of a source row to the sums. */
  private static void add(byte[] from, int start, int pixel, int[] edges, int[] sums, int part) {
    int at = start;
    for (int x = 0; x < edges.length - 1; x++) {
      int sum = 0;
      for (int end = start + edges[x + 1] * pixel; at < end; at += pixel) {
        sum += from[at] & 0xFF;
      }
      sums[x * pixel + part] += sum;
    }
  }
}
