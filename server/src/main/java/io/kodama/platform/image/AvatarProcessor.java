package io.kodama.platform.image;

import java.awt.Rectangle;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.MemoryCacheImageInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates avatars: the centre square of a PNG, JPEG, WebP or GIF (its first frame), as a JPEG
 * without metadata. Thread-safe. A malicious image can exhaust time and memory, so the server uses
 * this class only through {@code platform.fileworker.IconConverter}.
 */
public final class AvatarProcessor {

  private static final Logger LOG = LoggerFactory.getLogger(AvatarProcessor.class);

  /** The side of a small avatar in pixels, for lists. */
  public static final int SMALL_SIDE = 96;

  /** The side of a large avatar in pixels, for a user's profile. */
  public static final int LARGE_SIDE = 384;

  /** Sufficient for current phone cameras. */
  public static final int MAX_PIXELS = 25_000_000;

  /** The side at which the source is read, so that each pixel of the large avatar averages nine. */
  private static final int DECODE_SIDE = 3 * LARGE_SIDE;

  private final int maxPixels;

  /**
   * @param maxPixels applies if it is below {@link #MAX_PIXELS}
   */
  public AvatarProcessor(int maxPixels) {
    this.maxPixels = Math.min(maxPixels, MAX_PIXELS);
  }

  /** The result of processing an image. */
  public sealed interface Outcome {

    record Processed(ByteBuffer small, ByteBuffer large) implements Outcome {}

    /** The data is not an image, has an unsupported format, or is corrupt. */
    record InvalidImage() implements Outcome {}

    /** The image has too many pixels. */
    record TooLarge() implements Outcome {}
  }

  /** Never throws because of the content. */
  public Outcome process(byte[] bytes) {
    Optional<ImageFormat> format = ImageFormat.detect(bytes);
    if (format.isEmpty()) {
      return new Outcome.InvalidImage();
    }
    try {
      return createSquares(bytes, format.get());
    } catch (IOException | RuntimeException | StackOverflowError e) {
      LOG.debug("Failed to read an image: {}", e.toString());
      return new Outcome.InvalidImage();
    }
  }

  private Outcome createSquares(byte[] bytes, ImageFormat format) throws IOException {
    ImageReader reader = ImageIO.getImageReadersByFormatName(format.formatName()).next();
    BufferedImage center;
    try (ImageInputStream in = stream(bytes)) {
      reader.setInput(in, true, true);
      int width = reader.getWidth(0);
      int height = reader.getHeight(0);
      if ((long) width * height > maxPixels) {
        return new Outcome.TooLarge();
      }
      int side = Math.min(width, height);
      int step = Math.max(1, side / DECODE_SIDE);
      ImageReadParam readParam = reader.getDefaultReadParam();
      readParam.setSourceRegion(new Rectangle((width - side) / 2, (height - side) / 2, side, side));
      readParam.setSourceSubsampling(step, step, 0, 0);
      center = reader.read(0, readParam);
    } finally {
      reader.dispose();
    }
    RgbImage large =
        RgbImage.of(center)
            .cropToSquare()
            .scaleToWidth(LARGE_SIDE)
            .applyOrientation(ExifOrientation.of(stream(bytes), format));
    return new Outcome.Processed(large.scaleToWidth(SMALL_SIDE).toJpeg(), large.toJpeg());
  }

  private static ImageInputStream stream(byte[] bytes) {
    return new MemoryCacheImageInputStream(new ByteArrayInputStream(bytes));
  }
}
