package io.kodama.platform.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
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
import java.util.stream.IntStream;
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

  /** Returns the job of a new process that starts after all leases have expired. */
  private ScheduledJob restart() {
    now = now.plus(LEASE);
    return TestJobs.manual(() -> now).process(job, DATABASE, queue);
  }

  /** To the database, an attempt that never ends is a crash. */
  private void crashAfterStarting(int items) {
    int expected = started.size() + items;
    Thread.startVirtualThread(restart()::runNow);
    await().until(() -> started.size() == expected);
  }

  @Test
  void shouldSetAsideOnlyTheItemThatCrashesEveryProcess() {
    add("crashing", "harmless");
    crashAfterStarting(2);
    crashAfterStarting(2);
    crashAfterStarting(1);
    work = () -> {};

    TestJobs.run(restart());

    assertThat(setAside).containsExactly("crashing");
    assertThat(started).hasSize(6).endsWith("crashing", "harmless");
  }

  @Test
  void shouldSetAsideAnItemThatKeepsThrowing() {
    add("deep");
    work =
        () -> {
          throw new StackOverflowError();
        };

    IntStream.range(0, 5).forEach(_ -> TestJobs.run(restart()));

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

    IntStream.range(0, 5).forEach(_ -> TestJobs.run(restart()));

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

  private void runBatch(String... items) throws Exception {
    new AttemptCounter(DATABASE, job)
        .run(
            List.of(items),
            item -> item,
            batch -> {
              if (batch.contains("bad")) {
                throw new StackOverflowError();
              }
              started.add(String.join("+", batch));
            },
            setAside::addAll);
  }

  @Test
  void shouldSetAsideOnlyTheItemThatFailsItsBatch() throws Exception {
    for (int i = 0; i < AttemptCounter.MAX_ATTEMPTS; i++) {
      assertThatThrownBy(() -> runBatch("bad", "a", "b")).isInstanceOf(StackOverflowError.class);
      DATABASE.autocommit(
          "let time pass",
          connection ->
              connection
                  .createStatement()
                  .execute(
                      "UPDATE job_attempts SET started_at = started_at - interval '1 minute'"));
    }
    runBatch("bad", "a", "b");
    runBatch("a", "b");

    assertThat(setAside).containsExactly("bad");
    assertThat(started).containsExactly("a", "b", "a+b");
  }

  @Test
  void shouldNotSetAsideABatchThatManyProcessesRunAtOnce() throws Exception {
    runNested(2 * AttemptCounter.MAX_ATTEMPTS);

    assertThat(started).containsExactly("a");
    assertThat(setAside).isEmpty();
  }

  private void runNested(int processes) throws Exception {
    new AttemptCounter(DATABASE, job)
        .run(
            List.of("a"),
            item -> item,
            processes == 1 ? started::addAll : _ -> runNested(processes - 1),
            setAside::addAll);
  }
}
