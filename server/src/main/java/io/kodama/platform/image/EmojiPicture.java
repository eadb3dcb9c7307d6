package io.kodama.platform.image;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.MemoryCacheImageInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts a PNG, JPEG, WebP or GIF into a custom emoji image: downscaled, with transparency
 * preserved and metadata removed. An animated image keeps its size and frames. Thread-safe; blocks,
 * and processes one image at a time.
 */
public final class EmojiPicture {

  /** The length of the longer side in pixels, sufficient for high-density screens. */
  public static final int SIDE = 128;

  /** The maximum width and height of an animated image. */
  public static final int MOVING_SIDE = 512;

  /** The maximum size before downscaling, which bounds memory use. */
  private static final int MAX_PIXELS = 16_000_000;

  private static final int OPAQUE = 0xFF;

  private static final Logger LOG = LoggerFactory.getLogger(EmojiPicture.class);

  private final Semaphore turn = new Semaphore(1, true);

  /** The result of processing an image. */
  public sealed interface Outcome {

    record Made(ByteBuffer bytes, String contentType) implements Outcome {}

    /** The data is not an image, has an unsupported format, or is corrupt. */
    record NoPicture() implements Outcome {}

    /** The image has too many pixels. */
    record TooLarge() implements Outcome {}
  }

  /** Never throws because of the content. */
  public Outcome make(byte[] bytes) {
    Optional<Format> format = Format.of(bytes);
    if (format.isEmpty()) {
      return new Outcome.NoPicture();
    }
    turn.acquireUninterruptibly();
    try {
      Optional<Moving> moving = Moving.of(bytes, format.get());
      if (moving.isPresent()) {
        return Math.max(moving.get().width(), moving.get().height()) > MOVING_SIDE
            ? new Outcome.TooLarge()
            : new Outcome.Made(moving.get().bytes(), type(format.get()));
      }
      return still(bytes, format.get());
    } catch (IOException | RuntimeException | StackOverflowError | OutOfMemoryError e) {
      LOG.debug("a picture cannot be read: {}", e.toString());
      return new Outcome.NoPicture();
    } finally {
      turn.release();
    }
  }

  private static String type(Format format) {
    return "image/" + format.reader();
  }

  private static Outcome still(byte[] bytes, Format format) throws IOException {
    Iterator<ImageReader> readers = ImageIO.getImageReadersByFormatName(format.reader());
    ImageReader reader = readers.next();
    BufferedImage image;
    try (ImageInputStream in = stream(bytes)) {
      reader.setInput(in, true, true);
      int width = reader.getWidth(0);
      int height = reader.getHeight(0);
      if ((long) width * height > MAX_PIXELS) {
        return new Outcome.TooLarge();
      }
      int step = Math.max(1, Math.min(width, height) / (3 * SIDE));
      ImageReadParam wanted = reader.getDefaultReadParam();
      wanted.setSourceSubsampling(step, step, 0, 0);
      image = reader.read(0, wanted);
    } finally {
      reader.dispose();
    }
    if (format == Format.JPEG) {
      int widest = Math.max(1, SIDE * image.getWidth() / longer(image));
      ByteBuffer made =
          Pixels.of(image).atMost(widest).upright(Orientation.of(stream(bytes), format)).jpeg();
      return new Outcome.Made(made, type(Format.JPEG));
    }
    return new Outcome.Made(png(small(image)), type(Format.PNG));
  }

  private static ImageInputStream stream(byte[] bytes) {
    return new MemoryCacheImageInputStream(new ByteArrayInputStream(bytes));
  }

  private static int longer(BufferedImage image) {
    return Math.max(image.getWidth(), image.getHeight());
  }

  /** Downscales by averaging source pixels, weighting colours by their opacity. */
  private static BufferedImage small(BufferedImage image) {
    int wide = image.getWidth();
    int high = image.getHeight();
    int longer = Math.max(SIDE, longer(image));
    int width = Math.max(1, wide * SIDE / longer);
    int height = Math.max(1, high * SIDE / longer);
    int[] colours = Pixels.seeThrough(image);
    BufferedImage small = new BufferedImage(width, height, BufferedImage.TYPE_INT_ARGB);
    for (int y = 0; y < height; y++) {
      for (int x = 0; x < width; x++) {
        int fromX = x * wide / width;
        int toX = Math.max(fromX + 1, (x + 1) * wide / width);
        int fromY = y * high / height;
        int toY = Math.max(fromY + 1, (y + 1) * high / height);
        small.setRGB(x, y, mean(colours, wide, fromX, toX, fromY, toY));
      }
    }
    return small;
  }

  private static int mean(int[] colours, int wide, int fromX, int toX, int fromY, int toY) {
    long alpha = 0;
    long red = 0;
    long green = 0;
    long blue = 0;
    for (int y = fromY; y < toY; y++) {
      for (int x = fromX; x < toX; x++) {
        int colour = colours[y * wide + x];
        int seen = colour >>> 24;
        alpha += seen;
        red += (long) seen * ((colour >> 16) & OPAQUE);
        green += (long) seen * ((colour >> 8) & OPAQUE);
        blue += (long) seen * (colour & OPAQUE);
      }
    }
    if (alpha == 0) {
      return 0;
    }
    long count = (long) (toX - fromX) * (toY - fromY);
    return (int)
        (((alpha / count) << 24) | ((red / alpha) << 16) | ((green / alpha) << 8) | (blue / alpha));
  }

  private static ByteBuffer png(BufferedImage image) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    if (!ImageIO.write(image, "png", bytes)) {
      throw new IOException("every Java runtime writes PNG");
    }
    return ByteBuffer.wrap(bytes.toByteArray()).asReadOnlyBuffer();
  }
}
