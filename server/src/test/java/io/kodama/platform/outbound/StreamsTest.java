package io.kodama.platform.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class StreamsTest {

  private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - 1_000_000_000L);
  private final Streams streams = new Streams(clock::get);

  /** Returns how many streams can be open now, by acquiring and then releasing them all. */
  private int room() throws Exception {
    int entered = 0;
    try {
      for (; entered < 1_000; entered++) {
        streams.enter(clock.get());
      }
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("too many");
    }
    for (int i = 0; i < entered; i++) {
      streams.givenUp();
    }
    return entered;
  }

  private void answer(int times) throws Exception {
    for (int i = 0; i < times; i++) {
      streams.enter(clock.get());
      streams.answered();
    }
  }

  @Test
  void shouldBeginWithOneAndAllowOneMoreForEachAnswer() throws Exception {
    assertThat(room()).isEqualTo(1);
    answer(3);
    assertThat(room()).isEqualTo(4);
    answer(200);
    assertThat(room()).isEqualTo(100);
  }

  @Test
  void shouldBeginAgainWhenTheConnectionIsLostOrWasIdle() throws Exception {
    answer(5);
    streams.enter(clock.get());
    streams.lost();
    assertThat(room()).isEqualTo(1);

    answer(5);
    clock.addAndGet(Duration.ofSeconds(29).toNanos());
    assertThat(room()).isEqualTo(1);
  }

  @Test
  void shouldLearnHowManyAConnectionBears() throws Exception {
    answer(9);
    for (int i = 0; i < 4; i++) {
      streams.enter(clock.get());
    }
    streams.crowded();

    assertThatThrownBy(() -> streams.enter(clock.get())).isInstanceOf(IOException.class);
    streams.answered();
    streams.enter(clock.get());
  }
}
