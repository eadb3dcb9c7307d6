package io.kodama.core.gateway;

import io.kodama.core.protocol.ClientFrame;
import io.kodama.platform.config.GatewayConfig;
import io.kodama.platform.config.Rate;
import io.kodama.platform.runtime.TokenBucket;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How much one connection may still ask for. Messages are counted apart, so that a client that
 * marks each one as read can still write; so are typing and watching, which cost others something.
 * A resuming client's syncs are not counted; they wait in a queue of their own instead. The buckets
 * are made when they are first needed. On the connection's loop.
 */
final class Allowance {

  private final GatewayConfig config;
  private @Nullable TokenBucket messages;
  private @Nullable TokenBucket signals;
  private @Nullable TokenBucket others;

  Allowance(GatewayConfig config) {
    this.config = config;
  }

  /**
   * Counts a message.
   *
   * @param now {@link System#nanoTime}
   * @return null when it may be; otherwise how long until it may
   */
  @Nullable Duration takeMessage(long now) {
    messages = messages == null ? bucket(config.messages(), now) : messages;
    return take(messages, now);
  }

  /**
   * Counts a frame; a {@code send} is counted as a message, when it is taken in, and an event by
   * its own rate.
   *
   * @param now {@link System#nanoTime}
   * @return null when it may be; otherwise how long until it may
   */
  @Nullable Duration take(ClientFrame frame, long now) {
    return switch (frame) {
      case ClientFrame.Question _, ClientFrame.Send _, ClientFrame.Event _ -> null;
      case ClientFrame.Typing _, ClientFrame.WatchPresence _, ClientFrame.Watch _ -> {
        signals = signals == null ? bucket(config.signals(), now) : signals;
        yield take(signals, now);
      }
      case ClientFrame.Read _,
          ClientFrame.Delivered _,
          ClientFrame.Ping _,
          ClientFrame.Hello _,
          ClientFrame.Malformed _ -> {
        others = others == null ? bucket(config.messages(), now) : others;
        yield take(others, now);
      }
    };
  }

  private static @Nullable Duration take(TokenBucket bucket, long now) {
    return bucket.tryAcquire(1, now) ? null : bucket.until(1, now);
  }

  private static TokenBucket bucket(Rate rate, long now) {
    return new TokenBucket(rate.permits(), rate.per(), rate.burst(), now);
  }
}
