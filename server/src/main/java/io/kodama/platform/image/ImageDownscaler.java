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
final class ImageDownscaler {

  private ImageDownscaler() {}

  /**
   * Returns the downscaled image. Images that are not opaque with whole-byte samples are returned
   * unchanged.
   *
   * @param width the target width, at most that of the image
   * @param height the target height, at most that of the image
   */
  static BufferedImage downscale(BufferedImage image, int width, int height) {
    Raster source = image.getRaster();
    boolean isPlain =
        image.getColorModel() instanceof ComponentColorModel colours
            && !colours.hasAlpha()
            && source.getDataBuffer() instanceof DataBufferByte buffer
            && buffer.getOffset() == 0
            && source.getParent() == null
            && source.getSampleModel() instanceof PixelInterleavedSampleModel;
    if (!isPlain || (width == image.getWidth() && height == image.getHeight())) {
      return image;
    }
    WritableRaster target =
        Raster.createWritableRaster(
            source.getSampleModel().createCompatibleSampleModel(width, height), null);
    reduce(source, target);
    return new BufferedImage(image.getColorModel(), target, false, null);
  }

  private static void reduce(Raster source, WritableRaster target) {
    byte[] from = ((DataBufferByte) source.getDataBuffer()).getData();
    byte[] to = ((DataBufferByte) target.getDataBuffer()).getData();
    PixelInterleavedSampleModel model = (PixelInterleavedSampleModel) source.getSampleModel();
    int pixelStride = model.getPixelStride();
    int scanlineStride = model.getScanlineStride();
    int width = target.getWidth();
    int[] edges = edges(source.getWidth(), width);
    int[] rows = edges(source.getHeight(), target.getHeight());
    int[] sums = new int[width * pixelStride];
    for (int y = 0; y < rows.length - 1; y++) {
      for (int row = rows[y]; row < rows[y + 1]; row++) {
        for (int channel = 0; channel < pixelStride; channel++) {
          accumulate(from, row * scanlineStride + channel, pixelStride, edges, sums, channel);
        }
      }
      for (int x = 0; x < width; x++) {
        int count = (edges[x + 1] - edges[x]) * (rows[y + 1] - rows[y]);
        for (int channel = x * pixelStride; channel < (x + 1) * pixelStride; channel++) {
          to[y * sums.length + channel] = (byte) (sums[channel] / count);
          sums[channel] = 0;
        }
      }
    }
  }

  /**
   * Returns the source coordinate at which each target pixel starts, followed by the end of the
   * last.
   */
  private static int[] edges(int source, int target) {
    return IntStream.rangeClosed(0, target).map(x -> (int) ((long) x * source / target)).toArray();
  }

  /** Adds one channel of a source row to the sums. */
  private static void accumulate(
      byte[] from, int start, int pixelStride, int[] edges, int[] sums, int channel) {
    int at = start;
    for (int x = 0; x < edges.length - 1; x++) {
      int sum = 0;
      for (int end = start + edges[x + 1] * pixelStride; at < end; at += pixelStride) {
        sum += from[at] & 0xFF;
      }
      sums[x * pixelStride + channel] += sum;
    }
  }
}
