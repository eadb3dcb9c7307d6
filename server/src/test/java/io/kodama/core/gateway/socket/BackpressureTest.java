package io.kodama.core.gateway.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BackpressureTest {

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final Backpressure backpressure = new Backpressure(channel);

  @AfterEach
  void close() {
    channel.close();
  }

  @Test
  void shouldKeepReadingBelowLimits() {
    backpressure.update(255, 255 * 1024);

    assertThat(channel.config().isAutoRead()).isTrue();
  }

  @Test
  void shouldPauseReadingUntilHalfOfPendingResponsesAreSent() {
    backpressure.update(256, 0);
    assertThat(channel.config().isAutoRead()).isFalse();

    backpressure.update(129, 0);
    assertThat(channel.config().isAutoRead()).isFalse();

    backpressure.update(128, 0);
    assertThat(channel.config().isAutoRead()).isTrue();
  }

  @Test
  void shouldPauseReadingWhenClientDoesNotRead() {
    backpressure.update(0, 256 * 1024);
    assertThat(channel.config().isAutoRead()).isFalse();
    assertThat(backpressure.isPaused()).isTrue();

    backpressure.update(0, 128 * 1024);
    assertThat(channel.config().isAutoRead()).isTrue();
  }
}
