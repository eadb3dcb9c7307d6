package io.kodama.platform.fileworker;

import io.kodama.platform.document.DocumentFormat;
import io.kodama.platform.document.DocumentText;
import io.kodama.platform.image.ImageSize;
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
 * Generates thumbnails of uploaded images and of the first page of PDFs, or extracts text, in a
 * child process, which a malicious file may crash. The process runs while there is work and handles
 * one file at a time. Thread-safe; blocks.
 */
public final class FileWorker implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(FileWorker.class);

  /**
   * The timeout for processing a file, and for waiting in the queue. Tests on busy machines raise
   * it.
   */
  private static final Duration TIMEOUT =
      Duration.ofSeconds(Long.getLong("kodama.test.preview-seconds", 10));

  /** How long the process stays alive without work. */
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

  /** The exit status of {@code -XX:+ExitOnOutOfMemoryError}. */
  private static final int OUT_OF_MEMORY = 3;

  /** The file needs more memory than the process has, so a retry would fail too. */
  public static final class TooLargeException extends IOException {
    private static final long serialVersionUID = 1L;

    TooLargeException() {
      super("the file worker ran out of memory");
    }
  }

  /** The process was killed because the file took too long. */
  public static final class TimedOutException extends IOException {
    private static final long serialVersionUID = 1L;

    TimedOutException(Duration timeout) {
      super("timed out after %d s".formatted(timeout.toSeconds()));
    }
  }

  private final List<String> decoders;
  private final boolean isTextOnly;
  private final Duration timeout;
  private final Semaphore permit = new Semaphore(1, true);
  private final AtomicLong uses = new AtomicLong();
  private volatile @Nullable WorkerProcess process;

  /**
   * @param decoders programs that convert HEIC or AVIF to JPEG; the first one installed is used
   */
  public FileWorker(List<String> decoders) {
    this(decoders, TIMEOUT);
  }

  public FileWorker(List<String> decoders, Duration timeout) {
    this(decoders, timeout, false);
  }

  private FileWorker(List<String> decoders, Duration timeout, boolean isTextOnly) {
    this.decoders = List.copyOf(decoders);
    this.timeout = timeout;
    this.isTextOnly = isTextOnly;
  }

  /** Returns an instance for {@link #extractText} only. Its process loads no system fonts. */
  public static FileWorker forText(Duration timeout) {
    return new FileWorker(List.of(), timeout, true);
  }

  /**
   * @param targets the output files by width, widest first; they must exist and be empty
   * @return the size of the image from which the widest thumbnail was generated; empty unless all
   *     were generated, in which case the content of the targets is undefined
   * @throws IOException if the process is busy, times out or crashes
   */
  public Optional<ImageSize> generateThumbnails(Path image, SequencedMap<Integer, Path> targets)
      throws IOException {
    return run(current -> current.generateThumbnails(image, targets));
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

  /**
   * Adds the passages of a document to {@code text}, which keeps those that arrived before a
   * failure. A damaged or encrypted file is not a failure.
   *
   * @throws IOException if the process is busy, times out or crashes
   */
  public void extractText(Path file, DocumentFormat format, DocumentText text) throws IOException {
    run(current -> current.extractText(file, format, text));
  }

  private interface Request<T> {
    T sendTo(WorkerProcess process) throws IOException;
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

  private <T> T runInTime(WorkerProcess current, Request<T> request)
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
            : new IOException("the file worker exited with status " + status, e);
      }
    } finally {
      watchdog.interrupt();
    }
    throw new TimedOutException(timeout);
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
        LOG.debug("Failed to start the file worker: {}", e.toString());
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

  private WorkerProcess ensureRunning() throws IOException {
    WorkerProcess current = process;
    if (current != null && current.isAlive()) {
      return current;
    }
    stop();
    WorkerProcess started = WorkerProcess.start(decoders, isTextOnly);
    process = started;
    return started;
  }

  private static void killAfter(Duration timeout, WorkerProcess process) {
    try {
      Thread.sleep(timeout);
      process.kill();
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
    WorkerProcess current = process;
    if (current != null) {
      current.kill();
      process = null;
    }
  }

  @Override
  public void close() {
    stop();
  }
}
