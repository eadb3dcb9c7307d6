package io.kodama.platform.image;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.MemoryCacheImageInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts a PNG, JPEG, WebP or GIF into a custom emoji or another inline image: downscaled, with
 * transparency preserved and metadata removed. An animated image keeps its size and frames.
 * Thread-safe. A malicious image can exhaust time and memory, so the server uses this class only
 * through {@code platform.fileworker.IconConverter}.
 */
public final class EmojiImageProcessor {

  /** The length of the longer side in pixels, sufficient for high-density screens. */
  public static final int MAX_SIDE = 128;

  /** The maximum width and height of an animated image. */
  public static final int MAX_ANIMATED_SIDE = 512;

  /** The maximum size before downscaling, which bounds memory use. */
  private static final int MAX_PIXELS = 16_000_000;

  private static final int OPAQUE = 0xFF;

  private static final Logger LOG = LoggerFactory.getLogger(EmojiImageProcessor.class);

  private final int maxPixels;
  private final int maxSide;
  private final int maxAnimatedSide;

  /**
   * @param maxPixels applies if it is below 16 million
   */
  public EmojiImageProcessor(int maxPixels) {
    this(maxPixels, MAX_SIDE, MAX_ANIMATED_SIDE);
  }

  EmojiImageProcessor(int maxSide, int maxAnimatedSide) {
    this(MAX_PIXELS, maxSide, maxAnimatedSide);
  }

  private EmojiImageProcessor(int maxPixels, int maxSide, int maxAnimatedSide) {
    this.maxPixels = Math.min(maxPixels, MAX_PIXELS);
    this.maxSide = maxSide;
    this.maxAnimatedSide = maxAnimatedSide;
  }

  /** The result of processing an image. */
  public sealed interface Outcome {

    record Processed(ByteBuffer bytes, String contentType) implements Outcome {}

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
      Optional<AnimatedImage> animated = AnimatedImage.of(bytes, format.get());
      if (animated.isPresent()) {
        return Math.max(animated.get().width(), animated.get().height()) > maxAnimatedSide
            ? new Outcome.TooLarge()
            : new Outcome.Processed(animated.get().bytes(), mediaType(format.get()));
      }
      return processStill(bytes, format.get());
    } catch (IOException | RuntimeException | StackOverflowError e) {
      LOG.debug("Failed to read an image: {}", e.toString());
      return new Outcome.InvalidImage();
    }
  }

  private static String mediaType(ImageFormat format) {
    return "image/" + format.formatName();
  }

  private Outcome processStill(byte[] bytes, ImageFormat format) throws IOException {
    Iterator<ImageReader> readers = ImageIO.getImageReadersByFormatName(format.formatName());
    ImageReader reader = readers.next();
    BufferedImage image;
    try (ImageInputStream in = stream(bytes)) {
      reader.setInput(in, true, true);
      int width = reader.getWidth(0);
      int height = reader.getHeight(0);
      if ((long) width * height > maxPixels) {
        return new Outcome.TooLarge();
      }
      int step = Math.max(1, Math.min(width, height) / (3 * maxSide));
      ImageReadParam readParam = reader.getDefaultReadParam();
      readParam.setSourceSubsampling(step, step, 0, 0);
      image = reader.read(0, readParam);
    } finally {
      reader.dispose();
    }
    int orientation = ExifOrientation.of(stream(bytes), format);
    if (format == ImageFormat.JPEG) {
      int maxWidth = Math.max(1, maxSide * image.getWidth() / longerSide(image));
      ByteBuffer encoded =
          RgbImage.of(image).scaleToWidth(maxWidth).applyOrientation(orientation).toJpeg();
      return new Outcome.Processed(encoded, mediaType(ImageFormat.JPEG));
    }
    return new Outcome.Processed(png(downscale(image, orientation)), mediaType(ImageFormat.PNG));
  }

  private static ImageInputStream stream(byte[] bytes) {
    return new MemoryCacheImageInputStream(new ByteArrayInputStream(bytes));
  }

  private static int longerSide(BufferedImage image) {
    return Math.max(image.getWidth(), image.getHeight());
  }

  /**
   * Applies the orientation, and downscales by averaging source pixels, weighting colours by their
   * opacity.
   */
  private BufferedImage downscale(BufferedImage image, int orientation) {
    boolean isSwapped = ExifOrientation.swapsDimensions(orientation);
    int sourceWidth = isSwapped ? image.getHeight() : image.getWidth();
    int sourceHeight = isSwapped ? image.getWidth() : image.getHeight();
    int longer = Math.max(maxSide, longerSide(image));
    int width = Math.max(1, sourceWidth * maxSide / longer);
    int height = Math.max(1, sourceHeight * maxSide / longer);
    int[] colours =
        ExifOrientation.apply(
            orientation, RgbImage.toArgb(image), image.getWidth(), image.getHeight());
    BufferedImage scaled = new BufferedImage(width, height, BufferedImage.TYPE_INT_ARGB);
    for (int y = 0; y < height; y++) {
      for (int x = 0; x < width; x++) {
        int fromX = x * sourceWidth / width;
        int toX = Math.max(fromX + 1, (x + 1) * sourceWidth / width);
        int fromY = y * sourceHeight / height;
        int toY = Math.max(fromY + 1, (y + 1) * sourceHeight / height);
        scaled.setRGB(x, y, mean(colours, sourceWidth, fromX, toX, fromY, toY));
      }
    }
    return scaled;
  }

  private static int mean(int[] colours, int sourceWidth, int fromX, int toX, int fromY, int toY) {
    long alpha = 0;
    long red = 0;
    long green = 0;
    long blue = 0;
    for (int y = fromY; y < toY; y++) {
      for (int x = fromX; x < toX; x++) {
        int colour = colours[y * sourceWidth + x];
        int opacity = colour >>> 24;
        alpha += opacity;
        red += (long) opacity * ((colour >> 16) & OPAQUE);
        green += (long) opacity * ((colour >> 8) & OPAQUE);
        blue += (long) opacity * (colour & OPAQUE);
      }
    }
    if (alpha == 0) {
      return 0;
    }
    long count = (long) (toX - fromX) * (toY - fromY);
    return (int)
        (((alpha / count) << 24) | ((red / alpha) << 16) | ((green / alpha) << 8) | (blue / alpha));
  }

  private static ByteBuffer png(BufferedImage image) {
    return ByteBuffer.wrap(PngEncoder.encode(image)).asReadOnlyBuffer();
  }
}
