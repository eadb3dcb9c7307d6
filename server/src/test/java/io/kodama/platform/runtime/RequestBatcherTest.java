package io.kodama.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RequestBatcherTest {

  private final CountDownLatch gate = new CountDownLatch(1);
  private final List<List<Integer>> batches = new CopyOnWriteArrayList<>();
  private final RequestBatcher<Integer, String> combiner =
      new RequestBatcher<>(3, _ -> 1, this::process);

  private List<String> process(List<Integer> requests) {
    batches.add(requests);
    try {
      assertThat(gate.await(60, TimeUnit.SECONDS)).isTrue();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
    if (requests.contains(-1)) {
      throw new IllegalArgumentException("as asked");
    }
    return requests.stream().map(request -> "answer to " + request).toList();
  }

  private CompletableFuture<String> submit(int request) {
    CompletableFuture<String> result = new CompletableFuture<>();
    Thread.ofVirtual()
        .start(
            () -> {
              try {
                result.complete(combiner.submit(request));
              } catch (InterruptedException | RuntimeException e) {
                result.completeExceptionally(e);
              }
            });
    return result;
  }

  /** Submits the requests in order while a first request is being processed. */
  private List<CompletableFuture<String>> submitWhileBusy(int... requests) {
    List<CompletableFuture<String>> results = new ArrayList<>();
    results.add(submit(0));
    await().until(() -> batches.size() == 1);
    for (int request : requests) {
      results.add(submit(request));
      await().until(() -> combiner.pendingCount() == results.size() - 1);
    }
    gate.countDown();
    return results;
  }

  @Test
  void shouldBatchQueuedRequestsAndReturnEachResult() {
    List<CompletableFuture<String>> results = submitWhileBusy(1, 2, 3, 4);

    for (int i = 0; i < results.size(); i++) {
      assertThat(results.get(i).orTimeout(60, TimeUnit.SECONDS).join()).isEqualTo("answer to " + i);
    }
    assertThat(batches).containsExactly(List.of(0), List.of(1, 2, 3), List.of(4));
  }

  @Test
  void shouldFailOnlyRequestsOfFailedBatch() {
    List<CompletableFuture<String>> results = submitWhileBusy(1, -1, 3, 4);

    for (int i : List.of(1, 2, 3)) {
      assertThatThrownBy(() -> results.get(i).orTimeout(60, TimeUnit.SECONDS).join())
          .isInstanceOf(CompletionException.class)
          .hasCauseInstanceOf(IllegalArgumentException.class);
    }
    assertThat(results.get(4).orTimeout(60, TimeUnit.SECONDS).join()).isEqualTo("answer to 4");
  }
}
