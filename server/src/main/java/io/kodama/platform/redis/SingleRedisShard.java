package io.kodama.platform.redis;

import io.lettuce.core.RedisException;
import io.lettuce.core.cluster.api.async.RedisClusterAsyncCommands;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The process's main Redis as the only shard. Lettuce restores its subscriptions. */
public record SingleRedisShard(RedisClients redis) implements RedisShards {

  private static final Logger LOG = LoggerFactory.getLogger(SingleRedisShard.class);

  @Override
  public String key(String prefix, Object tag) {
    return "kodama:" + prefix + tag;
  }

  @Override
  public String channel(String prefix, Object tag) {
    return redis.channel(prefix + tag);
  }

  @Override
  public <T> CompletableFuture<T> send(
      Function<RedisClusterAsyncCommands<String, byte[]>, ? extends CompletionStage<T>> command) {
    return redis.send(command::apply);
  }

  @Override
  public CompletableFuture<Long> publish(String channel, byte[] message) {
    return redis.send(commands -> commands.publish(channel, message));
  }

  @Override
  public String publishCommand() {
    return "PUBLISH";
  }

  @Override
  public Executor ioThread() {
    return redis.ioThread();
  }

  @Override
  public Subscriber openSubscriber(Listener listener) {
    StatefulRedisPubSubConnection<String, byte[]> connection = redis.openPubSubConnection();
    connection.addListener(
        new RedisPubSubAdapter<>() {
          @Override
          public void message(String channel, byte[] message) {
            listener.onMessage(channel, message);
          }

          @Override
          public void subscribed(String channel, long count) {
            listener.onSubscribed(channel);
          }
        });
    return new ConnectionSubscriber(connection);
  }

  private record ConnectionSubscriber(StatefulRedisPubSubConnection<String, byte[]> connection)
      implements Subscriber {

    @Override
    public void subscribe(String channel) {
      attempt(() -> connection.async().subscribe(channel));
    }

    @Override
    public void unsubscribe(String channel) {
      attempt(() -> connection.async().unsubscribe(channel));
    }

    private static void attempt(Runnable command) {
      try {
        command.run();
      } catch (RedisException e) {
        LOG.atDebug().setCause(e).log("Failed to change a subscription");
      }
    }

    @Override
    public void close() {
      connection.closeAsync();
    }
  }
}
