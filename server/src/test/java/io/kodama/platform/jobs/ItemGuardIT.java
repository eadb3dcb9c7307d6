package io.kodama.platform.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.feature.health.HealthTexts;
import io.kodama.feature.health.SkippedItemsProbe;
import io.kodama.feature.health.Symptom;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.jobs.AttemptCounter.Repeat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A process is a {@link CrashDetector}. To the database, an attempt that never ends is a crash. */
class ItemGuardIT {

  @AutoClose private static final ChatDatabase DATABASE = TestPostgres.migrated();
  private static final Job JOB =
      Job.of("previews", Duration.ofDays(1)).skipping(TextKey.SKIPPED_LINK_PREVIEW);

  private final List<String> done = new CopyOnWriteArrayList<>();
  private final List<String> skipped = new CopyOnWriteArrayList<>();
  private final List<Thread> crashed = new ArrayList<>();
  private final CompletableFuture<Boolean> testEnd = new CompletableFuture<>();
  private volatile Instant now = Instant.parse("2030-01-01T00:00:00Z");
  private Repeat repeat = Repeat.AS_NEW;
  private CrashDetector process;
  private ItemGuard guard;

  @BeforeEach
  void start() {
    DATABASE.query(Sql.parse("TRUNCATE job_attempts, job_processes, job_skipped_items")).update();
    restart();
  }

  @AfterEach
  void endThreads() throws InterruptedException {
    testEnd.complete(true);
    for (Thread thread : crashed) {
      thread.join();
    }
  }

  private void restart() {
    restart("node", false);
  }

  private void restart(String name, boolean isCluster) {
    process = new CrashDetector(() -> now);
    process.start(DATABASE, name, isCluster);
    guard = guard(JOB, DATABASE);
  }

  private ItemGuard guard(Job job, Database database) {
    return new AttemptCounter(job, repeat, database, process, () -> now);
  }

  private void run(Consumer<List<String>> before, String... items) {
    guard.run(
        List.of(items),
        item -> item,
        batch -> {
          before.accept(batch);
          done.add(String.join("+", batch));
        },
        skipped::addAll);
  }

  /** Returns whether the run ended in the item "bad", and left it unfinished. */
  private boolean crashes(String... items) {
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    crashed.add(
        Thread.startVirtualThread(
            () -> {
              try {
                run(
                    batch -> {
                      if (batch.contains("bad")) {
                        result.complete(true);
                        testEnd.join();
                      }
                    },
                    items);
                result.complete(false);
              } catch (RuntimeException e) {
                result.completeExceptionally(e);
              }
            }));
    return result.join();
  }

  /** Returns the number of crashes until the items are done. */
  private int restartUntilDone(Runnable restart, String... items) {
    int count = 0;
    while (count < 20 && crashes(items)) {
      count++;
      restart.run();
      now = now.plus(AttemptCounter.LAST_ATTEMPT_DELAY);
    }
    return count;
  }

  private Optional<Symptom> health() {
    return new SkippedItemsProbe(new SkippedItemStore(DATABASE)).run(now, Optional.empty());
  }

  private static void failAtBad(List<String> batch) {
    if (batch.contains("bad")) {
      throw new StackOverflowError();
    }
  }

  private void failThreeTimes(String... items) {
    for (int i = 0; i < AttemptCounter.MAX_ATTEMPTS; i++) {
      assertThatThrownBy(() -> run(ItemGuardIT::failAtBad, items))
          .isInstanceOf(StackOverflowError.class);
      now = now.plus(AttemptCounter.LAST_ATTEMPT_DELAY);
    }
  }

  @Test
  void shouldSkipAndReportOnlyTheItemThatCrashesTheProcess() {
    assertThat(restartUntilDone(this::restart, "a", "bad", "b")).isEqualTo(4);

    assertThat(skipped).containsExactly("bad");
    assertThat(done).containsOnly("a", "b");
    Symptom symptom = health().orElseThrow();
    assertThat(HealthTexts.of(symptom.problem(), "en").detail(symptom))
        .isEqualTo("previews (bad): The message has no link preview.");
    assertThat(HealthTexts.of(symptom.problem(), "ja").detail(symptom))
        .startsWith("previews (bad): メッセージ");
    now = now.plus(Duration.ofDays(2));
    assertThat(health()).isEmpty();
  }

  @Test
  void shouldCountTheCrashesOfProcessesThatAreReplacedUnderNewNames() {
    restartUntilDone(
        () -> {
          now = now.plusSeconds(90);
          restart("node-" + now, true);
        },
        "bad");

    assertThat(skipped).containsExactly("bad");
  }

