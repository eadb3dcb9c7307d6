package io.kodama.core.gateway.socket;

import io.kodama.core.protocol.CallFrames;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.platform.config.GatewayConfig;
import io.kodama.platform.config.Rate;
import io.kodama.platform.runtime.TokenBucket;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The rate limits of one connection. Messages have a separate bucket, so that a client that marks
 * every message as read can still send. So do typing and watch frames, which cause work for other
 * users. The syncs of a resuming client are not counted and wait in a separate queue instead.
 * Buckets are created on first use. Used only on the connection's event loop.
 */
public final class ConnectionRateLimits {

  /** In KiB of call signals. The burst covers the offers and ICE candidates of a full call. */
  private static final Rate CALL_SIGNALS = Rate.perSecond(256, 2_048);

  private final GatewayConfig config;
  private @Nullable TokenBucket messages;
  private @Nullable TokenBucket signals;
  private @Nullable TokenBucket others;
  private @Nullable TokenBucket callSignals;

  public ConnectionRateLimits(GatewayConfig config) {
    this.config = config;
  }

  /**
   * Counts a message.
   *
   * @param now {@link System#nanoTime}
   * @return null if it is allowed, otherwise the time to wait
   */
  public @Nullable Duration tryAcquireMessage(long now) {
    messages = messages == null ? newBucket(config.messages(), now) : messages;
    return tryAcquire(messages, 1, now);
  }

  /**
   * Counts a frame. A {@code send} is counted as a message by the intake, and an event has its own
   * limit.
   *
   * @param now {@link System#nanoTime}
   * @return null if it is allowed, otherwise the time to wait
   */
  public @Nullable Duration tryAcquire(ClientFrame frame, long now) {
    return switch (frame) {
      case ClientFrame.Question _, ClientFrame.Send _, ClientFrame.Event _ -> null;
      case ClientFrame.Typing _,
          ClientFrame.WatchPresence _,
          ClientFrame.WatchProfiles _,
          ClientFrame.Watch _ -> {
        signals = signals == null ? newBucket(config.signals(), now) : signals;
        yield tryAcquire(signals, 1, now);
      }
      case ClientFrame.Signal signal -> {
        callSignals = callSignals == null ? newBucket(CALL_SIGNALS, now) : callSignals;
        int bytes = Math.min(signal.data().bytes().length, CallFrames.MAX_SIGNAL_DATA_BYTES);
        yield tryAcquire(callSignals, Math.ceilDiv(bytes, 1_024), now);
      }
      case ClientFrame.Read _,
          ClientFrame.Delivered _,
          ClientFrame.Focus _,
          ClientFrame.Ping _,
          ClientFrame.Hello _,
          ClientFrame.Malformed _ -> {
        others = others == null ? newBucket(config.messages(), now) : others;
        yield tryAcquire(others, 1, now);
      }
    };
  }

  private static @Nullable Duration tryAcquire(TokenBucket bucket, int permits, long now) {
    return bucket.tryAcquire(permits, now) ? null : bucket.timeUntilAvailable(permits, now);
  }

  private static TokenBucket newBucket(Rate rate, long now) {
    return new TokenBucket(rate.permits(), rate.per(), rate.burst(), now);
  }
}
