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
public final class SquarePictures {

  private static final Logger LOG = LoggerFactory.getLogger(SquarePictures.class);

  /** The side of a small avatar in pixels, for lists. */
  public static final int SMALL = 96;

  /** The side of a large avatar in pixels, for a user's profile. */
  public static final int LARGE = 384;

  /** Sufficient for current phone cameras. */
  public static final int MAX_PIXELS = 25_000_000;

  /** The side at which the source is read, so that each pixel of the large avatar averages nine. */
  private static final int READ = 3 * LARGE;

  private final Semaphore turn = new Semaphore(1, true);
  private final Duration patience;

  /**
   * @param patience the timeout for processing an image, and for waiting in the queue
   */
  public SquarePictures(Duration patience) {
    this.patience = patience;
  }

  /** The result of processing an image. */
  public sealed interface Outcome {

    record Made(ByteBuffer small, ByteBuffer large) implements Outcome {}

    /** The data is not an image, has an unsupported format, or is corrupt. */
    record NoPicture() implements Outcome {}

    /** The image has more than {@link #MAX_PIXELS}. */
    record TooLarge() implements Outcome {}

    /** Waiting or processing timed out. */
    record Busy() implements Outcome {}
  }

  /** Never throws because of the content. */
  public Outcome make(byte[] bytes) throws InterruptedException {
    Optional<Format> format = Format.of(bytes);
    if (format.isEmpty()) {
      return new Outcome.NoPicture();
    }
    if (!turn.tryAcquire(patience.toMillis(), TimeUnit.MILLISECONDS)) {
      return new Outcome.Busy();
    }
    // The permit is held until the work ends, even if the caller has timed out.
    CompletableFuture<Outcome> made = new CompletableFuture<>();
    Thread.ofPlatform()
        .name("picture")
        .daemon()
        .start(
            () -> {
              try {
                made.complete(squares(bytes, format.get()));
              } catch (IOException | RuntimeException | StackOverflowError | OutOfMemoryError e) {
                LOG.debug("a picture cannot be read: {}", e.toString());
                made.complete(new Outcome.NoPicture());
              } finally {
                turn.release();
              }
            });
    try {
      return made.get(patience.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      return new Outcome.Busy();
    } catch (ExecutionException e) {
      throw new IllegalStateException("a picture is never completed with a failure", e);
    }
  }

  private static Outcome squares(byte[] bytes, Format format) throws IOException {
    ImageReader reader = ImageIO.getImageReadersByFormatName(format.reader()).next();
    BufferedImage middle;
    try (ImageInputStream in = stream(bytes)) {
      reader.setInput(in, true, true);
      int width = reader.getWidth(0);
      int height = reader.getHeight(0);
      if ((long) width * height > MAX_PIXELS) {
        return new Outcome.TooLarge();
      }
      int side = Math.min(width, height);
      int step = Math.max(1, side / READ);
      ImageReadParam wanted = reader.getDefaultReadParam();
      wanted.setSourceRegion(new Rectangle((width - side) / 2, (height - side) / 2, side, side));
      wanted.setSourceSubsampling(step, step, 0, 0);
      middle = reader.read(0, wanted);
    } finally {
      reader.dispose();
    }
    Pixels large =
        Pixels.of(middle).square().atMost(LARGE).upright(Orientation.of(stream(bytes), format));
    return new Outcome.Made(large.atMost(SMALL).jpeg(), large.jpeg());
  }

  private static ImageInputStream stream(byte[] bytes) {
    return new MemoryCacheImageInputStream(new ByteArrayInputStream(bytes));
  }
}
