package io.kodama.platform.runtime;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RequestTrackerTest {

  private static final Duration NEVER = Duration.ofDays(1);

  @AutoClose private final RequestTracker<String> tracker = new RequestTracker<>(10);
  private final List<Long> ids = new ArrayList<>();

  private RequestTracker.Sender sender(CompletableFuture<Long> receivers) {
    return id -> {
      ids.add(id);
      return receivers;
    };
  }

  private CompletableFuture<Optional<String>> request(String target) {
    return tracker.request(target, NEVER, sender(completedFuture(1L)));
  }

  private static void assertFailed(CompletableFuture<?> result, Class<? extends Exception> cause) {
    assertThat(result).isCompletedExceptionally();
    assertThatThrownBy(result::join).hasCauseInstanceOf(cause);
  }

  @Test
  void shouldMatchRepliesInAnyOrderAndIgnoreOthers() {
    var first = request("a");
    var second = request("a");

    tracker.onReply(ids.get(1), "second");
    tracker.onReply(ids.get(1), "repeated");
    tracker.onReply(-1, "unknown");
    assertThat(first).isNotDone();
    tracker.onReply(ids.get(0), "first");

    assertThat(first).isCompletedWithValue(Optional.of("first"));
    assertThat(second).isCompletedWithValue(Optional.of("second"));
    assertThat(tracker.targets()).isEmpty();
  }

  @Test
  void shouldReturnNoReplyWithoutAReceiver() {
    assertThat(tracker.request("a", NEVER, sender(completedFuture(0L))))
        .isCompletedWithValue(Optional.empty());
  }

  @Test
  void shouldCountRepliesThatArriveBeforeTheNumberOfReceivers() {
    CompletableFuture<Long> receivers = new CompletableFuture<>();
    List<String> replies = new ArrayList<>();
    var done = tracker.broadcast("all", NEVER, sender(receivers), replies::add);

    tracker.onReply(ids.getFirst(), "early");
    assertThat(done).isNotDone();
    receivers.complete(2L);
    assertThat(done).isNotDone();
    tracker.onReply(ids.getFirst(), "late");

    assertThat(done).isCompleted();
    assertThat(replies).containsExactly("early", "late");
  }

  @Test
  void shouldFailWhenTheSenderFails() {
    assertFailed(
        tracker.request("a", NEVER, _ -> failedFuture(new IOException())), IOException.class);
    assertFailed(
        tracker.request(
            "a",
            NEVER,
            _ -> {
              throw new IOException();
            }),
        IOException.class);
    assertFailed(
        tracker.request(
            "a",
            NEVER,
            _ -> {
              throw new IllegalStateException();
            }),
        IllegalStateException.class);
    assertThat(tracker.targets()).isEmpty();
  }

  @Test
  void shouldTimeOutWithoutAReplyOrAConfirmation() {
    for (var receivers : List.of(completedFuture(1L), new CompletableFuture<Long>())) {
      assertThatThrownBy(tracker.request("a", Duration.ZERO, sender(receivers))::join)
          .hasCauseInstanceOf(TimeoutException.class);
    }
    await().until(() -> tracker.targets().isEmpty());
  }

  @Test
  void shouldFailOnlyTheRequestsToALostTarget() {
    var lost = request("a");
    var other = request("b");

    tracker.fail("a"::equals);

    assertFailed(lost, IOException.class);
    assertThat(other).isNotDone();
    assertThat(tracker.targets()).containsExactly("b");
  }

  @Test
  void shouldFailPendingAndLaterRequestsOnShutdown() {
    var pending = request("a");

    tracker.close();

    assertFailed(pending, IOException.class);
    assertFailed(request("a"), IOException.class);
    assertThat(ids).hasSize(1);
  }

  @Test
  void shouldRejectWorkAboveTheLimitUntilEarlierWorkEnds() {
    CompletableFuture<String> running = new CompletableFuture<>();
    tracker.limit(6, () -> running);

    assertFailed(tracker.limit(5, () -> completedFuture("")), RejectedExecutionException.class);
    assertFailed(
        tracker.limit(
            4,
            () -> {
              throw new IllegalStateException();
            }),
        IllegalStateException.class);
    running.completeExceptionally(new IOException());

    assertThat(tracker.limit(10, () -> completedFuture("done"))).isCompletedWithValue("done");
  }
}
