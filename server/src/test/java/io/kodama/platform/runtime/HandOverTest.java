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

class HandOverTest {

  private final HandOver handOver = new HandOver("test");

  @AfterEach
  void close() {
    handOver.close();
  }

  @Test
  void shouldHandOverInTheOrderGiven() {
    List<Integer> handed = new CopyOnWriteArrayList<>();
    List<Integer> expected = new ArrayList<>();
    for (int i = 0; i < 300; i += 3) {
      int n = i;
      expected.addAll(List.of(n, n + 1, n + 2));
      handOver.run(() -> handed.add(n));
      CompletableFuture<Integer> other = new CompletableFuture<>();
      handOver.after(other, handed::add);
      other.complete(n + 1);
      handOver.call(() -> handed.add(n + 2));
    }

    handOver.call(() -> true).orTimeout(60, TimeUnit.SECONDS).join();

    assertThat(handed).isEqualTo(expected);
  }

  @Test
  void shouldGoOnAfterAFailure() {
    handOver.run(
        () -> {
          throw new IllegalStateException("thrown by the test");
        });
    CompletableFuture<Integer> failed = new CompletableFuture<>();
    CompletableFuture<Integer> handed = handOver.after(failed, n -> {});
    failed.completeExceptionally(new IllegalArgumentException("told by the test"));

    assertThat(handed).failsWithin(java.time.Duration.ofSeconds(60));
    assertThat(handOver.call(() -> 1).orTimeout(60, TimeUnit.SECONDS).join()).isEqualTo(1);
  }

  @Test
  void shouldCompleteWhatWaitsAndWhatComesLateWhenClosed() throws InterruptedException {
    CountDownLatch release = new CountDownLatch(1);
    CountDownLatch running = new CountDownLatch(1);
    handOver.run(
        () -> {
          running.countDown();
          try {
            release.await(60, TimeUnit.SECONDS);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
    assertThat(running.await(60, TimeUnit.SECONDS)).isTrue();
    CompletableFuture<Integer> waiting = handOver.call(() -> 1);
    CompletableFuture<Integer> other = new CompletableFuture<>();
    CompletableFuture<Integer> late = handOver.after(other, n -> {});

    handOver.close();
    other.complete(2);
    release.countDown();

    assertThat(waiting.orTimeout(60, TimeUnit.SECONDS).join()).isEqualTo(1);
    assertThat(late).isCompletedExceptionally();
    assertThat(handOver.call(() -> 3)).isCompletedExceptionally();
  }
}
