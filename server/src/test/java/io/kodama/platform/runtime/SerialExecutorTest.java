package io.kodama.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SerialExecutorTest {

  private final SerialExecutor executor = new SerialExecutor("test");

  @AfterEach
  void close() {
    executor.close();
  }

  @Test
  void shouldRunTasksInSubmissionOrder() {
    List<Integer> executed = new CopyOnWriteArrayList<>();
    List<Integer> expected = new ArrayList<>();
    for (int i = 0; i < 300; i += 3) {
      int n = i;
      expected.addAll(List.of(n, n + 1, n + 2));
      executor.execute(() -> executed.add(n));
      CompletableFuture<Integer> other = new CompletableFuture<>();
      executor.relay(other, executed::add);
      other.complete(n + 1);
      executor.supply(() -> executed.add(n + 2));
    }

    executor.supply(() -> true).orTimeout(60, TimeUnit.SECONDS).join();

    assertThat(executed).isEqualTo(expected);
  }

  @Test
  void shouldContinueAfterFailure() {
    executor.execute(
        () -> {
          throw new IllegalStateException("thrown by the test");
        });
    CompletableFuture<Integer> failed = new CompletableFuture<>();
    CompletableFuture<Integer> executed = executor.relay(failed, n -> {});
    failed.completeExceptionally(new IllegalArgumentException("told by the test"));

    assertThat(executed).failsWithin(java.time.Duration.ofSeconds(60));
    assertThat(executor.supply(() -> 1).orTimeout(60, TimeUnit.SECONDS).join()).isEqualTo(1);
  }

  @Test
  void shouldRunQueuedTasksAndFailLateOnesWhenClosed() throws InterruptedException {
    CountDownLatch release = new CountDownLatch(1);
    CountDownLatch running = new CountDownLatch(1);
    executor.execute(
        () -> {
          running.countDown();
          try {
            release.await(60, TimeUnit.SECONDS);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
    assertThat(running.await(60, TimeUnit.SECONDS)).isTrue();
    CompletableFuture<Integer> waiting = executor.supply(() -> 1);
    CompletableFuture<Integer> other = new CompletableFuture<>();
    CompletableFuture<Integer> late = executor.relay(other, n -> {});

    executor.close();
    other.complete(2);
    release.countDown();

    assertThat(waiting.orTimeout(60, TimeUnit.SECONDS).join()).isEqualTo(1);
    assertThat(late).isCompletedExceptionally();
    assertThat(executor.supply(() -> 3)).isCompletedExceptionally();
  }
}
