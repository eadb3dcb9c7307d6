package io.kodama.platform.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.platform.runtime.ChangeSignal;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class JobRunnerTest {

  private static final Job FAST = Job.of("fast", Duration.ofMillis(1));
  private static final Job RARE = Job.delayed("rare", Duration.ofDays(1));

  private final AtomicInteger runs = new AtomicInteger();
  private final ChangeSignal changes = new ChangeSignal();
  private volatile Instant now = Instant.ofEpochSecond(1_000);
  @AutoClose private final Metrics metrics = new Metrics();
  @AutoClose private final JobRunner jobs = new JobRunner(metrics, () -> now);

  @Test
  void shouldCountAnErrorUnderTheReleasedLabelAndRunAgain() {
    ScheduledJob job =
        jobs.schedule(
            RARE.formerly("old"),
            () -> {
              if (runs.incrementAndGet() == 1) {
                throw new StackOverflowError();
              }
            });

    job.wake();
    await().until(() -> job.status().failure() != null);
    job.wake();
    await().until(() -> job.status().failure() == null);

    assertThat(metrics.scrape())
        .contains(
            "kodama_job_failures_total{job_name=\"old\"} 1.0",
            "kodama_job_last_success_timestamp_seconds{job_name=\"rare\"} 1000.0");
  }

  @Test
  void shouldPollUntilIdleAndThenRunOncePerChange() {
    jobs.poll(FAST, changes, () -> runs.incrementAndGet() < 3);
    await().until(() -> runs.get() == 3);

    changes.signal();

    await().until(() -> runs.get() == 4);
  }

  @Test
  void shouldNotMissAChangeDuringARun() {
    jobs.onChange(
        FAST,
        changes,
        () -> {
          if (runs.incrementAndGet() == 1) {
            changes.signal();
          }
        });

    await().until(() -> runs.get() == 2);
  }

  @Test
  void shouldRetryAFailedRunWithoutAChange() {
    jobs.onChange(
        FAST,
        changes,
        () -> {
          if (runs.incrementAndGet() == 1) {
            throw new IOException("unreachable");
          }
        });

    await().until(() -> runs.get() == 2);
  }

  @Test
  void shouldRepeatBatchesWithoutWaitingForTheInterval() {
    jobs.inBatches(RARE, () -> runs.incrementAndGet() < 3).wake();

    await().until(() -> runs.get() == 3);
  }

  @Test
  void shouldReportAJobThatKeepsFailingAsStuckUntilItSucceeds() {
    ScheduledJob job =
        jobs.schedule(
            RARE,
            () -> {
              if (runs.incrementAndGet() < 3) {
                throw new IOException("unreachable");
              }
            });

    assertThat(job.runNow().stuck()).isFalse();
    now = now.plus(Duration.ofMinutes(16));
    assertThat(job.runNow().stuck()).isTrue();
    assertThat(job.runNow().stuck()).isFalse();
  }

  @Test
  void shouldReportAHangingJobAsStuck() {
    CountDownLatch responded = new CountDownLatch(1);
    jobs.schedule(
        FAST,
        () -> {
          runs.incrementAndGet();
          responded.await();
        });
    await().until(() -> runs.get() == 1);

    now = now.plus(Duration.ofMinutes(16));

    assertThat(metrics.scrape()).contains("kodama_job_stuck{job_name=\"fast\"} 1.0");
    responded.countDown();
  }

  @Test
  void shouldEndIdleThreadsAndIgnoreFailuresAtShutdown() {
    ScheduledJob idle = jobs.onChange(FAST, changes, runs::incrementAndGet);
    ScheduledJob failing =
        jobs.schedule(
            RARE,
            () -> {
              throw new IOException("closed");
            });
    await().until(() -> runs.get() == 1);

    jobs.close();
    failing.runNow();

    await().until(() -> !idle.thread.isAlive() && !failing.thread.isAlive());
    assertThat(runs).hasValue(1);
    assertThat(metrics.scrape()).contains("kodama_job_failures_total{job_name=\"rare\"} 0.0");
  }
}
