package io.kodama.platform.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class Http2StreamLimiterTest {

  private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - 1_000_000_000L);
  private final HostConcurrencyLimiter streams = new HostConcurrencyLimiter(clock::get);

  /** Returns how many streams can be open now, by acquiring and then releasing them all. */
  private int capacity() throws Exception {
    int entered = 0;
    try {
      for (; entered < 1_000; entered++) {
        streams.acquire(clock.get());
      }
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("too many");
    }
    for (int i = 0; i < entered; i++) {
      streams.onAbandoned();
    }
    return entered;
  }

  private void completeRequests(int times) throws Exception {
    for (int i = 0; i < times; i++) {
      streams.acquire(clock.get());
      streams.onResponse();
    }
  }

  @Test
  void shouldStartWithOneStreamAndAddOnePerResponse() throws Exception {
    assertThat(capacity()).isEqualTo(1);
    completeRequests(3);
    assertThat(capacity()).isEqualTo(4);
    completeRequests(200);
    assertThat(capacity()).isEqualTo(100);
  }

  @Test
  void shouldResetWhenConnectionIsLostOrIdle() throws Exception {
    completeRequests(5);
    streams.acquire(clock.get());
    streams.onConnectionLost();
    assertThat(capacity()).isEqualTo(1);

    completeRequests(5);
    clock.addAndGet(Duration.ofSeconds(29).toNanos());
    assertThat(capacity()).isEqualTo(1);
  }

  @Test
  void shouldLearnStreamLimitOfConnection() throws Exception {
    completeRequests(9);
    for (int i = 0; i < 4; i++) {
      streams.acquire(clock.get());
    }
    streams.onStreamLimitExceeded();

    assertThatThrownBy(() -> streams.acquire(clock.get())).isInstanceOf(IOException.class);
    streams.onResponse();
    streams.acquire(clock.get());
  }
}
