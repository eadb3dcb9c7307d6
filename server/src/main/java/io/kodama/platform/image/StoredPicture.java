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

/** Decodes an image file of a supported {@link Format} at the resolution needed for thumbnails. */
final class StoredPicture {

  /**
   * More than any camera produces. A file of a few kilobytes can declare a thousand times as many.
   */
  private static final long MAX_PIXELS = 200_000_000;

  private StoredPicture() {}

  /**
   * Decodes the image and applies its Exif orientation. Returns empty if it has too many pixels.
   */
  static Optional<Pixels> read(Path file, Format format) throws IOException {
    return read(file, format, Orientation.of(new FileImageInputStream(file.toFile()), format));
  }

  /**
   * Decodes the image and applies the given orientation.
   *
   * @param orientation the Exif orientation, 1 to 8
   */
  static Optional<Pixels> read(Path file, Format format, int orientation) throws IOException {
    ImageReader reader = ImageIO.getImageReadersByFormatName(format.reader()).next();
    try (FileImageInputStream in = new FileImageInputStream(file.toFile())) {
      reader.setInput(in, true, true);
      int width = reader.getWidth(0);
      int height = reader.getHeight(0);
      if ((long) width * height > MAX_PIXELS) {
        return Optional.empty();
      }
      // Subsample so that each pixel of the widest thumbnail still averages four.
      int step = Math.max(1, Math.min(width, height) / (2 * Previews.WIDEST));
      ImageReadParam wanted = reader.getDefaultReadParam();
      wanted.setSourceSubsampling(step, step, 0, 0);
      ownColours(reader).ifPresent(wanted::setDestinationType);
      BufferedImage image = reader.read(0, wanted);
      return Optional.of(
          Pixels.onContrastingBackground(atMostWidest(image, Orientation.isOnItsSide(orientation)))
              .upright(orientation));
    } finally {
      reader.dispose();
    }
  }

  private static BufferedImage atMostWidest(BufferedImage image, boolean isOnItsSide) {
    int width = image.getWidth();
    int height = image.getHeight();
    int shown = isOnItsSide ? height : width;
    return shown <= Previews.WIDEST
        ? image
        : Reduction.of(image, reduced(width, shown), reduced(height, shown));
  }

  private static int reduced(int side, int shown) {
    return Math.max(1, Math.round((float) side * Previews.WIDEST / shown));
  }

  /**
   * Returns the image type for the camera's colour space, if there is one. Otherwise the reader
   * would convert every pixel.
   */
  private static Optional<ImageTypeSpecifier> ownColours(ImageReader reader) throws IOException {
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
