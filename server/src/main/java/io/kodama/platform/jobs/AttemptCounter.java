package io.kodama.platform.jobs;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.kodama.platform.db.Database;
import io.kodama.platform.jobs.AttemptStore.Failures;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link ItemGuard} of one job. It records attempts only after a crash of any process or an
 * exception in the job, and always for a long-running job.
 *
 * <p>An item can be in progress when something else crashes the process. Its last attempt therefore
 * starts only when the process has survived for a while without it, and while no other job
 * processes an item.
 */
final class AttemptCounter implements ItemGuard {

  static final int MAX_ATTEMPTS = 3;
  static final Duration LAST_ATTEMPT_DELAY = Duration.ofSeconds(30);

  /** Longer than an attempt of a job that is not long-running. */
  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(90);

  private static final Logger LOG = LoggerFactory.getLogger(AttemptCounter.class);

  /** What happens when a job meets a skipped item again. */
  enum Repeat {
    /** The key counts as a new item. */
    AS_NEW,
    /** The item gets one attempt a day. */
    DAILY,
    /** The item stays skipped. */
    NEVER
  }

  private final Job job;
  private final Repeat repeat;
  private final AttemptStore attempts;
  private final SkippedItemStore skippedItems;
  private final CrashDetector crashes;
  private final InstantSource clock;
  private final boolean isLongRunning;
  private volatile Instant recordUntil = Instant.MIN;
  private volatile @Nullable Map<String, Instant> skipped;

  AttemptCounter(
      Job job, Repeat repeat, Database database, CrashDetector crashes, InstantSource clock) {
    this.job = job;
    this.repeat = repeat;
    this.attempts = new AttemptStore(database, job);
    this.skippedItems = new SkippedItemStore(database);
    this.crashes = crashes;
    this.clock = clock;
    this.isLongRunning = job.options().contains(Job.Option.LONG_RUNNING);
  }

  @Override
  public <T, X extends Exception> void run(
      List<T> items, Function<T, String> key, Handler<List<T>, X> work, Handler<List<T>, X> skip)
      throws X {
    if (items.isEmpty()) {
      return;
    }
    boolean records =
        isLongRunning || crashes.hasRecentCrash() || clock.instant().isBefore(recordUntil);
    Map<String, Instant> skippedAt = listSkipped(records);
    if (!records
        && (skippedAt.isEmpty() || items.stream().map(key).noneMatch(skippedAt::containsKey))) {
      try {
        work.process(items);
      } catch (Exception | Error e) {
        if (isCausedByItems(e)) {
          countFailure(group(items, key).keySet(), 1, e);
        }
        throw e;
      }
      return;
    }
    Map<String, List<T>> groups = group(items, key);
    Map<String, Failures> failures = attempts.listFailures(groups.keySet());
    if (failures.isEmpty() && Collections.disjoint(groups.keySet(), skippedAt.keySet())) {
      this.<X>attempt(groups.keySet(), 1, () -> work.process(items));
      return;
    }
    boolean isComplete = true;
    for (var group : groups.entrySet()) {
      isComplete &=
          this.<X>runAlone(
              group.getKey(),
              failures.getOrDefault(group.getKey(), Failures.NONE),
              skippedAt.get(group.getKey()),
              () -> work.process(group.getValue()),
              () -> skip.process(group.getValue()));
      if (!isComplete && repeat == Repeat.NEVER) {
        break; // the items of a replay are ordered
      }
    }
    if (!isComplete) {
      throw new PostponedException();
    }
  }

  private static <T> Map<String, List<T>> group(List<T> items, Function<T, String> key) {
    return items.stream().collect(groupingBy(key, LinkedHashMap::new, toList()));
  }

  private Map<String, Instant> listSkipped(boolean reload) {
    Map<String, Instant> known = repeat == Repeat.AS_NEW ? Map.of() : skipped;
    if (known == null || (reload && repeat != Repeat.AS_NEW)) {
      known = skippedItems.list(job);
      skipped = known;
    }
    return known;
  }

  /** Returns false if the item must wait. */
  private <X extends Exception> boolean runAlone(
      String key, Failures failures, @Nullable Instant skippedAt, Step<X> work, Step<X> skip)
      throws X {
    if (skippedAt != null
        && (repeat == Repeat.NEVER
            || clock.instant().isBefore(skippedAt.plus(Duration.ofDays(1))))) {
      skip.run();
      return true;
    }
    keepRecording();
    if (failures.count() >= MAX_ATTEMPTS) {
      reportSkipped(key);
      skip.run();
      attempts.delete(Set.of(key));
      return true;
    }
    int number = skippedAt == null ? failures.count() + 1 : MAX_ATTEMPTS;
    if (number == MAX_ATTEMPTS && clock.instant().isBefore(lastAttemptTime(failures))) {
      return false;
    }
    attempt(Set.of(key), number, work);
    if (skippedAt != null) {
      skippedItems.delete(job, key);
    }
    return true;
  }

  /**
   * A long-running job cannot run alone, so it waits until the other jobs have found their items.
   */
  private Instant lastAttemptTime(Failures failures) {
    return Collections.max(List.of(failures.last(), crashes.startedAt()))
        .plus(isLongRunning ? CrashDetector.RECORDING_TIME : LAST_ATTEMPT_DELAY);
  }

  private <X extends Exception> void attempt(Set<String> keys, int number, Step<X> work) throws X {
    Lock lock = crashes.hasRecentCrash() && !isLongRunning ? lock(number == MAX_ATTEMPTS) : null;
    try {
      attempts.begin(keys, crashes.process(), clock.instant());
      try {
        work.run();
      } catch (Exception | Error e) {
        if (isCausedByItems(e)) {
          countFailure(keys, number, e);
        } else {
          afterFailure(e, () -> attempts.cancel(keys, crashes.process()));
        }
        throw e;
      }
      attempts.delete(keys);
    } finally {
      if (lock != null) {
        lock.unlock();
      }
    }
  }

  private Lock lock(boolean isExclusive) {
    Lock lock = isExclusive ? crashes.attempts.writeLock() : crashes.attempts.readLock();
    try {
      if (lock.tryLock(LOCK_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        return lock;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new PostponedException();
  }

  private boolean isCausedByItems(Throwable failure) {
    return !crashes.isStopping() && !Outages.caused(failure);
  }

  private void countFailure(Set<String> keys, int number, Throwable failure) {
    keepRecording();
    afterFailure(failure, () -> attempts.setFailures(keys, number, clock.instant()));
  }

  private static void afterFailure(Throwable failure, Runnable statement) {
    try {
      statement.run();
    } catch (RuntimeException e) {
      failure.addSuppressed(e);
    }
  }

  private void keepRecording() {
    recordUntil = clock.instant().plus(CrashDetector.RECORDING_TIME);
  }

  @Override
  public void reportSkipped(String key) {
    skippedItems.put(job.name(), job.skipEffect(), key, clock.instant());
    skipped = null;
    LOG.error("Background job {} skipped an item after repeated failures: {}", job.name(), key);
  }
}
