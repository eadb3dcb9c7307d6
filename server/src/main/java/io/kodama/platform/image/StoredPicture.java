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

/** A picture of a {@link Format}, as large as smaller ones need it. */
final class StoredPicture {

  /** More than any camera has; a file of some kilobytes can claim a thousand times that. */
  private static final long MAX_PIXELS = 200_000_000;

  private StoredPicture() {}

  /** Turned as the camera was held; empty where it has too many pixels. */
  static Optional<Pixels> read(Path file, Format format) throws IOException {
    return read(file, format, Orientation.of(new FileImageInputStream(file.toFile()), format));
  }

  /**
   * The same where it is known how it is to be turned.
   *
   * @param orientation 1 to 8, as Exif counts them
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
      // Enough for each pixel of the widest to be a mean of four.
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

  /** Those of the camera, where it has some: the reader would work out others for every pixel. */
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
