package io.kodama.platform.jobs;

import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.runtime.ChangeSignal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A started job, with the thread that repeats it. Thread-safe. */
public final class ScheduledJob implements AutoCloseable {

  /** When a job needs its next run. */
  enum Next {
    BATCH,
    INTERVAL,
    CHANGE
  }

  /** Leaves disk capacity for message writes. */
  private static final Duration BATCH_PAUSE = Duration.ofMillis(20);

  /** Counting a long queue is expensive, so a busy job reuses the result. */
  private static final Duration BACKLOG_MAX_AGE = Duration.ofSeconds(5);

  private static final Duration MIN_RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(5);
  private static final int MAX_JITTER_MILLIS = 1_000;
  private static final int THROTTLE_RATIO = 4;
  private static final Duration STUCK_AFTER = Duration.ofMinutes(15);
  private static final Duration LONG_RUN_STUCK_AFTER = Duration.ofHours(12);

  /** What a job repeats. A queue also has work in progress between its runs. */
  interface Work {
    Next run(ScheduledJob job) throws Exception;

    default void runToCompletion(ScheduledJob job) throws Exception {
      do {
        job.expireBacklog();
      } while (run(job) == Next.BATCH);
    }

    default Stream<Instant> startTimes() {
      return Stream.empty();
    }

    default void stop(long deadlineNanos) throws InterruptedException {}
  }

  final Job job;
  final Thread thread;
  final Work work;
  final ChangeSignal changes;
  private final BooleanSupplier mayRun;
  private final BackgroundJob failures;
  private final InstantSource clock;
  private final ReentrantLock running = new ReentrantLock();
  private final Semaphore wakeUps = new Semaphore(0);
  private volatile boolean closed;
  private volatile @Nullable Instant lastSuccess;
  private volatile @Nullable Throwable failure;

  /** The start of the first run after the last success. */
  private volatile @Nullable Instant tryingSince;

  private volatile Backlog backlog = Backlog.EMPTY;
  private long busyUntilNanos = System.nanoTime();

  ScheduledJob(
      Job job,
      ChangeSignal changes,
      Work work,
      BooleanSupplier mayRun,
      BackgroundJob failures,
      InstantSource clock) {
    this.job = job;
    this.changes = changes;
    this.work = work;
    this.mayRun = mayRun;
    this.failures = failures;
    this.clock = clock;
    Thread.Builder threads =
        has(Job.Option.LONG_RUNNING) ? Thread.ofPlatform().daemon() : Thread.ofVirtual();
    this.thread = threads.name(job.name()).unstarted(this::repeat);
  }

  private void repeat() {
    try {
      pause(has(Job.Option.DELAYED) ? delayAfter(0) : Duration.ZERO);
      while (!closed) {
        ChangeSignal.Change change = changes.next();
        long startNanos = System.nanoTime();
        Next next = attempt(() -> mayRun.getAsBoolean() ? work.run(this) : Next.INTERVAL);
        boolean woken =
            pause(next == Next.BATCH ? BATCH_PAUSE : delayAfter(System.nanoTime() - startNanos));
        if (next == Next.CHANGE && !woken && change.await(wakeUps)) {
          pause(jitter());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** If all idle jobs ran at the same moment, each would open a database connection. */
  private Duration jitter() {
    long limit = Math.min(job.interval().toMillis() / 5, MAX_JITTER_MILLIS);
    return Duration.ofMillis(ThreadLocalRandom.current().nextLong(limit + 1));
  }

  private Duration delayAfter(long runNanos) {
    if (has(Job.Option.ALIGNED)) {
      long interval = job.interval().toMillis();
      long remaining = interval - clock.millis() % interval;
      return Duration.ofMillis(remaining > interval / 4 ? remaining : remaining + interval);
    }
    long throttle = has(Job.Option.THROTTLED) ? runNanos * THROTTLE_RATIO : 0;
    long nanos =
        job.interval().plus(job.interval().toMinutes() > 0 ? jitter() : Duration.ZERO).toNanos();
    return Duration.ofNanos(
        failure == null
            ? Math.max(throttle, nanos)
            : Math.clamp(nanos, MIN_RETRY_DELAY.toNanos(), MAX_RETRY_DELAY.toNanos()));
  }

  /** Returns true if the job was woken. */
  private boolean pause(Duration time) throws InterruptedException {
    boolean woken = closed || wakeUps.tryAcquire(time.toNanos(), TimeUnit.NANOSECONDS);
    return wakeUps.drainPermits() > 0 || woken;
  }

  private Next attempt(Callable<Next> run) {
    running.lock();
    try {
      tryingSince = Objects.requireNonNullElseGet(tryingSince, clock::instant);
      Next next = run.call();
      lastSuccess = clock.instant();
      tryingSince = null;
      failure = null;
      return next;
    } catch (PostponedException e) {
      return Next.INTERVAL;
    } catch (Exception | Error e) {
      failure = e;
      failed(e);
      return Next.INTERVAL;
    } finally {
      running.unlock();
    }
  }

  /**
   * Measures the backlog, which decides whether the job polls or waits for a commit. Call it during
   * a run.
   */
  boolean hasWorkSoon(Function<Instant, Backlog> query) {
    if (System.nanoTime() - busyUntilNanos >= 0) {
      Instant now = clock.instant();
      backlog = query.apply(now);
      if (!backlog.isDueBy(now.plus(ChangeSignal.LOOKAHEAD))) {
        return false;
      }
      busyUntilNanos = System.nanoTime() + BACKLOG_MAX_AGE.toNanos();
    }
    return true;
  }

  void expireBacklog() {
    busyUntilNanos = System.nanoTime();
  }

  /** Failures after {@link #close} are expected, because the job's resources are being closed. */
  void failed(Throwable e) {
    if (!closed) {
      failures.failed(e);
    }
  }

  /** Starts the next run without waiting for the interval. Does not block. */
  public void wake() {
    wakeUps.release();
  }

  /**
   * Runs the job on the calling thread until it has no due work left. A failure is in the returned
   * status.
   */
  public JobStatus runNow() {
    attempt(
        () -> {
          work.runToCompletion(this);
          return Next.INTERVAL;
        });
    return status();
  }

  public JobStatus status() {
    Instant limit =
        clock.instant().minus(has(Job.Option.LONG_RUNNING) ? LONG_RUN_STUCK_AFTER : STUCK_AFTER);
    boolean stuck =
        Stream.concat(Stream.ofNullable(tryingSince), work.startTimes()).anyMatch(limit::isAfter);
    return new JobStatus(job, lastSuccess, failure, stuck, backlog);
  }

  private boolean has(Job.Option option) {
    return job.options().contains(option);
  }

  boolean isClosed() {
    return closed;
  }

  /**
   * Starts no further run. A run is never interrupted, because that would close its file channels.
   */
  @Override
  public void close() {
    closed = true;
    wake();
  }

  void awaitStop(long deadlineNanos) throws InterruptedException {
    thread.join(Duration.ofNanos(deadlineNanos - System.nanoTime()));
    work.stop(deadlineNanos);
  }
}
