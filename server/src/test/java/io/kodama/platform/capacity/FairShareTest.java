package io.kodama.platform.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.kodama.platform.capacity.FairShare.Limits;
import io.kodama.platform.capacity.FairShare.Permit;
import io.kodama.platform.capacity.OverloadException.Reason;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FairShareTest {
  private static final Duration FOREVER = Duration.ofDays(1);

  private final Cancellation client = new Cancellation();

  @AfterEach
  void endWaiters() {
    client.cancel();
  }

  private static FairShare share(int running, int perOwner, int waiting, int waitingPerOwner) {
    return new FairShare(
        "searches", new Limits(running, perOwner, waiting, waitingPerOwner, FOREVER));
  }

  private CompletableFuture<Permit> start(FairShare share, String owner) {
    return CompletableFuture.supplyAsync(
        () -> client.call(() -> share.acquire(owner)), Thread::startVirtualThread);
  }

  private CompletableFuture<Permit> enqueue(FairShare share, String owner) {
    int before = share.waiting();
    CompletableFuture<Permit> permit = start(share, owner);
    await().pollInterval(Duration.ofMillis(1)).until(() -> share.waiting() > before);
    return permit;
  }

  private static Reason reasonOf(ThrowingCallable call) {
    Throwable thrown = catchThrowable(call);
    Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
    return ((OverloadException) cause).reason();
  }

  @Test
  void shouldDistinguishTheOwnersLimitFromTheTotal() {
    FairShare share = new FairShare("searches", Limits.withoutQueue(2, 1));
    Permit first = share.acquire("ann");
    assertThat(reasonOf(() -> share.acquire("ann"))).isEqualTo(Reason.OVER_SHARE);
    share.tryAcquire("bob");
    assertThat(reasonOf(() -> share.acquire("cy"))).isEqualTo(Reason.FULL);
    assertThat(reasonOf(() -> share.tryAcquire("bob"))).isEqualTo(Reason.OVER_SHARE);

    first.close();
    first.close();

    assertThat(share.running()).isEqualTo(1);
    assertThat(share.poll("ann")).isNotNull();
  }

  @Test
  void shouldGrantAllWaitersThatFitIntoAReleasedWeight() {
    FairShare share = share(4, 3, 10, 10);
    Permit heavy = share.acquire("ann", 1_000);
    share.acquire("bob", 1);
    var waiters = List.of(enqueue(share, "cy"), enqueue(share, "di"));

    heavy.close();

    assertThat(waiters).extracting(CompletableFuture::join).hasSize(2);
    assertThat(share.running()).isEqualTo(3);
  }

  @Test
  void shouldServeTheOwnerWithTheFewestPermitsFirst() {
    FairShare share = share(2, 2, 10, 10);
    Permit first = share.acquire("greedy");
    share.acquire("greedy");
    CompletableFuture<Permit> greedy = enqueue(share, "greedy");
    CompletableFuture<Permit> modest = enqueue(share, "modest");

    first.close();

    Permit second = modest.join();
    assertThat(greedy).isNotDone();
    second.close();
    assertThat(greedy.join()).isNotNull();
  }

  @Test
  void shouldLetEqualOwnersTakeTurns() {
    FairShare share = share(1, 1, 10, 10);
    Permit first = share.acquire("ann");
    CompletableFuture<Permit> second = enqueue(share, "ann");
    CompletableFuture<Permit> last = enqueue(share, "ann");
    CompletableFuture<Permit> third = enqueue(share, "bob");

    first.close();
    second.join().close();
    third.join().close();
    last.join().close();

    assertThat(share.running()).isZero();
    assertThat(share.waiting()).isZero();
  }

  @Test
  void shouldRejectTheLongestQueueInsteadOfANewOwner() {
    FairShare share = share(1, 1, 2, 2);
    share.acquire("greedy");
    CompletableFuture<Permit> oldest = enqueue(share, "greedy");
    CompletableFuture<Permit> newest = enqueue(share, "greedy");
    assertThat(reasonOf(() -> share.acquire("greedy"))).isEqualTo(Reason.OVER_SHARE);

    CompletableFuture<Permit> modest = start(share, "modest");

    assertThat(reasonOf(newest::join)).isEqualTo(Reason.OVER_SHARE);
    assertThat(reasonOf(() -> share.acquire("late"))).isEqualTo(Reason.FULL);
    assertThat(oldest).isNotDone();
    assertThat(modest).isNotDone();
  }

  @Test
  void shouldEndTheWaitOfAClientThatHasLeft() {
    FairShare share = share(1, 1, 1, 1);
    Permit first = share.acquire("ann");
    CompletableFuture<Permit> waiter = enqueue(share, "bob");

    client.cancel();

    assertThat(reasonOf(waiter::join)).isEqualTo(Reason.CANCELLED);
    first.close();
    assertThat(share.running()).isZero();
    assertThat(share.waiting()).isZero();
  }

  @Test
  void shouldEndTheWaitAtItsLimitOrTheDeadline() {
    FairShare impatient = new FairShare("searches", new Limits(1, 1, 1, 1, Duration.ZERO));
    impatient.acquire("ann");
    assertThat(reasonOf(() -> impatient.acquire("bob"))).isEqualTo(Reason.FULL);
    assertThat(impatient.waiting()).isZero();

    FairShare share = share(1, 1, 1, 1);
    share.acquire("ann");
    assertThat(reasonOf(() -> client.withTimeout(Duration.ZERO).call(() -> share.acquire("bob"))))
        .isEqualTo(Reason.DEADLINE);
  }

  @Test
  void shouldCancelWorkWithItsParent() {
    Cancellation child = client.withTimeout(FOREVER);
    assertThat(child.isCancelled()).isFalse();

    AtomicInteger notified = new AtomicInteger();
    child.onCancel(notified::incrementAndGet);

    client.cancel();
    child.cancel();
    child.onCancel(notified::incrementAndGet);

    assertThat(notified).hasValue(2);
    assertThat(child.call(() -> Cancellation.current().isCancelled())).isTrue();
    assertThat(Cancellation.current().isCancelled()).isFalse();
  }
}
