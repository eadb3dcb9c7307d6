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
public final class Previews implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Previews.class);

  /** In pixels: for a conversation on a phone, and for a typical window. */
  public static final List<Integer> WIDTHS = List.of(360, 1280);

  static final int WIDEST = 1280;

  /**
   * The timeout for processing an image, and for waiting in the queue. Tests on busy machines raise
   * it.
   */
  private static final Duration PATIENCE =
      Duration.ofSeconds(Long.getLong("kodama.test.preview-seconds", 10));

  /** How long the process stays alive without work. */
  private static final Duration IDLE = Duration.ofMinutes(1);

  private final List<String> decoders;
  private final Duration patience;
  private final Semaphore turn = new Semaphore(1, true);
  private final AtomicLong uses = new AtomicLong();
  private volatile @Nullable PreviewWorker worker;

  /**
   * @param decoders programs that convert HEIC or AVIF to JPEG; the first one installed is used
   */
  public Previews(List<String> decoders) {
    this(decoders, PATIENCE);
  }

  Previews(List<String> decoders, Duration patience) {
    this.decoders = List.copyOf(decoders);
    this.patience = patience;
  }

  /**
   * @param targets the output files by width, widest first; they must exist and be empty
   * @return the size of the image from which the widest thumbnail was generated; empty unless all
   *     were generated, in which case the content of the targets is undefined
   */
  public Optional<PictureSize> make(Path picture, SequencedMap<Integer, Path> targets) {
    try {
      if (!turn.tryAcquire(patience.toMillis(), TimeUnit.MILLISECONDS)) {
        return Optional.empty();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
    try {
      PreviewWorker present = running();
      // On timeout the process is killed, which also ends the blocking read below.
      Thread guard = Thread.ofVirtual().start(() -> endAfter(patience, present));
      try {
        return present.ask(picture, targets);
      } finally {
        guard.interrupt();
      }
    } catch (IOException e) {
      LOG.info("there is no preview of a picture: {}", e.toString());
      stop();
      return Optional.empty();
    } finally {
      used();
    }
  }

  /**
   * Starts the process in advance, for an image that is still being uploaded. Returns immediately,
   * and does nothing while a thumbnail is being generated.
   */
  public void prepare() {
    if (turn.tryAcquire()) {
      try {
        running();
      } catch (IOException e) {
        LOG.debug("the process for previews does not start: {}", e.toString());
      } finally {
        used();
      }
    }
  }

  /** Releases the permit and schedules the idle shutdown. */
  private void used() {
    long use = uses.incrementAndGet();
    turn.release();
    Thread.ofVirtual().name("previews-idle").start(() -> stopUnlessUsed(use));
  }

  private PreviewWorker running() throws IOException {
    PreviewWorker present = worker;
    if (present != null && present.isAlive()) {
      return present;
    }
    stop();
    PreviewWorker started = PreviewWorker.start(decoders);
    worker = started;
    return started;
  }

  private static void endAfter(Duration patience, PreviewWorker worker) {
    try {
      Thread.sleep(patience);
      worker.end();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the request finished in time
    }
  }

  private void stopUnlessUsed(long use) {
    try {
      Thread.sleep(IDLE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (uses.get() == use && turn.tryAcquire()) {
      stop();
      turn.release();
    }
  }

  private void stop() {
    PreviewWorker present = worker;
    if (present != null) {
      present.end();
      worker = null;
    }
  }

  @Override
  public void close() {
    stop();
  }
}
