package io.kodama.platform.redis;

import io.lettuce.core.cluster.api.async.RedisClusterAsyncCommands;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * One Redis, or the shards of a Redis Cluster. Keys and channels with the same tag are on one
 * shard. Commands have the timeout and the failures of {@link RedisClients#send}. Thread-safe; only
 * {@link #openSubscriber} blocks.
 */
public interface RedisShards {

  /** Returns the full name of a key. */
  String key(String prefix, Object tag);

  /** Returns the full name of a channel. */
  String channel(String prefix, Object tag);

  <T> CompletableFuture<T> send(
      Function<RedisClusterAsyncCommands<String, byte[]>, ? extends CompletionStage<T>> command);

  /** Runs a script whose keys all have the same tag. See {@link RedisClients#run}. */
  default CompletableFuture<List<Object>> run(LuaScript script, List<String> keys, List<?> args) {
    return script.run(this::send, keys, args);
  }

  CompletableFuture<Long> publish(String channel, byte[] message);

  /** Returns the command with which a script publishes. */
  String publishCommand();

  /** Returns the thread that receives all replies and messages. */
  Executor ioThread();

  /** Returns a subscriber without channels, which the caller must close. */
  Subscriber openSubscriber(Listener listener);

  /** Subscriptions that are restored after an interruption. Confined to the I/O thread. */
  interface Subscriber {

    /** Subscribes, or repeats a subscription. If that fails, the listener is not called. */
    void subscribe(String channel);

    void unsubscribe(String channel);

    void close();
  }

  /** Called on the I/O thread. */
  interface Listener {

    /** Messages arrive from now on. Earlier ones may have been lost. */
    void onSubscribed(String channel);

    void onMessage(String channel, byte[] message);
  }
}
