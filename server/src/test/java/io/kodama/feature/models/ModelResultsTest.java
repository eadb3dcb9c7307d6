package io.kodama.feature.models;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.core.rest.ApiException;
import io.kodama.model.UserId;
import io.kodama.platform.http.ErrorReason;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ModelResultsTest {
  private static final UserId ANN = new UserId(1);
  private static final UserId BEN = new UserId(2);

  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
  private final AtomicReference<String> model = new AtomicReference<>("first");
  private final List<UserId> charged = new CopyOnWriteArrayList<>();
  private final CountDownLatch latch = new CountDownLatch(1);
  private final ModelQueue queue = new ModelQueue();
  private final ModelResults<String> results =
      new ModelResults<>("tests", String::length, queue, model::get, charged::add, now::get);

  @AfterEach
  void stop() {
    queue.close();
  }

  private CompletableFuture<String> requestSlow(UserId user, Object key) {
    return results.get(
        user,
        List.of(key),
        () -> {
          latch.await();
          return "slow";
        });
  }

  private List<CompletableFuture<String>> hang(UserId user, int count) {
    return IntStream.range(0, count).mapToObj(i -> requestSlow(user, List.of(user, i))).toList();
  }

  private String compute(List<?> key, String value) {
    return results.get(BEN, key, () -> value).join();
  }

  @Test
  void shouldComputeAndChargeOnce() {
    CompletableFuture<String> first = requestSlow(ANN, "key");
    CompletableFuture<String> second = results.get(BEN, List.of("key"), () -> "other");
    latch.countDown();

    assertThat(List.of(first.join(), second.join(), compute(List.of("key"), "other")))
        .containsOnly("slow");
    assertThat(charged).containsExactly(ANN);
  }

  @Test
  void shouldComputeAgainForAnotherKeyOrModelOrAfterTheMaximumAge() {
    compute(List.of("a", "bc"), "1");
    assertThat(compute(List.of("ab", "c"), "2")).isEqualTo("2");
    model.set("second");
    assertThat(compute(List.of("ab", "c"), "3")).isEqualTo("3");
    now.set(Instant.EPOCH.plus(ModelResults.MAX_AGE));
    assertThat(compute(List.of("ab", "c"), "4")).isEqualTo("4");
  }

  @Test
  void shouldKeepNewResultsWhenTheCacheIsFullOfPopularOnes() {
    String large = "x".repeat(ModelResults.MAX_CHARACTERS / 100);
    for (int read = 0; read < 10; read++) {
      IntStream.range(0, 99).forEach(i -> compute(List.of("old", i), large));
    }
    IntStream.range(0, 30).forEach(i -> compute(List.of("new", i), large));
    charged.clear();

    IntStream.range(0, 30).forEach(i -> compute(List.of("new", i), large));

    assertThat(charged).isEmpty();
  }

  @Test
  void shouldKeepAFailureOnlyUntilItIsReported() {
    Callable<String> failing =
        () -> {
          throw new IOException("down");
        };
    CompletableFuture<String> missed = results.get(ANN, List.of("missed"), failing);
    await().until(missed::isDone);
    assertThatThrownBy(() -> compute(List.of("missed"), "up")).hasMessageEndingWith("down");
    assertThat(compute(List.of("missed"), "up")).isEqualTo("up");

    CompletableFuture<String> joined = results.get(ANN, List.of("joined"), failing);
    assertThatThrownBy(joined::join).hasMessageEndingWith("down");
    assertThat(compute(List.of("joined"), "up")).isEqualTo("up");

    CompletableFuture<String> awaited = results.get(ANN, List.of("awaited"), failing);
    results.awaitBriefly(List.of(awaited));
    assertThat(awaited).isCompletedExceptionally();
    assertThat(compute(List.of("awaited"), "up")).isEqualTo("up");
  }

  @Test
  void shouldServeOthersWhileOneUserHasAFullBacklog() {
    hang(ANN, ModelQueue.MAX_RUNNING_PER_USER + ModelQueue.MAX_WAITING_PER_USER);
    charged.clear();

    assertBusy(ANN, 429);
    assertThat(compute(List.of("key"), "fast")).isEqualTo("fast");
    assertThat(charged).containsExactly(BEN);
  }

  @Test
  void shouldRejectWorkWhenTheQueueIsFull() {
    for (int i = 0; i < ModelQueue.MAX_RUNNING + ModelQueue.MAX_WAITING; i++) {
      hang(new UserId(10 + i), 1);
    }
    assertBusy(ANN, 503);
  }

  private void assertBusy(UserId user, int status) {
    assertThatExceptionOfType(ApiException.class)
        .isThrownBy(() -> assertThat(requestSlow(user, "one more")).isNotDone())
        .satisfies(
            e -> {
              assertThat(e.code().status()).isEqualTo(status);
              assertThat(e.reason()).isEqualTo(ErrorReason.MODEL_BUSY);
            });
  }

  @Test
  void shouldDropOnlyWorkThatIsNoLongerRequested() {
    hang(ANN, ModelQueue.MAX_RUNNING_PER_USER);
    CompletableFuture<String> abandoned = requestSlow(ANN, "abandoned");
    CompletableFuture<String> wanted = requestSlow(ANN, "wanted");
    now.set(Instant.EPOCH.plus(ModelResults.ABANDONED_AFTER).plusSeconds(1));
    assertThat(requestSlow(ANN, "wanted")).isSameAs(wanted);
    latch.countDown();

    assertThat(wanted.join()).isEqualTo("slow");
    assertThat(abandoned).isCompletedExceptionally();
  }

  @Test
  void shouldCompleteAllFuturesAtShutdown() {
    List<CompletableFuture<String>> futures = hang(ANN, ModelQueue.MAX_RUNNING + 1);
    queue.close();

    futures.forEach(
        future -> assertThatThrownBy(future::join).isInstanceOf(CompletionException.class));
  }
}
