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
 * Smaller pictures of those that people send, and of the first page of a PDF, made by a process
 * beside this one that may die of them. It runs while there is something to do, one picture after
 * the other; who would wait for long goes without. Any thread; blocks.
 */
public final class Previews implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Previews.class);

  /** In pixels: for a talk on a phone, and as wide as a window mostly is. */
  public static final List<Integer> WIDTHS = List.of(360, 1280);

  static final int WIDEST = 1280;

  /** How long an image may take, and wait for its turn. Tests on busy machines raise it. */
  private static final Duration PATIENCE =
      Duration.ofSeconds(Long.getLong("kodama.test.preview-seconds", 10));

  /** How long the process waits for another one. */
  private static final Duration IDLE = Duration.ofMinutes(1);

  private final List<String> decoders;
  private final Duration patience;
  private final Semaphore turn = new Semaphore(1, true);
  private final AtomicLong uses = new AtomicLong();
  private volatile @Nullable PreviewWorker worker;

  /**
   * @param decoders programs that make a JPEG of an HEIC or AVIF; the first that is there is used
   */
  public Previews(List<String> decoders) {
    this(decoders, PATIENCE);
  }

  Previews(List<String> decoders, Duration patience) {
    this.decoders = List.copyOf(decoders);
    this.patience = patience;
  }

  /**
   * @param targets where each goes, by its width, the widest first; the files are there and empty
   * @return how large the picture is, of which the widest was made; empty unless all were made, and
   *     then nothing is known of the targets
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
      // What takes too long ends with its process, and so does the reading below.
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
   * Has the process started, for a picture that is still on its way. Returns at once; does nothing
   * while one is made.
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

  /** Ends a turn. */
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
      Thread.currentThread().interrupt(); // it was in time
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
