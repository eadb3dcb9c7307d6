package io.kodama.core.presence.redis;

import io.kodama.model.UserId;
import io.kodama.platform.redis.RedisClients;
import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.RedisConnectionStateListener;
import io.lettuce.core.RedisException;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Subscribes to the Redis channels that announce presence changes of locally watched users. An
 * announcement contains only a user id and is a hint to read the status. Hints can be lost when the
 * connection breaks, which is reported to the owner. Channels are never unsubscribed, since there
 * are at most 1,000.
 *
 * <p>Thread-safe. Hints arrive on the Redis I/O thread.
 */
final class PresenceChangeFeed implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(PresenceChangeFeed.class);

  private final RedisClients redis;
  private final StatefulRedisPubSubConnection<String, byte[]> connection;

  /** Each channel and its subscription confirmation on the current connection. */
  private final Map<String, CompletableFuture<Void>> subscriptions = new HashMap<>();

  /** Blocks until connected, like {@link RedisClients#openPubSubConnection}. */
  PresenceChangeFeed(RedisClients redis, Consumer<UserId> onHint, Runnable onGap) {
    this.redis = redis;
    this.connection = redis.openPubSubConnection();
    connection.addListener(
        new RedisPubSubAdapter<>() {
          @Override
          public void message(String channel, byte[] user) {
            UserId.parse(new String(user, StandardCharsets.US_ASCII)).ifPresent(onHint);
          }

          @Override
          public void subscribed(String channel, long count) {
            confirm(channel);
          }
        });
    connection.addListener(
        new RedisConnectionStateListener() {
          @Override
          public void onRedisDisconnected(RedisChannelHandler<?, ?> lost) {
            resetConfirmations();
          }

          @Override
          public void onRedisConnected(RedisChannelHandler<?, ?> regained, SocketAddress address) {
            onGap.run();
          }
        });
  }

  /**
   * Completes when all these channels are subscribed, or exceptionally if there is no connection or
   * Redis does not respond. In either case, {@link #resubscribe} retries.
   */
  CompletableFuture<Void> ensureSubscribed(Collection<String> channels) {
    List<CompletableFuture<Void>> confirmations = new ArrayList<>();
    List<String> added = new ArrayList<>();
    synchronized (this) {
      for (String channel : channels) {
        confirmations.add(
            subscriptions.computeIfAbsent(
                channel,
                c -> {
                  added.add(c);
                  return new CompletableFuture<>();
                }));
      }
    }
    CompletableFuture<Void> all =
        CompletableFuture.allOf(confirmations.toArray(CompletableFuture[]::new));
    if (all.isDone()) {
      return all;
    }
    if (!connection.isOpen()) {
      return CompletableFuture.failedFuture(new RedisException("not connected"));
    }
    subscribe(added);
    return all.copy().orTimeout(redis.commandTimeout().toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Resubscribes to unconfirmed channels. Called periodically. */
  void resubscribe() {
    List<String> unconfirmed = new ArrayList<>();
    synchronized (this) {
      subscriptions.forEach(
          (channel, confirmation) -> {
            if (!confirmation.isDone()) {
              unconfirmed.add(channel);
            }
          });
    }
    if (connection.isOpen()) {
      subscribe(unconfirmed);
    }
  }

  private void subscribe(List<String> channels) {
    if (!channels.isEmpty()) {
      try {
        connection.async().subscribe(channels.toArray(String[]::new));
      } catch (RedisException e) {
        LOG.atDebug().setCause(e).log("Failed to subscribe, will retry");
      }
    }
  }

  private void confirm(String channel) {
    CompletableFuture<Void> confirmation;
    synchronized (this) {
      confirmation = subscriptions.get(channel);
    }
    if (confirmation != null) {
      confirmation.complete(null);
    }
  }

  private synchronized void resetConfirmations() {
    subscriptions.replaceAll(
        (channel, confirmation) ->
            confirmation.isDone() ? new CompletableFuture<>() : confirmation);
  }

  @Override
  public void close() {
    connection.closeAsync();
  }
}