  @Test
  void shouldUseNoStatementInNormalOperation() {
    process.stop();
    restart();
    ChatDatabase closed = TestPostgres.migrated();
    closed.close();
    guard = guard(JOB, closed);
    run(_ -> {}, "a", "b");

    restart();
    guard = guard(JOB, closed);
    assertThatThrownBy(() -> run(_ -> {}, "c")).isInstanceOf(StoreUnavailableException.class);
    now = now.plus(CrashDetector.RECORDING_TIME);
    run(_ -> {}, "d");

    assertThat(done).containsExactly("a+b", "d");
  }

  @Test
  void shouldNotCountOrdinaryRestarts() {
    restart();
    for (int i = 0; i < 5; i++) {
      assertThat(crashes("bad")).isTrue();
      process.stop();
      restart();
      restart(); // a crash without the item, after which attempts are recorded
    }

    assertThat(skipped).isEmpty();
  }

  @Test
  void shouldNotCountTheAttemptsOfOtherRunningProcesses() {
    restart();
    for (int i = 0; i < 5; i++) {
      assertThat(crashes("bad")).isTrue();
      restart("node-" + i, true);
    }

    assertThat(skipped).isEmpty();
  }

  @Test
  void shouldNotSkipAnItemWhileTheProcessAlsoCrashesWithoutIt() {
    for (int i = 0; i < 3; i++) {
      assertThat(crashes("bad")).isTrue();
      restart();
    }
    for (int i = 0; i < 5; i++) {
      now = now.plusSeconds(20);
      assertThatThrownBy(() -> run(_ -> {}, "bad", "other")).isInstanceOf(PostponedException.class);
      restart();
    }
    now = now.plus(AttemptCounter.LAST_ATTEMPT_DELAY);
    run(_ -> {}, "bad");

    assertThat(skipped).isEmpty();
    assertThat(done).contains("other").endsWith("bad");
  }

  @Test
  void shouldRunNoOtherJobDuringALastAttempt() throws InterruptedException {
    for (int i = 0; i < 3; i++) {
      assertThat(crashes("bad")).isTrue();
      restart();
    }
    now = now.plus(AttemptCounter.LAST_ATTEMPT_DELAY);
    ItemGuard other = guard(Job.of("other", Duration.ZERO), DATABASE);
    Thread otherJob =
        Thread.ofVirtual().unstarted(() -> other.runOne("x", () -> done.add("x"), () -> {}));

    run(
        _ -> {
          otherJob.start();
          await().until(((ReentrantReadWriteLock) process.attempts)::hasQueuedThreads);
        },
        "bad");
    otherJob.join();

    assertThat(done).containsExactly("bad", "x");
  }

  static Stream<RuntimeException> outages() {
    return Stream.of(
        new StoreUnavailableException("down", new SQLException()),
        new UncheckedIOException(new IOException("disk full")),
        new CompletionException(new IllegalStateException("disconnected")),
        new IllegalStateException(new SQLException("permission denied", "42501")));
  }

  @ParameterizedTest
  @MethodSource("outages")
  void shouldNotCountAnOutage(RuntimeException outage) {
    for (int i = 0; i < 5; i++) {
      restart();
      now = now.plusSeconds(60);
      assertThatThrownBy(
              () ->
                  run(
                      _ -> {
                        throw outage;
                      },
                      "a"))
          .isSameAs(outage);
    }

    assertThat(skipped).isEmpty();
  }

  @Test
  void shouldSkipOnlyTheItemThatFailsItsBatch() {
    failThreeTimes("bad", "a", "b");
    run(ItemGuardIT::failAtBad, "bad", "a", "b");
    run(_ -> {}, "bad", "a");

    assertThat(skipped).containsExactly("bad");
    assertThat(done).containsExactly("a", "b", "bad+a");
    assertThat(health()).isPresent();
  }

  @Test
  void shouldKeepSkippingAReplayedItemAfterARestart() {
    repeat = Repeat.NEVER;
    restartUntilDone(this::restart, "bad");
    process.stop();
    now = now.plus(Duration.ofDays(10));
    restart();

    assertThat(crashes("a", "bad", "b")).isFalse();
    assertThat(done).containsExactly("a", "b");
  }

  @Test
  void shouldGiveADeferredItemOneAttemptADay() {
    repeat = Repeat.DAILY;
    guard = guard(JOB, DATABASE);
    failThreeTimes("bad");
    run(ItemGuardIT::failAtBad, "bad");
    run(ItemGuardIT::failAtBad, "bad");

    now = now.plus(Duration.ofDays(1));
    assertThatThrownBy(() -> run(ItemGuardIT::failAtBad, "bad"))
        .isInstanceOf(StackOverflowError.class);
    run(ItemGuardIT::failAtBad, "bad");
    assertThat(skipped).hasSize(3);

    now = now.plus(Duration.ofDays(1));
    run(_ -> {}, "bad");
    assertThat(done).containsExactly("bad");
    assertThat(health()).isEmpty();
  }
}
