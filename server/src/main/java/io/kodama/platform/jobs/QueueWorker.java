package io.kodama.platform.jobs;

import io.kodama.platform.jobs.ScheduledJob.Next;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Claims the items of a {@link WorkQueue} and processes each on a virtual thread. */
final class QueueWorker<T> implements ScheduledJob.Work {

  private final WorkQueue<T> queue;
  private final ItemGuard guard;
  private final InstantSource clock;

  private final Map<Thread, Attempt<T>> attempts = new ConcurrentHashMap<>();

  private record Attempt<T>(T item, Instant startedAt, AtomicBoolean finished) {}

  QueueWorker(WorkQueue<T> queue, ItemGuard guard, InstantSource clock) {
    this.queue = queue;
    this.guard = guard;
    this.clock = clock;
  }

  @Override
  public Next run(ScheduledJob job) {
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
      Attempt<T> attempt = new Attempt<>(item, now, new AtomicBoolean());
      Thread thread =
          Thread.ofVirtual().name(job.job.name()).unstarted(() -> process(job, attempt));
      attempts.put(thread, attempt);
      thread.start();
      job.wake();
    }
    return Next.INTERVAL;
  }

  private void process(ScheduledJob job, Attempt<T> attempt) {
    T item = attempt.item();
    try {
      guard.runOne(queue.key(item), () -> queue.process(item), () -> queue.setAside(item));
    } catch (PostponedException _) {
      // The item is claimed again when its lease has expired.
    } catch (Exception | Error e) {
      job.failed(e);
    } finally {
      attempt.finished().set(true);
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
