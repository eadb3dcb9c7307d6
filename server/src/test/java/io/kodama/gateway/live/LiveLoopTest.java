package io.kodama.gateway.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

/** On a loop whose clock is moved by hand, while sockets take real time. */
class LiveLoopTest {

  private static final int VIEWERS = 320;
  private static final long STEP_NANOS = 10_000;

  private final EmbeddedChannel clock = new EmbeddedChannel();
  private int flushed;

  @Test
  void shouldPauseWithinARoundWhileMessagesFlow() {
    assertThat(pausesOfARound(System::nanoTime))
        .isBetween(Duration.ofMillis(40), Duration.ofMillis(51));
  }

  @Test
  void shouldNotPauseWithinARoundWhereNoMessagesFlow() {
    assertThat(pausesOfARound(Idle::lastWriteNanos)).isLessThan(Duration.ofMillis(1));
  }

  private Duration pausesOfARound(LongSupplier lastMessage) {
    clock.freezeTime();
    LiveLoop loop = new LiveLoop(clock.eventLoop(), lastMessage, _ -> {});
    for (int i = 0; i < VIEWERS; i++) {
      loop.flushSoon(new Viewer(new Idle(slowSocket()), loop, 1 << 20));
    }
    long paused = 0;
    for (clock.runPendingTasks(); flushed < VIEWERS; clock.runPendingTasks()) {
      clock.advanceTimeBy(STEP_NANOS, TimeUnit.NANOSECONDS);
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
            long until = System.nanoTime() + TimeUnit.MICROSECONDS.toNanos(50);
            while (System.nanoTime() - until < 0) {
              Thread.onSpinWait();
            }
          }
        });
  }
}
