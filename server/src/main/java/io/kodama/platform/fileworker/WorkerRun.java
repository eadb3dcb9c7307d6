package io.kodama.platform.fileworker;

import io.kodama.platform.fileworker.WorkerScheduler.Turn;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** One request to a worker process, with a watchdog that enforces its time and memory. */
final class WorkerRun {

  /** The exit status of {@code -XX:+ExitOnOutOfMemoryError}. */
  private static final int OUT_OF_MEMORY = 3;

  private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

  static final class TimedOutException extends IOException {
    private static final long serialVersionUID = 1L;

    TimedOutException(Duration timeout) {
      super("timed out after %d s".formatted(timeout.toSeconds()));
    }
  }

  static final class CrashedException extends IOException {
    private static final long serialVersionUID = 1L;

    CrashedException(int status, IOException cause) {
      super("the file worker exited with status " + status, cause);
    }
  }

  static final class PreemptedException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  interface Call<T> {
    T sendTo(WorkerProcess process) throws IOException;
  }

  private final WorkerPool pool;
  private final WorkerProcess process;
  private final Turn turn;
  private final Duration timeout;
  private final long startNanos = System.nanoTime();
  private boolean isFinished;
  private @Nullable IOException killReason;

  WorkerRun(WorkerPool pool, WorkerProcess process, Turn turn, Duration timeout) {
    this.pool = pool;
    this.process = process;
    this.turn = turn;
    this.timeout = timeout;
  }

  /** Sends the request, and returns the process to the pool. Call it exactly once. */
  <T> T call(Call<T> call) throws IOException, InterruptedException {
    Thread.ofVirtual().name("file-worker-watchdog").start(this::watch);
    boolean isReusable = false;
    try {
      T result;
      try {
        result = call.sendTo(process);
      } catch (IOException e) {
        throw explain(e);
      }
      isReusable = finish() == null;
      if (elapsed().equals(timeout)) {
        throw new TimedOutException(timeout);
      }
      return result;
    } finally {
      finish();
      if (isReusable) {
        pool.release(process);
      } else {
        pool.discard(process);
      }
    }
  }

  /** Returns the time since the start, but at most the timeout. */
  Duration elapsed() {
    return Duration.ofNanos(Math.min(System.nanoTime() - startNanos, timeout.toNanos()));
  }

  private IOException explain(IOException failure) throws InterruptedException {
    int status = process.process().waitFor();
    IOException reason = finish();
    if (reason != null) {
      return reason;
    }
    if (!pool.discard(process)) {
      return new IOException("the file worker was stopped", failure);
    }
    return status == OUT_OF_MEMORY
        ? new WorkerMemoryException()
        : new CrashedException(status, failure);
  }

  /** Ends the watchdog, and returns why it killed the process, if it did. */
  private synchronized @Nullable IOException finish() {
    isFinished = true;
    return killReason;
  }

  private void watch() {
    do {
      LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
    } while (check());
  }

  /** Returns whether the request is still running. A kill also ends its blocking calls. */
  private synchronized boolean check() {
    if (isFinished) {
      return false;
    } else if (elapsed().equals(timeout)) {
      killReason = new TimedOutException(timeout);
    } else if (turn.isPreempted()) {
      killReason = new PreemptedException();
    } else if (pool.isUsingTooMuchMemory(process)) {
      killReason = new WorkerMemoryException();
    } else {
      return true;
    }
    process.kill();
    return false;
  }
}
