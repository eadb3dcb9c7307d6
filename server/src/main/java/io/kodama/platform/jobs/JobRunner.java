package io.kodama.platform.jobs;

import io.kodama.platform.db.Database;
import io.kodama.platform.jobs.AttemptCounter.Repeat;
import io.kodama.platform.jobs.ScheduledJob.Next;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.runtime.ChangeSignal;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs the background jobs of one process, and owns their threads, wake-up, shutdown and metrics. A
 * job that throws is logged, counted and repeated. Runs of one job never overlap within a process.
 * A job that processes items uses an {@link ItemGuard} or a {@link WorkQueue}. Thread-safe.
 */
public final class JobRunner implements AutoCloseable {

  private static final Meter.Gauges LAST_SUCCESS =
      gauges(
          "last.success.timestamp.seconds",
          "End of a job's last successful run, in seconds since the Unix epoch");
  private static final Meter.Gauges STUCK =
      gauges("stuck", "1 if a job keeps failing or hangs, otherwise 0");
  private static final Meter.Gauges BACKLOG =
      gauges("backlog.items", "Unfinished items in a job's queue");
  private static final Meter.Gauges OLDEST_AGE =
      gauges(
          "oldest.age.seconds", "Age of the oldest unfinished item in a job's queue, in seconds");

  /** The time that all jobs together get to finish their work at shutdown. */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(3);

  /** One run of a job. */
  public interface Task {
    void run() throws Exception;
  }

  private final Metrics metrics;
  private final InstantSource clock;
  private final List<ScheduledJob> jobs = new CopyOnWriteArrayList<>();
  private final Set<String> measured = ConcurrentHashMap.newKeySet();
  private final CrashDetector crashes;
  private boolean closed;
  private volatile @Nullable Database leases;

  public JobRunner(Metrics metrics, InstantSource clock) {
    this.metrics = metrics;
    this.clock = clock;
    this.crashes = new CrashDetector(clock);
  }

  /** Makes this process one of a cluster. Call it before a {@link Job.Option#LEASED} job starts. */
  public void useLeases(Database database) {
    leases = database;
  }

  /**
   * Lets the guards count crashes. Call it before a job with a guard starts.
   *
   * @param process the name of this process, which is unique in a cluster
   */
  public void detectCrashes(Database database, String process, boolean isCluster) {
    crashes.start(database, process, isCluster);
    if (isCluster) {
      schedule(CrashDetector.JOB, () -> crashes.detect(database, false, true));
    }
  }

  /** Returns a guard for a job that removes a skipped item from its work. */
  public ItemGuard guard(Job job, Database database) {
    return new AttemptCounter(job, Repeat.AS_NEW, database, crashes, clock);
  }

  /** Returns a guard for a job whose skipped items stay due. Each gets one attempt a day. */
  public ItemGuard deferringGuard(Job job, Database database) {
    return new AttemptCounter(job, Repeat.DAILY, database, crashes, clock);
  }

  /**
   * Returns a guard for a job that replays its work after a restart. A skipped item stays skipped,
   * and no item overtakes an earlier one.
   */
  public ItemGuard replayGuard(Job job, Database database) {
    return new AttemptCounter(job, Repeat.NEVER, database, crashes, clock);
  }

  /** Runs a task once per interval. */
  public ScheduledJob schedule(Job job, Task task) {
    return start(
        job,
        new ChangeSignal(),
        _ -> {
          task.run();
          return Next.INTERVAL;
        });
  }

  /**
   * Runs a task after each change, at most once per interval, and once a minute without changes.
   */
  public ScheduledJob onChange(Job job, ChangeSignal changes, Task task) {
    return start(
        job,
        changes,
        _ -> {
          task.run();
          return Next.CHANGE;
        });
  }

  /**
   * Runs a task once per interval while it returns true, and otherwise like {@link #onChange}.
   *
   * @param task returns whether work becomes due within {@link ChangeSignal#LOOKAHEAD}
   */
  public ScheduledJob poll(Job job, ChangeSignal changes, Callable<Boolean> task) {
    return start(job, changes, _ -> task.call() ? Next.INTERVAL : Next.CHANGE);
  }

  /** Repeats a batch while it returns true, and otherwise like {@link #onChange}. */
  public ScheduledJob inBatches(Job job, ChangeSignal changes, Callable<Boolean> batch) {
    return start(job, changes, _ -> batch.call() ? Next.BATCH : Next.CHANGE);
  }

