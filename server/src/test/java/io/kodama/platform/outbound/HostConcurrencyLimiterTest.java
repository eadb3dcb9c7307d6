package io.kodama.platform.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class HostConcurrencyLimiterTest {

  private final HostConcurrencyLimiter streams = new HostConcurrencyLimiter();

  /** Returns how many more streams can be open now, by acquiring and then releasing them all. */
  private int capacity() throws Exception {
    int entered = 0;
    try {
      for (; entered < 1_000; entered++) {
        streams.acquire(System.nanoTime());
      }
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("too many");
    }
    for (int i = 0; i < entered; i++) {
      streams.onAbandoned();
    }
    return entered;
  }

  /** Completes a request while a second one waits, and leaves the second one in flight. */
  private void startBurst() throws Exception {
    streams.acquire(System.nanoTime());
    FutureTask<Boolean> second =
        new FutureTask<>(
            () -> {
              streams.acquire(System.nanoTime() + Duration.ofMinutes(2).toNanos());
              return true;
            });
    Thread thread = Thread.ofVirtual().start(second);
    await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);
    streams.onResponse();
    second.get();
  }

  private void completeRequests(int times) throws Exception {
    for (int i = 0; i < times; i++) {
      streams.acquire(System.nanoTime());
      streams.onResponse();
    }
  }

  @Test
  void shouldStartWithOneStreamAndAddOnePerResponse() throws Exception {
    assertThat(capacity()).isEqualTo(1);
    startBurst();
    assertThat(capacity()).isEqualTo(1);
    completeRequests(3);
    assertThat(capacity()).isEqualTo(4);
    completeRequests(200);
    assertThat(capacity()).isEqualTo(99);
  }

  @Test
  void shouldResetWhenConnectionIsLost() throws Exception {
    startBurst();
    completeRequests(5);
    streams.acquire(System.nanoTime());

    streams.onConnectionLost();

    assertThat(capacity()).isZero();
  }

  @Test
  void shouldResetWhenNoRequestIsInFlight() throws Exception {
    startBurst();
    completeRequests(5);

    streams.onResponse();

    assertThat(capacity()).isEqualTo(1);
  }

  @Test
  void shouldLearnStreamLimitOfConnection() throws Exception {
    startBurst();
    completeRequests(9);
    for (int i = 0; i < 3; i++) {
      streams.acquire(System.nanoTime());
    }
    streams.onStreamLimitExceeded();

    assertThatThrownBy(() -> streams.acquire(System.nanoTime())).isInstanceOf(IOException.class);
    streams.onResponse();
    assertThat(capacity()).isEqualTo(2);
  }
}
