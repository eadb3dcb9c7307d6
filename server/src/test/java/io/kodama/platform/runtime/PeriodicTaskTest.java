package io.kodama.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class PeriodicTaskTest {

  private final AtomicInteger runs = new AtomicInteger();

  private final CompletableFuture<Thread> thread = new CompletableFuture<>();

  private void fail() {
    thread.complete(Thread.currentThread());
    runs.incrementAndGet();
    throw new IllegalStateException("as often as it runs");
  }

  @Test
  void shouldContinueAfterFailuresUntilClosed() throws InterruptedException {
    PeriodicTask task = new PeriodicTask("failing", Duration.ofMillis(1), this::fail);
    task.start();
    await().until(() -> runs.get() > 2);

    task.close();

    assertThat(thread.join().join(Duration.ofSeconds(60))).as("the thread has ended").isTrue();
  }

  @Test
  void shouldRunOncePerChangeWhileIdle() throws InterruptedException {
    ChangeSignal changes = new ChangeSignal();
    Runnable step =
        () -> {
          thread.complete(Thread.currentThread());
          runs.incrementAndGet();
        };
    try (PeriodicTask task = PeriodicTask.onChange("idle", Duration.ZERO, changes, step)) {
      task.start();
      awaitIdle();
      assertThat(runs).hasValue(1);

      changes.signal();
      await().until(() -> runs.get() > 1);
      awaitIdle();
    }

    assertThat(thread.join().join(Duration.ofSeconds(60))).as("the thread has ended").isTrue();
    assertThat(runs).hasValue(2);
  }

  @Test
  void shouldNotBecomeIdleAfterFailurePendingWorkOrChangeDuringRun() {
    ChangeSignal changes = new ChangeSignal();
    BooleanSupplier step =
        () -> {
          thread.complete(Thread.currentThread());
          switch (runs.incrementAndGet()) {
            case 1 -> changes.signal();
            case 2 -> throw new IllegalStateException("the store is unavailable");
            default -> {}
          }
          return runs.get() == 3;
        };
    try (PeriodicTask task = new PeriodicTask("busy", Duration.ZERO, changes, step)) {
      task.start();
      awaitIdle();

      assertThat(runs).hasValue(4);
    }
  }

  /** With a period of zero, the thread's only timed wait is for a change. */
  private void awaitIdle() {
    await().until(() -> thread.join().getState() == Thread.State.TIMED_WAITING);
  }

  @Test
  void shouldRunImmediatelyOrAfterOnePeriod() {
    AtomicInteger laterRuns = new AtomicInteger();
    try (PeriodicTask now = new PeriodicTask("now", Duration.ofDays(1), runs::incrementAndGet);
        PeriodicTask later =
            new PeriodicTask("later", Duration.ofDays(1), laterRuns::incrementAndGet)) {
      later.startDelayed();
      now.start();

      await().untilAsserted(() -> assertThat(runs).hasValue(1));
      assertThat(laterRuns).hasValue(0);
    }
  }
}
