package io.kodama.platform.redis;

import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.RedisConnectionStateListener;
import io.lettuce.core.RedisException;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection that subscribes to channels and tracks whether the subscription is active, from the
 * confirmation by Redis until the connection breaks. Lettuce reconnects and resubscribes. If that
 * fails, {@link #repair} resubscribes and finally replaces the connection. Thread-safe; callbacks
 * run on the Redis I/O thread and must be short.
 */
public final class RedisChannelSubscription implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RedisChannelSubscription.class);

  /** An open connection without a confirmed subscription is replaced after this time. */
  private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(3);

  /** Receives messages and subscription state changes. */
  public interface Listener {

    void onMessage(String channel, byte[] message);

    /** Messages arrive from now on. */
    void onConfirmed();

    /** Messages may be lost until the next confirmation. */
    void onBroken();
  }

  private final RedisClients redis;
  private final String[] channels;
  private final Listener listener;
  private final AtomicBoolean confirmed = new AtomicBoolean();
  private final AtomicBoolean replacing = new AtomicBoolean();
  private volatile StatefulRedisPubSubConnection<String, byte[]> connection;
  private volatile long brokenSinceNanos;
  private volatile boolean closed;

  /** Blocks until connected, like {@link RedisClients#openPubSubConnection}, and subscribes. */
  public RedisChannelSubscription(RedisClients redis, Listener listener, String... channels) {
    this.redis = redis;
    this.channels = channels.clone();
    this.listener = listener;
    this.brokenSinceNanos = redis.nanoTime();
    this.connection = redis.openPubSubConnection();
    listen(connection);
  }

  private void listen(StatefulRedisPubSubConnection<String, byte[]> fresh) {
    fresh.addListener(
        new RedisPubSubAdapter<>() {
          @Override
          public void message(String from, byte[] message) {
            if (fresh.equals(connection)) {
              listener.onMessage(from, message);
            }
          }

          @Override
          public void subscribed(String to, long count) {
            if (fresh.equals(connection)
                && count == channels.length
                && confirmed.compareAndSet(false, true)) {
              listener.onConfirmed();
            }
          }
        });
    fresh.addListener(
        new RedisConnectionStateListener() {
          @Override
          public void onRedisDisconnected(RedisChannelHandler<?, ?> lost) {
            if (fresh.equals(connection)) {
              markBroken();
            }
          }
        });
    subscribe(fresh);
  }

  public boolean isConfirmed() {
    return confirmed.get();
  }

  /** Repairs an unconfirmed subscription. Called periodically. */
  public void repair() {
    StatefulRedisPubSubConnection<String, byte[]> current = connection;
    if (closed || confirmed.get() || !current.isOpen()) {
      return;
    }
    boolean hasTimedOut = redis.nanoTime() - brokenSinceNanos > CONFIRMATION_TIMEOUT.toNanos();
    if (hasTimedOut && replacing.compareAndSet(false, true)) {
      Thread.ofVirtual().name("redis-resubscribe").start(this::replaceConnection);
    } else {
      subscribe(current);
    }
  }

  /** Marks the subscription as lost, even if it was confirmed. */
  public void markBroken() {
    if (confirmed.compareAndSet(true, false)) {
      brokenSinceNanos = redis.nanoTime();
      listener.onBroken();
    }
  }

  /** Runs on a virtual thread, because connecting blocks. */
  private void replaceConnection() {
    StatefulRedisPubSubConnection<String, byte[]> old = connection;
    try {
      StatefulRedisPubSubConnection<String, byte[]> fresh = redis.openPubSubConnection();
      LOG.atWarn()
          .log(
              "Resubscribing to {} on a new Redis connection because the old one stopped"
                  + " responding",
              channels[0]);
      connection = fresh;
      old.closeAsync();
      listen(fresh);
      if (closed) {
        fresh.closeAsync();
      }
    } catch (RuntimeException e) {
      LOG.atWarn()
          .setCause(e)
          .log("Failed to resubscribe to {} on a new Redis connection, will retry", channels[0]);
    } finally {
      brokenSinceNanos = redis.nanoTime();
      replacing.set(false);
    }
  }

  private void subscribe(StatefulRedisPubSubConnection<String, byte[]> on) {
    try {
      on.async()
          .subscribe(channels)
          .exceptionally(
              failure -> {
                LOG.atDebug().setCause(failure).log("Failed to subscribe, will retry");
                return null;
              });
    } catch (RedisException e) {
      LOG.atDebug().setCause(e).log("Failed to subscribe, will retry");
    }
  }

  @Override
  public void close() {
    closed = true;
    connection.closeAsync();
  }
}
