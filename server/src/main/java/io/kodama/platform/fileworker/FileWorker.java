package io.kodama.platform.fileworker;

import static java.util.Objects.requireNonNull;

import io.kodama.platform.document.DocumentFormat;
import io.kodama.platform.document.DocumentText;
import io.kodama.platform.fileworker.Extraction.End;
import io.kodama.platform.fileworker.WorkerProcess.Kind;
import io.kodama.platform.fileworker.WorkerScheduler.Account;
import io.kodama.platform.fileworker.WorkerScheduler.Turn;
import io.kodama.platform.image.ImageSize;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Generates thumbnails of uploaded images and of the first page of PDFs, or extracts text, in a
 * child process, which a malicious file may crash. An instance stands for one kind of work, and is
 * cheap: all of them share one {@link WorkerPool}. Thread-safe; blocks.
 */
public final class FileWorker implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(FileWorker.class);

  /**
   * The timeout for processing a file, and for waiting in the queue. Tests on busy machines raise
   * it.
   */
  private static final Duration TIMEOUT =
      Duration.ofSeconds(Long.getLong("kodama.test.preview-seconds", 10));

  /** How long a background job waits for a process. With its timeout, it must fit in its lease. */
  private static final Duration MAX_BACKGROUND_WAIT = Duration.ofMinutes(2);

  /** Runs again from the beginning after a preemption. */
  private interface Request<T> {
    T sendTo(WorkerRun run) throws IOException, InterruptedException;
  }

  private final WorkerPool pool;
  private final Kind kind;
  private final Duration timeout;
  private final Account account;

  /**
   * Returns an instance for images that a user waits for.
   *
   * @param decoders programs that convert HEIC or AVIF to JPEG; the first one installed is used
   */
  public FileWorker(List<String> decoders) {
    this(decoders, TIMEOUT);
  }

  public FileWorker(List<String> decoders, Duration timeout) {
    this(WorkerPool.SHARED, new Kind(List.copyOf(decoders), false), timeout, true);
  }

  FileWorker(WorkerPool pool, Kind kind, Duration timeout, boolean isInteractive) {
    this(pool, kind, timeout, new Account(new Object(), "server", isInteractive));
  }

  private FileWorker(WorkerPool pool, Kind kind, Duration timeout, Account account) {
    this.pool = pool;
    this.kind = kind;
    this.timeout = timeout;
    this.account = account;
  }

  /** Returns an instance for the images of a background job. */
  public static FileWorker forBackgroundImages(List<String> decoders, Duration timeout) {
    return new FileWorker(
        WorkerPool.SHARED, new Kind(List.copyOf(decoders), false), timeout, false);
  }

  /** Returns an instance for {@link #extractText} only. */
  public static FileWorker forText(Duration timeout) {
    return new FileWorker(WorkerPool.SHARED, new Kind(List.of(), true), timeout, false);
  }

  /** Returns a view whose requests count toward one user's share. It need not be closed. */
  public FileWorker forUser(Object user) {
    return new FileWorker(
        pool, kind, timeout, new Account(account.lane(), user, account.isInteractive()));
  }

  public Duration timeout() {
    return timeout;
  }

  /**
   * @param targets the output files by width, widest first; they must exist and be empty
   * @return the size of the image from which the widest thumbnail was generated; empty unless all
   *     were generated, in which case the content of the targets is undefined
   * @throws IOException if the process is busy, times out or crashes
   */
  public Optional<ImageSize> generateThumbnails(Path image, SequencedMap<Integer, Path> targets)
      throws IOException {
    return call(process -> process.generateThumbnails(image, targets));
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
    return call(process -> process.reencode(image, target));
  }

  /**
   * @throws IOException if no process can be started, or the server is stopping
   */
  public Extraction extractText(Path file, DocumentFormat format) throws IOException {
    AtomicReference<DocumentText> latest = new AtomicReference<>(new DocumentText());
    return run(run -> {
          DocumentText text = new DocumentText();
          latest.set(text);
          End end = extractText(run, file, format, text);
          return new Extraction(text, end, run.elapsed());
        })
        .orElseGet(() -> new Extraction(requireNonNull(latest.get()), End.BUSY, Duration.ZERO));
  }

  private static End extractText(WorkerRun run, Path file, DocumentFormat format, DocumentText text)
      throws IOException, InterruptedException {
    try {
      boolean isComplete = run.call(process -> process.extractText(file, format, text));
      return isComplete ? End.COMPLETE : End.UNREADABLE;
    } catch (WorkerMemoryException e) {
      return End.OUT_OF_MEMORY;
    } catch (WorkerRun.TimedOutException e) {
      return End.TIMED_OUT;
    } catch (WorkerRun.CrashedException e) {
      LOG.debug("Failed to extract text: {}", e.toString());
      return End.CRASHED;
    }
  }

  <T> T call(WorkerRun.Call<T> call) throws IOException {
    return this.<T>run(run -> run.call(call))
        .orElseThrow(
            () ->
                new IOException(
                    "timed out after %d s of waiting for other files"
                        .formatted(maxWait().toSeconds())));
  }

  private Duration maxWait() {
    return account.isInteractive() ? timeout : MAX_BACKGROUND_WAIT;
  }

  /** Returns empty if other files have kept the processes busy. */
  private <T> Optional<T> run(Request<T> request) throws IOException {
    long deadlineNanos = System.nanoTime() + maxWait().toNanos();
    do {
      try (Turn turn = pool.scheduler().request(account)) {
        if (turn.await(Duration.ofNanos(deadlineNanos - System.nanoTime()))) {
          WorkerProcess process = pool.take(kind, account.lane());
          return Optional.of(request.sendTo(new WorkerRun(pool, process, turn, timeout)));
        }
      } catch (WorkerRun.PreemptedException e) {
        LOG.debug("A slow file made way for another one");
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted", e);
      }
    } while (System.nanoTime() - deadlineNanos < 0);
    return Optional.empty();
  }

  /** Starts a process in advance, for an image that is still being uploaded. Does not wait. */
  public void prepare() {
    try {
      pool.prepare(kind, account.lane());
    } catch (IOException e) {
      LOG.debug("Failed to start the file worker: {}", e.toString());
    }
  }

  @Override
  public void close() {
    pool.stop(account.lane());
  }
}
