package io.kodama.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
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
