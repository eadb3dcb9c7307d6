package io.kodama.platform.jobs;

import io.kodama.platform.jobs.ScheduledJob.Next;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Claims the items of a {@link WorkQueue} and processes each on a virtual thread. */
final class QueueWorker<T> implements ScheduledJob.Work {

  private final WorkQueue<T> queue;
  private final AttemptCounter counter;
  private final InstantSource clock;

  private final Map<Thread, Attempt<T>> attempts = new ConcurrentHashMap<>();

  private record Attempt<T>(T item, Instant startedAt, AtomicBoolean finished) {}

  QueueWorker(WorkQueue<T> queue, AttemptCounter counter, InstantSource clock) {
    this.queue = queue;
    this.counter = counter;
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
      int attemptsLeft = AttemptCounter.MAX_ATTEMPTS - counter.begin(queue.key(item), 0);
      if (attemptsLeft > 0) {
        proceed.countDown();
      }
      counter.finish(
          Set.of(queue.key(item)), item, attemptsLeft >= 0 ? queue::process : queue::setAside);
    } catch (Exception | Error e) {
      job.failed(e);
    } finally {
      attempt.finished().set(true);
      proceed.countDown();
      job.wake();
    }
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