  /** Repeats a batch while it returns true, and otherwise once per interval. */
  public ScheduledJob inBatches(Job job, Callable<Boolean> batch) {
    return start(job, new ChangeSignal(), _ -> batch.call() ? Next.BATCH : Next.INTERVAL);
  }

  /**
   * Runs tasks on several threads. The result queues a task, or returns false if the queue is full.
   */
  public Predicate<Task> pool(Job job, int threads, int capacity) {
    Queue<Task> tasks = new LinkedBlockingQueue<>(capacity);
    ChangeSignal offers = new ChangeSignal();
    for (int i = 0; i < threads; i++) {
      poll(
          job,
          offers,
          () -> {
            Task task = tasks.poll();
            if (task != null) {
              task.run();
            }
            return task != null;
          });
    }
    return task -> {
      boolean accepted = tasks.offer(task);
      offers.signal();
      return accepted;
    };
  }

  /** Processes the items of a queue as they become due. */
  public ScheduledJob process(Job job, Database database, WorkQueue<?> queue) {
    measureBacklog(job);
    return start(
        job, queue.changes(database), new QueueWorker<>(queue, guard(job, database), clock));
  }

  /** Runs a task once per interval while a queue has due items. */
  public ScheduledJob drain(
      Job job, ChangeSignal changes, Function<Instant, Backlog> backlog, Task task) {
    measureBacklog(job);
    return start(
        job,
        changes,
        scheduled -> {
          if (!scheduled.hasWorkSoon(backlog)) {
            return Next.CHANGE;
          }
          task.run();
          return Next.INTERVAL;
        });
  }

  private ScheduledJob start(Job job, ChangeSignal changes, ScheduledJob.Work work) {
    var failures = new BackgroundJob(job.name(), metrics.registerJobFailures(job.failureLabel()));
    Database shared = leases;
    BooleanSupplier mayRun =
        shared != null && job.options().contains(Job.Option.LEASED)
            ? new JobLease(shared, job, System::nanoTime)::mayRun
            : () -> true;
    ScheduledJob scheduled = new ScheduledJob(job, changes, work, mayRun, failures, clock);
    measure(
        LAST_SUCCESS,
        job,
        status ->
            status.lastSuccess() == null ? Double.NaN : status.lastSuccess().toEpochMilli() / 1e3);
    measure(STUCK, job, status -> status.stuck() ? 1 : 0);
    synchronized (this) {
      jobs.removeIf(old -> !old.thread.isAlive());
      if (!closed) {
        scheduled.thread.start();
        jobs.add(scheduled);
      }
    }
    return scheduled;
  }

  private void measureBacklog(Job job) {
    measure(BACKLOG, job, status -> status.backlog().size());
    measure(OLDEST_AGE, job, status -> secondsSince(status.backlog().oldest()));
  }

  private double secondsSince(@Nullable Instant time) {
    return time == null ? 0 : Math.max(0, Duration.between(time, clock.instant()).toSeconds());
  }

  private void measure(Meter.Gauges gauges, Job job, ToDoubleFunction<JobStatus> value) {
    if (measured.add(gauges.name() + job.name())) {
      metrics.register(
          gauges,
          job.name(),
          () ->
              find(job.name())
                  .map(found -> value.applyAsDouble(found.status()))
                  .orElse(Double.NaN));
    }
  }

  private static Meter.Gauges gauges(String name, String description) {
    return new Meter.Gauges("kodama.job." + name, description, "job_name");
  }

  /** Returns the active jobs, in the order in which they were started. */
  public List<ScheduledJob> all() {
    return jobs.stream().filter(job -> !job.isClosed()).toList();
  }

  public Optional<ScheduledJob> find(String name) {
    return all().stream().filter(scheduled -> scheduled.job.name().equals(name)).findFirst();
  }

  /** Stops all jobs, and waits briefly for the work in progress. Idempotent. */
  @Override
  public void close() {
    stop(STOP_TIMEOUT);
    crashes.stop();
  }

  /** Stops all jobs without waiting for them, and without using the database. */
  public void abort() {
    crashes.abort();
    stop(Duration.ZERO);
  }

  private void stop(Duration timeout) {
    synchronized (this) {
      closed = true;
    }
    jobs.forEach(ScheduledJob::close);
    long deadlineNanos = System.nanoTime() + timeout.toNanos();
    try {
      for (ScheduledJob job : jobs) {
        job.awaitStop(deadlineNanos);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    jobs.clear();
  }
}
