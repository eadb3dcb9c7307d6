package io.kodama.platform.image;

import java.awt.color.ColorSpace;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.ImageTypeSpecifier;
import javax.imageio.stream.FileImageInputStream;

/**
 * Decodes an image file of a supported {@link ImageFormat} at the resolution needed for thumbnails.
 */
final class ThumbnailSourceReader {

  /**
   * More than any camera produces. A file of a few kilobytes can declare a thousand times as many.
   */
  private static final long MAX_PIXELS = 200_000_000;

  private ThumbnailSourceReader() {}

  /**
   * Decodes the image and applies its Exif orientation. Returns empty if it has too many pixels.
   */
  static Optional<RgbImage> read(Path file, ImageFormat format) throws IOException {
    return read(file, format, ExifOrientation.of(new FileImageInputStream(file.toFile()), format));
  }

  /**
   * Decodes the image and applies the given orientation.
   *
   * @param orientation the Exif orientation, 1 to 8
   */
  static Optional<RgbImage> read(Path file, ImageFormat format, int orientation)
      throws IOException {
    ImageReader reader = ImageIO.getImageReadersByFormatName(format.formatName()).next();
    try (FileImageInputStream in = new FileImageInputStream(file.toFile())) {
      reader.setInput(in, true, true);
      int width = reader.getWidth(0);
      int height = reader.getHeight(0);
      if ((long) width * height > MAX_PIXELS) {
        return Optional.empty();
      }
      // Subsample so that each pixel of the widest thumbnail still averages four.
      int step = Math.max(1, Math.min(width, height) / (2 * ThumbnailRenderer.MAX_WIDTH));
      ImageReadParam readParam = reader.getDefaultReadParam();
      readParam.setSourceSubsampling(step, step, 0, 0);
      nativeImageType(reader).ifPresent(readParam::setDestinationType);
      BufferedImage image = reader.read(0, readParam);
      return Optional.of(
          RgbImage.onContrastingBackground(
                  scaleToMaxWidth(image, ExifOrientation.swapsDimensions(orientation)))
              .applyOrientation(orientation));
    } finally {
      reader.dispose();
    }
  }

  private static BufferedImage scaleToMaxWidth(BufferedImage image, boolean swapsDimensions) {
    int width = image.getWidth();
    int height = image.getHeight();
    int displayWidth = swapsDimensions ? height : width;
    return displayWidth <= ThumbnailRenderer.MAX_WIDTH
        ? image
        : ImageDownscaler.downscale(
            image, scaledSide(width, displayWidth), scaledSide(height, displayWidth));
  }

  private static int scaledSide(int side, int displayWidth) {
    return Math.max(1, Math.round((float) side * ThumbnailRenderer.MAX_WIDTH / displayWidth));
  }

  /**
   * Returns the image type for the camera's colour space, if there is one. Otherwise the reader
   * would convert every pixel.
   */
  private static Optional<ImageTypeSpecifier> nativeImageType(ImageReader reader)
      throws IOException {
    for (var types = reader.getImageTypes(0); types.hasNext(); ) {
      ImageTypeSpecifier type = types.next();
      ColorSpace space = type.getColorModel().getColorSpace();
      if (space.getType() == ColorSpace.TYPE_RGB && !space.isCS_sRGB()) {
        return Optional.of(type);
      }
    }
    return Optional.empty();
  }
}
