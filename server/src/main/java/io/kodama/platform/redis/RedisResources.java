package io.kodama.platform.redis;

import io.lettuce.core.metrics.CommandLatencyRecorder;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.DefaultEventLoopGroupProvider;
import io.lettuce.core.resource.Delay;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.Channel;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.util.HashedWheelTimer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Lettuce's threads. Waking a thread costs more than a command, so one I/O thread serves all
 * connections and the periodic tasks, and consecutive commands share a socket write.
 */
final class RedisResources {
  /** The resolution of command timeouts and reconnect delays. This timer also ticks when idle. */
  private static final long TIMER_TICK_MILLIS = 250;

  private static final int MAX_COMMANDS_PER_WRITE = 64;

  private RedisResources() {}

  /**
   * @param onChannel receives each new connection, on the I/O thread
   */
  static ClientResources create(Consumer<Channel> onChannel) {
    return ClientResources.builder()
        .nettyCustomizer(
            new NettyCustomizer() {
              @Override
              public void afterChannelInitialized(Channel channel) {
                channel
                    .pipeline()
                    .addFirst(new FlushConsolidationHandler(MAX_COMMANDS_PER_WRITE, true));
                onChannel.accept(channel);
              }
            })
        .addressResolverGroup(RedisDnsResolver.create())
        .eventLoopGroupProvider(new DefaultEventLoopGroupProvider(1))
        .computationThreadPoolSize(2)
        .commandLatencyRecorder(CommandLatencyRecorder.disabled())
        .timer(
            new HashedWheelTimer(
                Thread.ofPlatform().name("lettuce-timer").daemon().factory(),
                TIMER_TICK_MILLIS,
                TimeUnit.MILLISECONDS))
        .reconnectDelay(
            Delay.fullJitter(
                Duration.ofMillis(50), Duration.ofSeconds(1), 50, TimeUnit.MILLISECONDS))
        .build();
  }

  /** Stops the threads, including those that Lettuce does not own. Blocks up to the timeout. */
  static void shutdown(ClientResources resources, Duration timeout) {
    long millis = timeout.toMillis();
    resources.timer().stop();
    resources.eventLoopGroupProvider().shutdown(0, millis, TimeUnit.MILLISECONDS);
    resources.shutdown(0, millis, TimeUnit.MILLISECONDS).awaitUninterruptibly(millis);
  }
}
