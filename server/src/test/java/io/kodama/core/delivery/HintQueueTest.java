package io.kodama.core.delivery;

import static io.kodama.core.delivery.Polling.eventually;
import static io.kodama.core.delivery.TestHints.ROOM;
import static io.kodama.core.delivery.TestHints.USER;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HintQueueTest {

  private static final RoomSignal SIGNAL = new RoomSignal.Typing(ROOM, USER, true);

  private final RecordingReceiver receiver = new RecordingReceiver();
  private final AtomicLong nanos = new AtomicLong();
  private final HintQueue backlog = HintQueue.start(receiver, 100, nanos::get);

  @AfterEach
  void close() {
    receiver.resume();
    backlog.close();
  }

  @Test
  void shouldReportLossWithoutFurtherHints() {
    CountDownLatch stalled = new CountDownLatch(1);
    backlog.offer(receiver -> awaitUnchecked(stalled), 1);
    assertThat(backlog.offer(this::signal, 60)).isTrue();
    assertThat(backlog.offer(this::signal, 60)).isFalse();
    assertThat(receiver.losses).hasValue(0);

    stalled.countDown();

    eventually().until(() -> receiver.losses.get() == 1);
    assertThat(receiver.received).hasSize(1);
  }

  @Test
  void shouldDeliverOnCallingThreadOnlyWhenIdle() {
    AtomicReference<Thread> deliveringThread = new AtomicReference<>();

    assertThat(backlog.deliverIfIdle(_ -> deliveringThread.set(Thread.currentThread()))).isTrue();

    assertThat(deliveringThread).hasValue(Thread.currentThread());
    CountDownLatch stalled = new CountDownLatch(1);
    backlog.offer(receiver -> awaitUnchecked(stalled), 1);
    assertThat(backlog.deliverIfIdle(this::signal)).isFalse();
    stalled.countDown();
    eventually().until(() -> backlog.deliverIfIdle(this::signal));
    assertThat(receiver.received).hasSize(1);
  }

  @Test
  void shouldDeliverHintQueuedDuringAnotherDelivery() {
    assertThat(backlog.deliverIfIdle(_ -> backlog.offer(this::signal, 1))).isTrue();

    eventually().until(() -> receiver.received.size() == 1);
  }

  @Test
  void shouldAcceptOversizedHintWhenEmpty() {
    assertThat(backlog.offer(this::signal, 1000)).isTrue();

    eventually().until(() -> receiver.received.size() == 1);
  }

  @Test
  void shouldCoalesceLossReports() {
    for (int i = 0; i < 50; i++) {
      backlog.recordLoss();
    }

    eventually().until(() -> receiver.losses.get() >= 1);
    // An overdue loss is reported before the marker.
    advance(Duration.ofSeconds(3));
    backlog.offer(this::signal, 1);
    eventually().until(() -> receiver.received.size() == 1);
    assertThat(receiver.losses).hasValueLessThanOrEqualTo(2);
  }

  @Test
  void shouldReportNewLossAfterOneSecond() {
    backlog.recordLoss();
    eventually().until(() -> receiver.losses.get() == 1);

    advance(Duration.ofMillis(999));
    backlog.recordLoss();
    backlog.offer(this::signal, 1);
    eventually().until(() -> receiver.received.size() == 1);
    assertThat(receiver.losses).as("at most one report a second").hasValue(1);
    advance(Duration.ofMillis(1));

    eventually().until(() -> receiver.losses.get() == 2);
  }

  @Test
  void shouldReportLossEvenIfNeverEmpty() {
    CountDownLatch ended = new CountDownLatch(1);
    backlog.offer(new RefillingHint(ended), 1);
    backlog.recordLoss();

    advance(Duration.ofMillis(2001));

    eventually().until(() -> receiver.losses.get() == 1);
    ended.countDown();
  }

  /** A hint that enqueues another one before it completes. */
  private final class RefillingHint implements HintQueue.Hint {
    private final CountDownLatch ended;

    RefillingHint(CountDownLatch ended) {
      this.ended = ended;
    }

    @Override
    public void deliver(DeliveryInbox.Receiver target) {
      if (ended.getCount() > 0) {
        backlog.offer(new RefillingHint(ended), 1);
        backlog.offer(new RefillingHint(ended), 100);
      }
    }
  }

  @Test
  void shouldDropQueuedHintsOnClose() {
    AtomicInteger dropped = new AtomicInteger();
    CountDownLatch stalled = new CountDownLatch(1);
    CompletableFuture<Thread> running = new CompletableFuture<>();
    backlog.offer(
        _ -> {
          running.complete(Thread.currentThread());
          awaitUnchecked(stalled);
        },
        1);
    eventually().until(running::isDone);
    backlog.offer(
        new HintQueue.Hint() {
          @Override
          public void deliver(DeliveryInbox.Receiver target) {
            signal(target);
          }

          @Override
          public void onDropped() {
            dropped.incrementAndGet();
          }
        },
        1);

    backlog.close();
    stalled.countDown();

    assertThat(dropped).hasValue(1);
    assertThat(backlog.offer(this::signal, 1)).isFalse();
    eventually().until(() -> !running.join().isAlive());
    assertThat(receiver.received).isEmpty();
  }

  private void advance(Duration time) {
    nanos.addAndGet(time.toNanos());
  }

  private void signal(DeliveryInbox.Receiver target) {
    target.onSignal(SIGNAL);
  }

  private static void awaitUnchecked(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
