package io.kodama.core.gateway.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

/** Runs on simulated time, in which flushing a socket takes 50 microseconds. */
class LiveEventSchedulerTest {

  private static final int VIEWERS = 320;
  private static final long STEP_NANOS = 10_000;

  private final EmbeddedChannel clock = new EmbeddedChannel();
  private long nanos;
  private int flushed;

  @Test
  void shouldPauseWithinARoundWhileMessagesFlow() {
    assertThat(pausesOfARound(() -> nanos)).isBetween(Duration.ofMillis(40), Duration.ofMillis(51));
  }

  @Test
  void shouldNotPauseWithinARoundWhereNoMessagesFlow() {
    assertThat(pausesOfARound(() -> nanos - TimeUnit.HOURS.toNanos(1)))
        .isLessThan(Duration.ofMillis(1));
  }

  private Duration pausesOfARound(LongSupplier lastMessage) {
    clock.freezeTime();
    LiveEventScheduler loop =
        new LiveEventScheduler(clock.eventLoop(), lastMessage, _ -> {}, () -> nanos);
    for (int i = 0; i < VIEWERS; i++) {
      loop.flushSoon(new LiveEventWriter(new IdleLiveConnection(slowSocket()), loop, 1 << 20));
    }
    long paused = 0;
    for (clock.runPendingTasks(); flushed < VIEWERS; clock.runPendingTasks()) {
      clock.advanceTimeBy(STEP_NANOS, TimeUnit.NANOSECONDS);
      nanos += STEP_NANOS;
      paused += STEP_NANOS;
    }
    return Duration.ofNanos(paused);
  }

  private EmbeddedChannel slowSocket() {
    return new EmbeddedChannel(
        new ChannelOutboundHandlerAdapter() {
          @Override
          public void flush(ChannelHandlerContext context) {
            flushed++;
            nanos += TimeUnit.MICROSECONDS.toNanos(50);
          }
        });
  }
}
