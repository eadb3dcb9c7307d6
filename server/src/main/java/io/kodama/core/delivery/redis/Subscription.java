package io.kodama.core.delivery.redis;

import io.kodama.platform.redis.RedisClients;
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
 * A connection that listens on some channels, and knows whether it does: from Redis' confirmation
 * until the connection breaks. Lettuce reconnects and subscribes again; should that fail, {@link
 * #repair} does, and in the end takes another connection. Any thread; the callbacks come on Redis'
 * I/O thread and must be short.
 */
public final class Subscription implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Subscription.class);

  /** An open connection on which nothing is confirmed for so long is given up. */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  /** Who listens. */
  interface Listener {

    void onMessage(String channel, byte[] message);

    /** From now on messages arrive. */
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

  /** Blocks until connected, as {@link RedisClients#subscriptions} does, and subscribes. */
  Subscription(RedisClients redis, Listener listener, String... channels) {
    this.redis = redis;
    this.channels = channels.clone();
    this.listener = listener;
    this.brokenSinceNanos = redis.nanoTime();
    this.connection = redis.subscriptions();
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
              broken();
            }
          }
        });
    subscribe(fresh);
  }

  boolean isConfirmed() {
    return confirmed.get();
  }

  /** Does something about a subscription that is not confirmed. Called now and then. */
  void repair() {
    StatefulRedisPubSubConnection<String, byte[]> now = connection;
    if (closed || confirmed.get() || !now.isOpen()) {
      return;
    }
    boolean isHopeless = redis.nanoTime() - brokenSinceNanos > PATIENCE.toNanos();
    if (isHopeless && replacing.compareAndSet(false, true)) {
      Thread.ofVirtual().name("delivery-reconnect").start(this::replace);
    } else {
      subscribe(now);
    }
  }

  /** Notes that Redis does not know of the subscription, whatever was confirmed. */
  void broken() {
    if (confirmed.compareAndSet(true, false)) {
      brokenSinceNanos = redis.nanoTime();
      listener.onBroken();
    }
  }

  /** Virtual thread: connecting blocks. */
  private void replace() {
    StatefulRedisPubSubConnection<String, byte[]> old = connection;
    try {
      StatefulRedisPubSubConnection<String, byte[]> fresh = redis.subscriptions();
      LOG.atWarn().log("{} is listened to on a new connection: the old one is dead", channels[0]);
      connection = fresh;
      old.closeAsync();
      listen(fresh);
      if (closed) {
        fresh.closeAsync();
      }
    } catch (RuntimeException e) {
      LOG.atWarn().setCause(e).log("{} cannot be listened to on a new connection yet", channels[0]);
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
                LOG.atDebug().setCause(failure).log("not subscribed yet");
                return null;
              });
    } catch (RedisException e) {
      LOG.atDebug().setCause(e).log("not subscribed yet");
    }
  }

  @Override
  public void close() {
    closed = true;
    connection.closeAsync();
  }
}
