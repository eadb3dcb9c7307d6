package io.kodama.platform.redis;

import io.kodama.platform.config.ServiceUrl;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.CredentialsProvider.ImmediateCredentialsProvider;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCredentials;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.lettuce.core.cluster.api.async.RedisClusterAsyncCommands;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.lettuce.core.resource.ClientResources;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client of a Redis Cluster, with sharded pub/sub. It has its own I/O thread, so its traffic does
 * not delay that of the main Redis. Only {@link #connect} and {@link #close} block.
 */
public final class RedisCluster implements RedisShards, AutoCloseable {

  /** Redirects and lost connections also cause a refresh, but a hung primary causes neither. */
  private static final Duration REFRESH_PERIOD = Duration.ofSeconds(4);

  private static final Duration MIN_REFRESH_INTERVAL = Duration.ofSeconds(1);

  private static final Duration MAINTENANCE_INTERVAL = Duration.ofSeconds(5);

  private final RedisClients main;
  private final IoThread ioThread = new IoThread();
  private final ClientResources resources;
  private final List<RedisURI> seeds;
  private final RedisClusterClient client;
  private final StatefulRedisClusterConnection<String, byte[]> connection;
  private final RedisClient subscriptionClient;
  private final Future<?> maintenance;
  private volatile RedisCredentials credentials;

  private RedisCluster(Supplier<String> url, RedisClients main) {
    this.main = main;
    seeds = parseSeeds(url.get());
    credentials = credentialsOf(seeds);
    for (RedisURI seed : seeds) {
      seed.setTimeout(main.commandTimeout());
      seed.setCredentialsProvider((ImmediateCredentialsProvider) () -> credentials);
    }
    ClientOptions options = main.options(seeds.getFirst().isSsl());
    resources = RedisResources.create(ioThread::onConnection);
    client = RedisClusterClient.create(resources, seeds);
    client.setOptions(clusterOptions(options));
    subscriptionClient = RedisClient.create(resources);
    subscriptionClient.setOptions(options.mutate().autoReconnect(false).build());
    try {
      connection = RedisClients.STARTUP_RETRY.connect(this::connectOnce);
    } catch (RuntimeException e) {
      shutdown();
      throw e;
    }
    connectNodes().join();
    // On a virtual thread, because the I/O thread must not block on a secret file.
    maintenance =
        main.every(
            MAINTENANCE_INTERVAL,
            () ->
                Thread.startVirtualThread(
                    () -> {
                      credentials = credentialsOf(parseSeeds(url.get()));
                      connectNodes();
                    }));
  }

  /**
   * Lettuce would connect to a node for its first command, and reject that command. Replicas are
   * included, because they can become primaries. Never fails.
   */
  private CompletableFuture<?> connectNodes() {
    return CompletableFuture.allOf(
            connection.getPartitions().stream()
                .map(
                    node ->
                        connection.getConnectionAsync(
                            node.getUri().getHost(), node.getUri().getPort()))
                .toArray(CompletableFuture<?>[]::new))
        .exceptionally(_ -> null);
  }

  /**
   * Connects, waiting up to 30 seconds for a cluster that is still starting.
   *
   * @param url {@code redis://[user:password@]host:port,host:port,…} with some of the nodes; its
   *     credentials are read again every few seconds
   * @param main provides the timers and the installation's namespace
   * @throws RedisException if no node is reachable in time
   * @throws ConfigException if the nodes are not in cluster mode, or reject the user
   */
  public static RedisCluster connect(Supplier<String> url, RedisClients main) {
    return new RedisCluster(url, main);
  }

  private StatefulRedisClusterConnection<String, byte[]> connectOnce() {
    try {
      return client.connect(RedisClients.CODEC);
    } catch (RedisException e) {
      RedisChecks.rejectUnusableCluster(e);
      throw e;
    }
  }

  private static List<RedisURI> parseSeeds(String url) {
    String hosts = ServiceUrl.parse(url).hosts();
    int start = url.lastIndexOf(hosts);
    return Stream.of(hosts.split(","))
        .map(host -> url.substring(0, start) + host + url.substring(start + hosts.length()))
        .map(RedisURI::create)
        .toList();
  }

  private static RedisCredentials credentialsOf(List<RedisURI> seeds) {
    return seeds
        .getFirst()
        .getCredentialsProviderAsync()
        .resolveCredentialsAsync()
        .toCompletableFuture()
        .join();
  }

  private static ClusterClientOptions clusterOptions(ClientOptions options) {
    ClusterClientOptions.Builder builder = ClusterClientOptions.builder(options);
    builder.replayFilter(options.getReplayFilter()); // the only option that is not copied
    return builder
        .nodeFilter(node -> !node.is(RedisClusterNode.NodeFlag.FAIL))
        .validateClusterNodeMembership(false)
        .topologyRefreshOptions(
            ClusterTopologyRefreshOptions.builder()
                .enablePeriodicRefresh(REFRESH_PERIOD)
                .adaptiveRefreshTriggersTimeout(MIN_REFRESH_INTERVAL)
                .build())
        .build();
  }

  /** A cluster has no database numbers, so keys need the namespace of the channels. */
  @Override
  public String key(String prefix, Object tag) {
    return channel(prefix, tag);
  }

  @Override
  public String channel(String prefix, Object tag) {
    return main.channel(prefix + "{" + tag + "}");
  }

  @Override
  public <T> CompletableFuture<T> send(
      Function<RedisClusterAsyncCommands<String, byte[]>, ? extends CompletionStage<T>> command) {
    try {
      return command.apply(connection.async()).toCompletableFuture();
    } catch (RedisException | IllegalStateException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public CompletableFuture<Long> publish(String channel, byte[] message) {
    return send(commands -> commands.spublish(channel, message));
  }

  @Override
  public String publishCommand() {
    return "SPUBLISH";
  }

  @Override
  public Executor ioThread() {
    return ioThread;
  }

  @Override
  public Subscriber openSubscriber(Listener listener) {
    return new ShardedSubscriber(this, main, listener);
  }

  /** Returns the primary that serves a slot, according to the latest topology. */
  @Nullable RedisURI findPrimary(int slot) {
    RedisClusterNode node = connection.getPartitions().getMasterBySlot(slot);
    return node == null ? null : node.getUri();
  }

  /** Opens a connection that does not reconnect. */
  CompletionStage<StatefulRedisPubSubConnection<String, byte[]>> connectPubSub(RedisURI node) {
    return subscriptionClient.connectPubSubAsync(
        RedisClients.CODEC,
        RedisURI.builder(seeds.getFirst())
            .withHost(node.getHost())
            .withPort(node.getPort())
            .build());
  }

  /** Close the adapters first. */
  @Override
  public void close() {
    maintenance.cancel(false);
    shutdown();
  }

  private void shutdown() {
    subscriptionClient.shutdown(Duration.ZERO, RedisClients.COMMAND_TIMEOUT);
    client.shutdown(Duration.ZERO, RedisClients.COMMAND_TIMEOUT);
    RedisResources.shutdown(resources, RedisClients.COMMAND_TIMEOUT);
  }
}
