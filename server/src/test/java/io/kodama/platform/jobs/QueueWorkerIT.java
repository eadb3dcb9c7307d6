package io.kodama.platform.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.ChangeSignal;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class QueueWorkerIT {

  @AutoClose private static final ChatDatabase DATABASE = TestPostgres.migrated();
  private static final Duration LEASE = Duration.ofMinutes(1);

  private final Job job = Job.of(UUID.randomUUID().toString(), Duration.ofDays(1));
  private final Map<String, Instant> dueTimes = new ConcurrentSkipListMap<>();
  private final List<String> started = new CopyOnWriteArrayList<>();
  private final List<String> setAside = new CopyOnWriteArrayList<>();
  private final CountDownLatch finish = new CountDownLatch(1);
  private volatile Instant now = Instant.EPOCH;
  private volatile JobRunner.Task work = finish::await;

  private final WorkQueue<String> queue =
      new WorkQueue<>() {
        @Override
        public Limits limits() {
          return new Limits(2, LEASE);
        }

        @Override
        public List<String> claim(Instant time, Instant leaseEnd, int limit) {
          List<String> due =
              dueTimes.entrySet().stream()
                  .filter(item -> !item.getValue().isAfter(time))
                  .map(Map.Entry::getKey)
                  .limit(limit)
                  .toList();
          due.forEach(item -> dueTimes.put(item, leaseEnd));
          return due;
        }

        @Override
        public String key(String item) {
          return item;
        }

        @Override
        public void process(String item) throws Exception {
          started.add(item);
          work.run();
          dueTimes.remove(item);
        }

        @Override
        public void setAside(String item) {
          setAside.add(item);
          dueTimes.remove(item);
        }

        @Override
        public ChangeSignal changes(Database source) {
          return source.commitMonitor().commits();
        }

        @Override
        public Backlog backlog(Instant time) {
          return dueTimes.isEmpty()
              ? Backlog.EMPTY
              : new Backlog(dueTimes.size(), Instant.EPOCH, time);
        }
      };

  @AfterEach
  void finishItems() {
    finish.countDown();
  }

  private void add(String... items) {
    Stream.of(items).forEach(item -> dueTimes.put(item, now));
  }

  /** Each run starts after all leases have expired. */
  private void runFiveTimes() {
    ScheduledJob scheduled = TestJobs.manual(() -> now).process(job, DATABASE, queue);
    for (int i = 0; i < 5; i++) {
      now = now.plus(LEASE);
      TestJobs.run(scheduled);
    }
  }

  @Test
  void shouldSetAsideAnItemThatKeepsThrowing() {
    add("deep");
    work =
        () -> {
          throw new StackOverflowError();
        };

    runFiveTimes();

    assertThat(started).hasSize(AttemptCounter.MAX_ATTEMPTS);
    assertThat(setAside).containsExactly("deep");
  }

  @Test
  void shouldNotBlameAnItemForAnOutage() {
    add("harmless");
    work =
        () -> {
          throw new StoreUnavailableException("down", new IOException());
        };

    runFiveTimes();

    assertThat(started).hasSize(5);
    assertThat(setAside).isEmpty();
  }

  @Test
  void shouldLimitConcurrencyMeasureTheBacklogAndPassSlotsOn() {
    add("a", "b", "c");
    now = now.plusSeconds(7);
    try (Metrics metrics = new Metrics();
        JobRunner jobs = new JobRunner(metrics, () -> now)) {
      jobs.process(job, DATABASE, queue);
      await().until(() -> started.size() == 2);

      assertThat(metrics.scrape())
          .containsPattern("kodama_job_backlog_items\\S+ 3.0")
          .containsPattern("kodama_job_oldest_age_seconds\\S+ 7.0");
      finish.countDown();
      await().until(dueTimes::isEmpty);
    }
  }
}
