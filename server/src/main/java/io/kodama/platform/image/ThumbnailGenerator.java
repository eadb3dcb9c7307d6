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
 * malicious file may crash. The process runs while there is work and handles one file at a time. A
 * file that would wait too long gets no thumbnail. Thread-safe; blocks.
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

  ThumbnailGenerator(List<String> decoders, Duration timeout) {
    this.decoders = List.copyOf(decoders);
    this.timeout = timeout;
  }

  /**
   * @param targets the output files by width, widest first; they must exist and be empty
   * @return the size of the image from which the widest thumbnail was generated; empty unless all
   *     were generated, in which case the content of the targets is undefined
   */
  public Optional<ImageSize> generate(Path image, SequencedMap<Integer, Path> targets) {
    try {
      if (!permit.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        return Optional.empty();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
    try {
      ThumbnailWorker current = ensureRunning();
      // On timeout the process is killed, which also ends the blocking read below.
      Thread watchdog = Thread.ofVirtual().start(() -> killAfter(timeout, current));
      try {
        return current.generate(image, targets);
      } finally {
        watchdog.interrupt();
      }
    } catch (IOException e) {
      LOG.info("Failed to generate a thumbnail: {}", e.toString());
      stop();
      return Optional.empty();
    } finally {
      release();
    }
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
