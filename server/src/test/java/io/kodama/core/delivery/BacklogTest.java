package io.kodama.core.delivery;

import static io.kodama.core.delivery.Hints.ROOM;
import static io.kodama.core.delivery.Hints.USER;
import static io.kodama.core.delivery.Soon.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BacklogTest {

  private static final RoomSignal SIGNAL = new RoomSignal.Typing(ROOM, USER, true);

  private final RecordingReceiver receiver = new RecordingReceiver();
  private final AtomicLong nanos = new AtomicLong();
  private final Backlog backlog = Backlog.start(receiver, 100, nanos::get);

  @AfterEach
  void close() {
    receiver.goOn();
    backlog.close();
  }

  @Test
  void shouldTellOfALossWithoutAnyFurtherHint() {
    CountDownLatch stalled = new CountDownLatch(1);
    backlog.offer(receiver -> awaitUnchecked(stalled), 1);
    assertThat(backlog.offer(this::signal, 60)).isTrue();
    assertThat(backlog.offer(this::signal, 60)).isFalse();
    assertThat(receiver.losses).hasValue(0);

    stalled.countDown();

    soon().until(() -> receiver.losses.get() == 1);
    assertThat(receiver.heard).hasSize(1);
  }

  @Test
  void shouldTellOnTheCallingThreadOnlyWhenIdle() {
    AtomicReference<Thread> teller = new AtomicReference<>();

    assertThat(backlog.tellIfIdle(_ -> teller.set(Thread.currentThread()))).isTrue();

    assertThat(teller).hasValue(Thread.currentThread());
    CountDownLatch stalled = new CountDownLatch(1);
    backlog.offer(receiver -> awaitUnchecked(stalled), 1);
    assertThat(backlog.tellIfIdle(this::signal)).isFalse();
    stalled.countDown();
    soon().until(() -> backlog.tellIfIdle(this::signal));
    assertThat(receiver.heard).hasSize(1);
  }

  @Test
  void shouldTellWhatCameWhileAnotherThreadWasTelling() {
    assertThat(backlog.tellIfIdle(_ -> backlog.offer(this::signal, 1))).isTrue();

    soon().until(() -> receiver.heard.size() == 1);
  }

  @Test
  void shouldTakeAHintLargerThanItselfWhenEmpty() {
    assertThat(backlog.offer(this::signal, 1000)).isTrue();

    soon().until(() -> receiver.heard.size() == 1);
  }

  @Test
  void shouldTellOfManyLossesOnce() {
    for (int i = 0; i < 50; i++) {
      backlog.lost();
    }

    soon().until(() -> receiver.losses.get() >= 1);
    // An overdue loss is reported before the marker.
    advance(Duration.ofSeconds(3));
    backlog.offer(this::signal, 1);
    soon().until(() -> receiver.heard.size() == 1);
    assertThat(receiver.losses).hasValueLessThanOrEqualTo(2);
  }

  @Test
  void shouldTellOfALossAfterTheLastWasTold() {
    backlog.lost();
    soon().until(() -> receiver.losses.get() == 1);

    advance(Duration.ofMillis(999));
    backlog.lost();
    backlog.offer(this::signal, 1);
    soon().until(() -> receiver.heard.size() == 1);
    assertThat(receiver.losses).as("at most one report a second").hasValue(1);
    advance(Duration.ofMillis(1));

    soon().until(() -> receiver.losses.get() == 2);
  }

  @Test
  void shouldTellOfALossThoughItIsNeverEmpty() {
    CountDownLatch ended = new CountDownLatch(1);
    backlog.offer(new Refilling(ended), 1);
    backlog.lost();

    advance(Duration.ofMillis(2001));

    soon().until(() -> receiver.losses.get() == 1);
    ended.countDown();
  }

  /** A hint that enqueues another one before it completes. */
  private final class Refilling implements Backlog.Hint {
    private final CountDownLatch ended;

    Refilling(CountDownLatch ended) {
      this.ended = ended;
    }

    @Override
    public void tell(DeliveryInbox.Receiver told) {
      if (ended.getCount() > 0) {
        backlog.offer(new Refilling(ended), 1);
        backlog.offer(new Refilling(ended), 100);
      }
    }
  }

  @Test
  void shouldDropWhatWaitsWhenClosed() {
    AtomicInteger dropped = new AtomicInteger();
    CountDownLatch stalled = new CountDownLatch(1);
    CompletableFuture<Thread> running = new CompletableFuture<>();
    backlog.offer(
        _ -> {
          running.complete(Thread.currentThread());
          awaitUnchecked(stalled);
        },
        1);
    soon().until(running::isDone);
    backlog.offer(
        new Backlog.Hint() {
          @Override
          public void tell(DeliveryInbox.Receiver told) {
            signal(told);
          }

          @Override
          public void dropped() {
            dropped.incrementAndGet();
          }
        },
        1);

    backlog.close();
    stalled.countDown();

    assertThat(dropped).hasValue(1);
    assertThat(backlog.offer(this::signal, 1)).isFalse();
    soon().until(() -> !running.join().isAlive());
    assertThat(receiver.heard).isEmpty();
  }

  private void advance(Duration time) {
    nanos.addAndGet(time.toNanos());
  }

  private void signal(DeliveryInbox.Receiver told) {
    told.onSignal(SIGNAL);
  }

  private static void awaitUnchecked(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
