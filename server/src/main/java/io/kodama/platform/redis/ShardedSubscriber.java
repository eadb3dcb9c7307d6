package io.kodama.platform.redis;

import io.kodama.platform.runtime.LogThrottle;
import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.RedisConnectionStateListener;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.SlotHash;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.RedisPubSubListener;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps each shard channel subscribed on the primary that serves its slot. Lettuce does not follow
 * a slot, and after a reconnect it sends one {@code SSUBSCRIBE} for all channels, which fails with
 * {@code CROSSSLOT}. This class therefore has its own connection to each primary, and compares the
 * subscriptions with the topology every second. Confined to the cluster's I/O thread.
 */
final class ShardedSubscriber implements RedisShards.Subscriber {

  private static final Logger LOG = LoggerFactory.getLogger(ShardedSubscriber.class);
  private static final Duration REPAIR_INTERVAL = Duration.ofSeconds(1);
  private static final Duration PING_INTERVAL = Duration.ofSeconds(5);

  private final RedisCluster cluster;
  private final RedisShards.Listener listener;
  private final List<Future<?>> tasks;
  private final Map<String, Subscription> subscriptions = new HashMap<>();
  private final Map<String, Node> nodes = new HashMap<>();
  private final LogThrottle failureLog = new LogThrottle();

  private static final class Subscription {
    private final String channel;
    private final int slot;

    /** Where the subscription was requested; null if it was not, or has ended. */
    private @Nullable Node node;

    /** The requests that Redis has not answered yet. */
    private int pendingRequests;

    Subscription(String channel) {
      this.channel = channel;
      this.slot = SlotHash.getSlot(channel);
    }
  }

  ShardedSubscriber(RedisCluster cluster, RedisClients timers, RedisShards.Listener listener) {
    this.cluster = cluster;
    this.listener = listener;
    tasks =
        List.of(
            timers.every(REPAIR_INTERVAL, () -> cluster.ioThread().execute(this::repair)),
            timers.every(PING_INTERVAL, () -> cluster.ioThread().execute(this::ping)));
  }

  @Override
  public void subscribe(String channel) {
    request(subscriptions.computeIfAbsent(channel, Subscription::new));
  }

  @Override
  public void unsubscribe(String channel) {
    Subscription subscription = subscriptions.remove(channel);
    if (subscription != null) {
      cancel(subscription);
    }
  }

  private void repair() {
    for (Subscription subscription : subscriptions.values()) {
      Node node = subscription.node;
      RedisURI primary = cluster.findPrimary(subscription.slot);
      if (node == null || (primary != null && !node.isAt(primary))) {
        request(subscription);
      }
    }
  }

  private void request(Subscription subscription) {
    RedisURI primary = cluster.findPrimary(subscription.slot);
    if (primary == null) {
      return;
    }
    Node node = nodes.get(addressOf(primary));
    if (node == null) {
      node = new Node(primary);
      nodes.put(addressOf(primary), node);
      node.connect();
    }
    if (subscription.node != node) {
      cancel(subscription);
    }
    node.subscribe(subscription);
  }

  private static void cancel(Subscription subscription) {
    Node node = subscription.node;
    subscription.node = null;
    if (node != null && node.connection != null) {
      node.connection.async().sunsubscribe(subscription.channel);
    }
  }

  private void ping() {
    List.copyOf(nodes.values()).forEach(Node::ping);
  }

  private static String addressOf(RedisURI uri) {
    return uri.getHost() + ":" + uri.getPort();
  }

  @Override
  public void close() {
    tasks.forEach(task -> task.cancel(false));
    subscriptions.clear();
    List.copyOf(nodes.values()).forEach(Node::close);
  }

  /** One connection to a primary. It is never reused after a failure. */
  private final class Node extends RedisPubSubAdapter<String, byte[]>
      implements RedisConnectionStateListener {

    private final RedisURI uri;
    private @Nullable StatefulRedisPubSubConnection<String, byte[]> connection;
    private boolean closed;

    Node(RedisURI uri) {
      this.uri = uri;
    }

    boolean isAt(RedisURI other) {
      return uri.getPort() == other.getPort() && uri.getHost().equals(other.getHost());
    }

    void connect() {
      cluster.connectPubSub(uri).whenCompleteAsync(this::onConnected, cluster.ioThread());
    }

    private void onConnected(
        StatefulRedisPubSubConnection<String, byte[]> opened, @Nullable Throwable failure) {
      if (failure != null) {
        fail(failure);
      } else if (closed) {
        opened.closeAsync();
      } else {
        connection = opened;
        opened.addListener((RedisPubSubListener<String, byte[]>) this);
        opened.addListener((RedisConnectionStateListener) this);
        repair();
      }
    }

    /** Does nothing until the connection is open. */
    void subscribe(Subscription subscription) {
      if (connection == null) {
        return;
      }
      subscription.node = this;
      subscription.pendingRequests++;
      connection
          .async()
          .ssubscribe(subscription.channel)
          .whenCompleteAsync(
              (_, failure) -> {
                subscription.pendingRequests--;
                if (failure != null) {
                  log(failure);
                  forget(subscription);
                }
              },
              cluster.ioThread());
    }

    void ping() {
      if (connection != null) {
        connection
            .async()
            .ping()
            .whenCompleteAsync(
                (_, failure) -> {
                  if (failure != null) {
                    fail(failure);
                  }
                },
                cluster.ioThread());
      }
    }

    @Override
    public void ssubscribed(String channel, long count) {
      Subscription subscription = subscriptions.get(channel);
      if (subscription != null && subscription.node == this) {
        listener.onSubscribed(channel);
      }
    }

    /**
     * Redis also unsubscribes a channel when its slot migrates. It replies in order, so a pending
     * request will subscribe the channel again.
     */
    @Override
    public void sunsubscribed(String channel, long count) {
      Subscription subscription = subscriptions.get(channel);
      if (subscription != null && subscription.pendingRequests == 0) {
        forget(subscription);
      }
    }

    /** A former primary can still deliver what the new one delivers. */
    @Override
    public void smessage(String channel, byte[] message) {
      Subscription subscription = subscriptions.get(channel);
      if (subscription != null && subscription.node == this) {
        listener.onMessage(channel, message);
      }
    }

    @Override
    public void onRedisDisconnected(RedisChannelHandler<?, ?> lost) {
      close();
    }

    private void forget(Subscription subscription) {
      if (subscription.node == this) {
        subscription.node = null;
      }
    }

    private void fail(Throwable failure) {
      log(failure);
      close();
    }

    private void log(Throwable failure) {
      if (!closed && failureLog.isDue()) {
        LOG.warn(
            "Failed to subscribe on the Redis Cluster node {}, will retry: {}",
            addressOf(uri),
            failure.toString());
      }
    }

    void close() {
      closed = true;
      nodes.remove(addressOf(uri), this);
      subscriptions.values().forEach(this::forget);
      StatefulRedisPubSubConnection<String, byte[]> open = connection;
      connection = null;
      if (open != null) {
        open.closeAsync();
      }
    }
  }
}
