package io.kodama.platform.image;

import java.awt.Rectangle;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.MemoryCacheImageInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates avatars: the centre square of a PNG, JPEG, WebP or GIF (its first frame), as a JPEG
 * without metadata. Thread-safe; blocks.
 *
 * <p>Images are processed one at a time to bound memory use, which is about four bytes times {@link
 * #MAX_PIXELS}.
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

  private final Semaphore permit = new Semaphore(1, true);
  private final Duration timeout;

  /**
   * @param timeout the timeout for processing an image, and for waiting in the queue
   */
  public AvatarProcessor(Duration timeout) {
    this.timeout = timeout;
  }

  /** The result of processing an image. */
  public sealed interface Outcome {

    record Processed(ByteBuffer small, ByteBuffer large) implements Outcome {}

    /** The data is not an image, has an unsupported format, or is corrupt. */
    record InvalidImage() implements Outcome {}

    /** The image has more than {@link #MAX_PIXELS}. */
    record TooLarge() implements Outcome {}

    /** Waiting or processing timed out. */
    record Busy() implements Outcome {}
  }

  /** Never throws because of the content. */
  public Outcome process(byte[] bytes) throws InterruptedException {
    Optional<ImageFormat> format = ImageFormat.detect(bytes);
    if (format.isEmpty()) {
      return new Outcome.InvalidImage();
    }
    if (!permit.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
      return new Outcome.Busy();
    }
    // The permit is held until the work ends, even if the caller has timed out.
    CompletableFuture<Outcome> result = new CompletableFuture<>();
    Thread.ofPlatform()
        .name("picture")
        .daemon()
        .start(
            () -> {
              try {
                result.complete(createSquares(bytes, format.get()));
              } catch (IOException | RuntimeException | StackOverflowError | OutOfMemoryError e) {
                LOG.debug("Failed to read an image: {}", e.toString());
                result.complete(new Outcome.InvalidImage());
              } finally {
                permit.release();
              }
            });
    try {
      return result.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      return new Outcome.Busy();
    } catch (ExecutionException e) {
      throw new IllegalStateException("unexpected image processing failure", e);
    }
  }

  private static Outcome createSquares(byte[] bytes, ImageFormat format) throws IOException {
    ImageReader reader = ImageIO.getImageReadersByFormatName(format.formatName()).next();
    BufferedImage center;
    try (ImageInputStream in = stream(bytes)) {
      reader.setInput(in, true, true);
      int width = reader.getWidth(0);
      int height = reader.getHeight(0);
      if ((long) width * height > MAX_PIXELS) {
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
