package io.kodama.platform.image;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.stream.FileImageInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The display size of an image in pixels, after applying its Exif orientation. Only the header is
 * read, whatever the decoded size would be.
 */
public record ImageSize(int width, int height) {

  private static final Logger LOG = LoggerFactory.getLogger(ImageSize.class);

  /**
   * Returns empty if the file is corrupt or is not a PNG, JPEG, WebP or GIF. Never throws because
   * of the content.
   */
  public static Optional<ImageSize> of(Path file) {
    try {
      Optional<ImageFormat> format = format(file);
      return format.isEmpty() ? Optional.empty() : Optional.of(read(file, format.get()));
    } catch (IOException | RuntimeException | StackOverflowError e) {
      LOG.debug("Failed to read the dimensions of an image: {}", e.toString());
      return Optional.empty();
    }
  }

  private static Optional<ImageFormat> format(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return ImageFormat.detect(in.readNBytes(ImageFormat.SIGNATURE_BYTES));
    }
  }

  private static ImageSize read(Path file, ImageFormat format) throws IOException {
    ImageReader reader = ImageIO.getImageReadersByFormatName(format.formatName()).next();
    try (FileImageInputStream in = new FileImageInputStream(file.toFile())) {
      reader.setInput(in, true, true);
      int width = reader.getWidth(0);
      int height = reader.getHeight(0);
      int orientation = ExifOrientation.of(new FileImageInputStream(file.toFile()), format);
      return ExifOrientation.swapsDimensions(orientation)
          ? new ImageSize(height, width)
          : new ImageSize(width, height);
    } finally {
      reader.dispose();
    }
  }
}
