package io.kodama.platform.db;

import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.runtime.ChangeSignal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects the commits of all processes with one query, so that idle jobs need not poll their own
 * tables. The query returns the topics that triggers have written to {@code change_log}, and only
 * their jobs wake. Unlike {@code NOTIFY}, this takes no database-wide lock at commit, and a
 * writer's cost does not grow with the number of processes.
 *
 * <p>While the query fails or hangs, every interval counts as a change. The jobs then poll, and
 * report the outage themselves.
 */
public final class CommitMonitor implements AutoCloseable {

  private static final Duration INTERVAL = Duration.ofMillis(100);

  /** From 500 ms on, the pool would test the connection with a second query. */
  private static final Duration IDLE_INTERVAL = Duration.ofMillis(475);

  /** The database is idle after this many polls without a commit. */
  private static final int IDLE_POLLS = 20;

  /**
   * The result of one query.
   *
   * @param position changes whenever a writing transaction ends
   * @param isReset whether {@code topics} may be incomplete
   */
  record Observation(
      String position, boolean isReset, Set<String> topics, Set<String> emptyTables) {}

  interface Source {
    Observation observe(@Nullable String position, List<String> tables);
  }

  private final Source query;
  private final Map<String, ChangeSignal> topics = new ConcurrentHashMap<>();
  private final Map<String, ChangeSignal> tables = new ConcurrentHashMap<>();
  private final ChangeSignal commits = new ChangeSignal();
  private final Duration interval;
  private final Executor thread;
  private final Semaphore localUse = new Semaphore(0);
  private final BackgroundJob failures = new BackgroundJob("commit-monitor");
  private final AtomicBoolean responded = new AtomicBoolean();
  private final AtomicBoolean started = new AtomicBoolean();
  private @Nullable String position;
  private volatile boolean slow;
  private volatile BooleanSupplier urgent = () -> false;
  private volatile Set<String> emptyTables = Set.of();
  private long unchangedPolls;
  private volatile boolean closed;

  CommitMonitor(Source query) {
    // Waking a virtual thread from a timer or a socket takes several context switches.
    this(query, INTERVAL, Thread.ofPlatform().daemon().name("commit-monitor")::start);
  }

  /**
   * @param thread runs the polling loop, from the first request for a signal
   */
  CommitMonitor(Source query, Duration interval, Executor thread) {
    this.query = query;
    this.interval = interval;
    this.thread = thread;
  }

  /**
   * Returns a signal that follows the commits which log a topic in {@code change_log}, within 500
   * ms.
   */
  public ChangeSignal changes(String topic) {
    start();
    return topics.computeIfAbsent(topic, _ -> new ChangeSignal());
  }

  /**
   * Returns a signal that follows every commit within 500 ms. A frequent job uses {@link #changes}
   * instead.
   */
  public ChangeSignal commits() {
    start();
    return commits;
  }

  /**
   * Like {@link #commits}, but silent while a table is empty. Use it for a job that reads many
   * tables, but only for its subscribers.
   *
   * @param table a constant
   */
  public ChangeSignal commitsWhileNotEmpty(String table) {
    start();
    return tables.computeIfAbsent(table, _ -> commits.filter(() -> !isEmpty(table)));
  }

  /**
   * Keeps the idle interval while the database is busy, because every process of a cluster polls.
   */
  public void pollSlowly() {
    slow = true;
  }

  /** Sets the one exception to {@link #pollSlowly}. The condition must not block. */
  public void pollQuicklyWhile(BooleanSupplier condition) {
    urgent = condition;
  }

  /** Returns whether a table of {@link #commitsWhileNotEmpty} was empty at the last poll. */
  public boolean isEmpty(String table) {
    return emptyTables.contains(table);
  }

  private void start() {
    if (started.compareAndSet(false, true)) {
      thread.execute(this::repeat);
    }
  }

  /** Ends the idle interval, because this process may have committed. Does not block. */
  void onLocalUse() {
    if (localUse.availablePermits() == 0) {
      localUse.release();
    }
  }

  /** Returns whether a poll has succeeded since the previous call. */
  boolean takeResponse() {
    return responded.getAndSet(false);
  }

  private void repeat() {
    try {
      while (!closed) {
        failures.run(this::poll);
        if (slow && !urgent.getAsBoolean()) {
          Thread.sleep(IDLE_INTERVAL);
        } else if (unchangedPolls < IDLE_POLLS
            || localUse.tryAcquire(IDLE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
          Thread.sleep(interval);
        }
        localUse.drainPermits();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Must not be called concurrently. */
  void poll() {
    String previous = position;
    position = null;
    long millis = interval.toMillis();
    Future<?> whileHanging =
        ForkJoinPool.commonPool()
            .scheduleWithFixedDelay(this::signalAll, millis, millis, TimeUnit.MILLISECONDS);
    try {
      Observation observed = query.observe(previous, List.copyOf(tables.keySet()));
      position = observed.position();
      topics.forEach(
          (topic, signal) -> {
            if (observed.isReset() || observed.topics().contains(topic)) {
              signal.signal();
            }
          });
      setEmptyTables(observed.emptyTables());
      responded.set(true);
    } catch (RuntimeException e) {
      emptyTables = Set.of();
      topics.values().forEach(ChangeSignal::signal);
      if (!closed) {
        throw e;
      }
    } finally {
      whileHanging.cancel(false);
      unchangedPolls++;
      if (previous == null || !previous.equals(position)) {
        unchangedPolls = 0;
        commits.signal();
      }
    }
  }

  /** A job runs once more after its table has become empty, which resets its backlog metrics. */
  private void setEmptyTables(Set<String> empty) {
    tables.forEach(
        (table, signal) -> {
          if (empty.contains(table) && !emptyTables.contains(table)) {
            signal.signal();
          }
        });
    emptyTables = empty;
  }

  private void signalAll() {
    commits.signal();
    tables.values().forEach(ChangeSignal::signal);
    topics.values().forEach(ChangeSignal::signal);
  }

  @Override
  public void close() {
    closed = true;
  }
}
