package io.kodama.platform.image;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Generates thumbnails of uploaded images and of the first page of PDFs in a child process, which a
 * malicious file may crash. The process runs while there is work and handles one file at a time.
 * Thread-safe; blocks.
 */
public final class ThumbnailGenerator implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ThumbnailGenerator.class);

  /** In pixels: for a conversation on a phone, and for a typical window. */
  public static final List<Integer> WIDTHS = List.of(360, 1280);

  static final int MAX_WIDTH = 1280;

  /**
   * The timeout for processing an image, and for waiting in the queue. Tests on busy machines raise
   * it.
   */
  private static final Duration TIMEOUT =
      Duration.ofSeconds(Long.getLong("kodama.test.preview-seconds", 10));

  /** How long the process stays alive without work. */
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

  /** The exit status of {@code -XX:+ExitOnOutOfMemoryError}. */
  private static final int OUT_OF_MEMORY = 3;

  /** The image needs more memory than the process has, so a retry would fail too. */
  public static final class TooLargeException extends IOException {
    private static final long serialVersionUID = 1L;

    TooLargeException() {
      super("the thumbnail process ran out of memory");
    }
  }

  private final List<String> decoders;
  private final Duration timeout;
  private final Semaphore permit = new Semaphore(1, true);
  private final AtomicLong uses = new AtomicLong();
  private volatile @Nullable ThumbnailWorker worker;

  /**
   * @param decoders programs that convert HEIC or AVIF to JPEG; the first one installed is used
   */
  public ThumbnailGenerator(List<String> decoders) {
    this(decoders, TIMEOUT);
  }

  public ThumbnailGenerator(List<String> decoders, Duration timeout) {
    this.decoders = List.copyOf(decoders);
    this.timeout = timeout;
  }

  /**
   * @param targets the output files by width, widest first; they must exist and be empty
   * @return the size of the image from which the widest thumbnail was generated; empty unless all
   *     were generated, in which case the content of the targets is undefined
   * @throws IOException if the process is busy, times out or crashes
   */
  public Optional<ImageSize> generate(Path image, SequencedMap<Integer, Path> targets)
      throws IOException {
    return run(current -> current.generate(image, targets));
  }

  /**
   * Writes a copy without metadata for display. Unlike a thumbnail, it keeps transparency,
   * animation and sharp lines.
   *
   * @param target must exist and be empty
   * @return false if the image is unreadable
   * @throws IOException if the process is busy, times out or crashes
   */
  public boolean reencode(Path image, Path target) throws IOException {
    return run(current -> current.reencode(image, target));
  }

  private interface Request<T> {
    T sendTo(ThumbnailWorker worker) throws IOException;
  }

  private <T> T run(Request<T> request) throws IOException {
    try {
      if (!permit.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new IOException(
            "timed out after %d s of waiting for other files".formatted(timeout.toSeconds()));
      }
      try {
        return runInTime(ensureRunning(), request);
      } catch (IOException | InterruptedException e) {
        stop();
        throw e;
      } finally {
        release();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  private <T> T runInTime(ThumbnailWorker current, Request<T> request)
      throws IOException, InterruptedException {
    long deadlineNanos = System.nanoTime() + timeout.toNanos();
    // On timeout the process is killed, which also ends the blocking calls below.
    Thread watchdog = Thread.ofVirtual().start(() -> killAfter(timeout, current));
    try {
      T result = request.sendTo(current);
      if (System.nanoTime() - deadlineNanos < 0) {
        return result;
      }
    } catch (IOException e) {
      int status = current.process().waitFor();
      if (System.nanoTime() - deadlineNanos < 0) {
        throw status == OUT_OF_MEMORY
            ? new TooLargeException()
            : new IOException("the thumbnail process exited with status " + status, e);
      }
    } finally {
      watchdog.interrupt();
    }
    throw new IOException("timed out after %d s".formatted(timeout.toSeconds()));
  }

  /**
   * Starts the process in advance, for an image that is still being uploaded. Returns immediately,
   * and does nothing while a thumbnail is being generated.
   */
  public void prepare() {
    if (permit.tryAcquire()) {
      try {
        ensureRunning();
      } catch (IOException e) {
        LOG.debug("Failed to start the thumbnail process: {}", e.toString());
      } finally {
        release();
      }
    }
  }

  /** Releases the permit and schedules the idle shutdown. */
  private void release() {
    long use = uses.incrementAndGet();
    permit.release();
    Thread.ofVirtual().name("previews-idle").start(() -> stopIfIdle(use));
  }

  private ThumbnailWorker ensureRunning() throws IOException {
    ThumbnailWorker current = worker;
    if (current != null && current.isAlive()) {
      return current;
    }
    stop();
    ThumbnailWorker started = ThumbnailWorker.start(decoders);
    worker = started;
    return started;
  }

  private static void killAfter(Duration timeout, ThumbnailWorker worker) {
    try {
      Thread.sleep(timeout);
      worker.kill();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the request finished in time
    }
  }

  private void stopIfIdle(long use) {
    try {
      Thread.sleep(IDLE_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (uses.get() == use && permit.tryAcquire()) {
      stop();
      permit.release();
    }
  }

  private void stop() {
    ThumbnailWorker current = worker;
    if (current != null) {
      current.kill();
      worker = null;
    }
  }

  @Override
  public void close() {
    stop();
  }
}
