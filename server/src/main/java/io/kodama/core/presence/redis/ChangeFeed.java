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
 * The channels on which changes are announced, as far as somebody here watches. An announcement is
 * a user's id and only a hint to look; a broken connection may have swallowed some, of which the
 * owner is told. A channel that was followed once stays followed: there are a thousand at most.
 *
 * <p>Any thread; hints come on Redis' I/O thread.
 */
final class ChangeFeed implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ChangeFeed.class);

  private final RedisClients redis;
  private final StatefulRedisPubSubConnection<String, byte[]> connection;

  /** Each channel, and its confirmation on the present connection. */
  private final Map<String, CompletableFuture<Void>> followed = new HashMap<>();

  /** Blocks until connected, as {@link RedisClients#subscriptions} does. */
  ChangeFeed(RedisClients redis, Consumer<UserId> onHint, Runnable onGap) {
    this.redis = redis;
    this.connection = redis.subscriptions();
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
            forgetConfirmations();
          }

          @Override
          public void onRedisConnected(RedisChannelHandler<?, ?> regained, SocketAddress address) {
            onGap.run();
          }
        });
  }

  /**
   * Completes when hints from all these channels arrive; exceptionally while there is no connection
   * or when Redis does not answer. Tried again by {@link #repair} either way.
   */
  CompletableFuture<Void> follow(Collection<String> channels) {
    List<CompletableFuture<Void>> confirmations = new ArrayList<>();
    List<String> fresh = new ArrayList<>();
    synchronized (this) {
      for (String channel : channels) {
        confirmations.add(
            followed.computeIfAbsent(
                channel,
                c -> {
                  fresh.add(c);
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
    subscribe(fresh);
    return all.copy().orTimeout(redis.commandTimeout().toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Subscribes again to what is not confirmed. Called now and then. */
  void repair() {
    List<String> open = new ArrayList<>();
    synchronized (this) {
      followed.forEach(
          (channel, confirmation) -> {
            if (!confirmation.isDone()) {
              open.add(channel);
            }
          });
    }
    if (connection.isOpen()) {
      subscribe(open);
    }
  }

  private void subscribe(List<String> channels) {
    if (!channels.isEmpty()) {
      try {
        connection.async().subscribe(channels.toArray(String[]::new));
      } catch (RedisException e) {
        LOG.atDebug().setCause(e).log("not subscribed yet");
      }
    }
  }

  private void confirm(String channel) {
    CompletableFuture<Void> confirmation;
    synchronized (this) {
      confirmation = followed.get(channel);
    }
    if (confirmation != null) {
      confirmation.complete(null);
    }
  }

  private synchronized void forgetConfirmations() {
    followed.replaceAll(
        (channel, confirmation) ->
            confirmation.isDone() ? new CompletableFuture<>() : confirmation);
  }

  @Override
  public void close() {
    connection.closeAsync();
  }
}
