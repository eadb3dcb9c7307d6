package io.kodama.platform.jobs;

import io.kodama.platform.db.Database;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.jobs.ScheduledJob.Next;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims the items of a {@link WorkQueue} and processes each on a virtual thread. An attempt is
 * counted in the database before it starts, so that an item that crashes the process is set aside
 * instead of crashing it after every restart.
 */
final class QueueWorker<T> implements ScheduledJob.Work {

  static final int MAX_ATTEMPTS = 3;

  private static final Logger LOG = LoggerFactory.getLogger(QueueWorker.class);
  private static final Sql BEGIN_ATTEMPT = Sql.of("begin_attempt");
  private static final Sql END_ATTEMPT = Sql.of("end_attempt");

  private final WorkQueue<T> queue;
  private final Database database;
  private final InstantSource clock;

  private final Map<Thread, Attempt<T>> attempts = new ConcurrentHashMap<>();

  private record Attempt<T>(T item, Instant startedAt, AtomicBoolean finished) {}

  QueueWorker(WorkQueue<T> queue, Database database, InstantSource clock) {
    this.queue = queue;
    this.database = database;
    this.clock = clock;
  }

  @Override
  public Next run(ScheduledJob job) throws InterruptedException {
    attempts.forEach(
        (thread, attempt) -> {
          if (attempt.finished().get()) {
            attempts.remove(thread);
            queue.release(attempt.item());
          }
        });
    if (!job.hasWorkSoon(queue::backlog)) {
      return Next.CHANGE;
    }
    int slots = queue.limits().concurrency() - attempts.size();
    Instant now = clock.instant();
    Instant leaseEnd = now.plus(queue.limits().lease()).truncatedTo(ChronoUnit.MILLIS);
    List<T> items = slots == 0 ? List.of() : queue.claim(now, leaseEnd, slots);
    for (T item : items) {
      CountDownLatch proceed = new CountDownLatch(1);
      Attempt<T> attempt = new Attempt<>(item, now, new AtomicBoolean());
      Thread thread =
          Thread.ofVirtual().name(job.job.name()).unstarted(() -> process(job, attempt, proceed));
      attempts.put(thread, attempt);
      thread.start();
      proceed.await();
      job.wake();
    }
    return Next.INTERVAL;
  }

  /**
   * @param proceed lets the next item start. During a last attempt none does, so that one item
   *     cannot use up the attempts of the others.
   */
  private void process(ScheduledJob job, Attempt<T> attempt, CountDownLatch proceed) {
    T item = attempt.item();
    try {
      int number = statement(BEGIN_ATTEMPT, job, item).single(row -> row.getInt(1));
      if (number < MAX_ATTEMPTS) {
        proceed.countDown();
      }
      try {
        if (number <= MAX_ATTEMPTS) {
          queue.process(item);
        } else {
          queue.setAside(item);
          LOG.error(
              "Background job {} set item {} aside after {} unfinished attempts",
              job.job.name(),
              queue.key(item),
              MAX_ATTEMPTS);
        }
      } catch (StoreUnavailableException | InterruptedException e) {
        job.failed(e); // not caused by the item
      }
      statement(END_ATTEMPT, job, item).exists();
    } catch (Exception | Error e) {
      job.failed(e);
    } finally {
      attempt.finished().set(true);
      proceed.countDown();
      job.wake();
    }
  }

  private PooledQuery statement(Sql sql, ScheduledJob job, T item) {
    return database.query(sql).set("job", job.job.name()).set("item", queue.key(item));
  }

  @Override
  public void runToCompletion(ScheduledJob job) throws InterruptedException {
    do {
      for (Thread thread : attempts.keySet()) {
        thread.join();
      }
      job.expireBacklog();
      run(job);
    } while (!attempts.isEmpty());
  }

  @Override
  public Stream<Instant> startTimes() {
    return attempts.values().stream().map(Attempt::startedAt);
  }

  /** An interrupted item is repeated when its lease has expired. */
  @Override
  public void stop(long deadlineNanos) throws InterruptedException {
    for (Thread thread : attempts.keySet()) {
      thread.join(Duration.ofNanos(deadlineNanos - System.nanoTime()));
      thread.interrupt();
    }
  }
}
