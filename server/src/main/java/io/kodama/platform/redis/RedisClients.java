package io.kodama.platform.redis;

import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.ServiceCredentials;
import io.kodama.platform.outbound.TrustStore;
import io.kodama.platform.runtime.BackgroundJob;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisConnectionStateListener;
import io.lettuce.core.RedisException;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.SocketOptions.KeepAliveOptions;
import io.lettuce.core.SocketOptions.TcpUserTimeoutOptions;
import io.lettuce.core.SslOptions;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.protocol.RedisCommand;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.EpollProvider;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The process's Redis client: one shared connection for commands, additional connections for
 * subscriptions, and one timer. Thread-safe; only {@link #connect} and {@link #close} block.
 *
 * <p>Lettuce reconnects automatically within a second and resubscribes. While disconnected,
 * commands fail immediately instead of being buffered. A command without a response fails after
 * {@link #COMMAND_TIMEOUT} and is not replayed on the next connection. Every future therefore
 * completes, and each command runs at most once.
 *
 * <p>Each new connection, including those for subscriptions, uses the current URL and credentials.
 * With Sentinels, it goes to the current primary. {@link RedisFailoverMonitor} closes the
 * connections to a Redis that is unresponsive or cannot write.
 */
public final class RedisClients implements AutoCloseable {

  /** The maximum wait for a response. */
  public static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(2);

  static final RedisCodec<String, byte[]> CODEC =
      RedisCodec.of(StringCodec.UTF8, ByteArrayCodec.INSTANCE);
  static final StartupRetry STARTUP_RETRY =
      new StartupRetry(System::nanoTime, LockSupport::parkNanos);
  private static final Duration TCP_USER_TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_QUEUED_COMMANDS = 100_000;

  private final ClientResources resources;
  private final RedisClient client;
  private final RedisFailoverMonitor monitor;
  private final StatefulRedisConnection<String, byte[]> connection;
  private final RedisTiming timing;
  private final IoThread ioThread;
  private final BackgroundJob timerJob = new BackgroundJob("redis-timer");
  private volatile boolean closed;
  private volatile String channelPrefix = "kodama:";

  private RedisClients(
      ClientResources resources,
      RedisClient client,
      boolean hasSentinels,
      RedisFailoverMonitor monitor,
      RedisTiming timing,
      IoThread ioThread,
      boolean waits) {
    this.resources = resources;
    this.ioThread = ioThread;
    this.timing = timing;
    this.client = client;
    this.monitor = monitor;
    this.connection =
        waits
            ? STARTUP_RETRY.connect(() -> firstConnection(client, hasSentinels))
            : firstConnection(client, hasSentinels);
    RedisChecks.rejectClusterMode(connection);
    monitor.recordSuccess();
    every(RedisFailoverMonitor.COMMAND_INTERVAL, () -> monitor.checkCommands(connection));
    every(RedisFailoverMonitor.SUBSCRIPTION_INTERVAL, monitor::checkSubscriptions);
    every(RedisFailoverMonitor.SUBSCRIPTION_INTERVAL, monitor::checkAddress);
  }

  private static StatefulRedisConnection<String, byte[]> firstConnection(
      RedisClient client, boolean hasSentinels) {
    if (hasSentinels) {
      // Separately, because the data nodes reject credentials with the same errors.
      try {
        client.connectSentinel().close();
      } catch (RedisException e) {
        RedisChecks.rejectSentinelCredentials(e);
        throw e;
      }
    }
    return client.connect(CODEC);
  }

  /** Connects to a Redis without Sentinels, or through Sentinels that require no password. */
  public static RedisClients connect(String url) {
    return connect(url, new ServiceCredentials("", ""));
  }

  /**
   * Connects, waiting up to 30 seconds for a Redis that is still starting.
   *
   * @param url {@code redis://[:password@]host:port}, or {@code
   *     redis-sentinel://[:password@]host:port,host:port,…#name} with the Sentinels and the master
   *     name
   * @param sentinels credentials for the Sentinels; those in the URL apply only to the data nodes
   * @throws RedisException if Redis is not reachable in time
   * @throws ConfigException if Redis is in cluster mode, or the Sentinels reject the credentials
   */
  public static RedisClients connect(String url, ServiceCredentials sentinels) {
    return connect(() -> url, () -> sentinels);
  }

  /** Connects with a URL and credentials that are read again for each new connection. */
  public static RedisClients connect(Supplier<String> url, Supplier<ServiceCredentials> sentinels) {
    return connect(url, sentinels, new SystemRedisTiming());
  }

  /** Makes one attempt, and returns empty if Redis cannot be used. */
  public static Optional<RedisClients> tryConnect(String url, ServiceCredentials sentinels) {
    try {
      return Optional.of(open(() -> url, () -> sentinels, new SystemRedisTiming(), false));
    } catch (RedisException | ConfigException _) {
      return Optional.empty();
    }
  }

  /** Connects with the given timing, which {@link #close} closes. */
  static RedisClients connect(
      Supplier<String> url, Supplier<ServiceCredentials> sentinels, RedisTiming timing) {
    return open(url, sentinels, timing, true);
  }

  private static RedisClients open(
      Supplier<String> url,
      Supplier<ServiceCredentials> sentinels,
      RedisTiming timing,
      boolean waits) {
    RedisEndpoint endpoint = new RedisEndpoint(url, sentinels, timing.commandTimeout());
    RedisFailoverMonitor monitor = new RedisFailoverMonitor(endpoint, timing::nanoTime);
    IoThread ioThread = new IoThread();
    ClientResources resources =
        RedisResources.create(
            channel -> {
              monitor.addSocket(channel);
              ioThread.onConnection(channel);
              timing.onConnection(channel.eventLoop());
            });
    RedisClient client = endpoint.createClient(resources);
    client.setOptions(options(timing, endpoint.usesTls()));
    try {
      return new RedisClients(
          resources, client, endpoint.hasSentinels(), monitor, timing, ioThread, waits);
    } catch (RuntimeException e) {
      timing.close();
      client.shutdown();
      RedisResources.shutdown(resources, COMMAND_TIMEOUT);
      throw e;
    }
  }

  /** Returns the options of this client, for one that connects to another Redis. */
  ClientOptions options(boolean usesTls) {
    return options(timing, usesTls);
  }

  private static ClientOptions options(RedisTiming timing, boolean usesTls) {
    SslOptions.Builder tls = SslOptions.builder();
    if (usesTls) {
      tls.trustManager(TrustStore.trustManagers());
    }
    return ClientOptions.builder()
        .disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS)
        .sslOptions(tls.build())
        .requestQueueSize(MAX_QUEUED_COMMANDS)
        .replayFilter(command -> true)
        .timeoutOptions(timeoutOptions(timing))
        .socketOptions(socketOptions(timing.commandTimeout()))
        .build();
  }

  private static TimeoutOptions timeoutOptions(RedisTiming timing) {
    return TimeoutOptions.builder()
        .timeoutCommands()
        .timeoutSource(
            new TimeoutOptions.TimeoutSource() {
              @Override
              public long getTimeout(RedisCommand<?, ?, ?> command) {
                return timing.commandTimeout().toMillis();
              }

              @Override
              public TimeUnit getTimeUnit() {
                return TimeUnit.MILLISECONDS;
              }
            })
        .build();
  }

  /**
   * Enables TCP keepalive and the TCP user timeout, which detect a vanished machine or a firewall
   * that has dropped the connection. A paused Redis is not affected, because its kernel still
   * responds.
   */
  private static SocketOptions socketOptions(Duration connectTimeout) {
    SocketOptions.Builder options =
        SocketOptions.builder()
            .connectTimeout(connectTimeout)
            .keepAlive(
                KeepAliveOptions.builder()
                    .enable()
                    .idle(Duration.ofSeconds(5))
                    .interval(Duration.ofSeconds(1))
                    .count(5)
                    .build());
    if (EpollProvider.isAvailable()) {
      options.tcpUserTimeout(
          TcpUserTimeoutOptions.builder().enable().tcpUserTimeout(TCP_USER_TIMEOUT).build());
    }
    return options.build();
  }

  /**
   * Sends a command on the shared connection. Commands of one thread run in order.
   *
   * @return a future that completes within {@link #COMMAND_TIMEOUT}; it fails with a {@link
   *     RedisException} if the outcome is unknown, and after {@link #close}
   */
  public <T> CompletableFuture<T> send(
      Function<RedisAsyncCommands<String, byte[]>, ? extends CompletionStage<T>> command) {
    if (closed) {
      return CompletableFuture.failedFuture(new RedisException("closed"));
    }
    try {
      return command.apply(connection.async()).toCompletableFuture();
    } catch (RedisException e) {
      return CompletableFuture.failedFuture(e);
    } catch (IllegalStateException e) {
      return CompletableFuture.failedFuture(new RedisException("the Redis client was closed", e));
    }
  }

  /**
   * Runs a script. The result contains {@code Long}, {@code byte[]} and lists of these.
   *
   * @param args strings, numbers and {@code byte[]}
   */
  public CompletableFuture<List<Object>> run(LuaScript script, List<String> keys, List<?> args) {
    return script.run(command -> send(command::apply), keys, args);
  }

  /**
   * Opens a dedicated pub/sub connection, which the caller must close. Blocks until connected, with
   * the same timeout as {@link #connect}.
   */
  public StatefulRedisPubSubConnection<String, byte[]> openPubSubConnection() {
    StatefulRedisPubSubConnection<String, byte[]> opened =
        STARTUP_RETRY.connect(() -> client.connectPubSub(CODEC));
    monitor.addSubscription(opened);
    return opened;
  }

  /** Registers a non-blocking action to run whenever the command connection is reestablished. */
  public void onReconnect(Runnable action) {
    connection.addListener(
        new RedisConnectionStateListener() {
          @Override
          public void onRedisConnected(RedisChannelHandler<?, ?> handler, SocketAddress address) {
            action.run();
          }
        });
  }

  /**
   * Runs a task periodically on the I/O thread, which it must not block. The first run is within
   * one period. Exceptions are logged and do not cancel it.
   *
   * @return a future to cancel the task
   */
  public Future<?> every(Duration period, Runnable task) {
    return timing.every(period, timerJob.guard(task));
  }

  /** Returns the thread that receives all replies and messages. Tasks must not block it. */
  public Executor ioThread() {
    return ioThread;
  }

  /** Returns the monotonic time on the clock that drives {@link #every}. */
  public long nanoTime() {
    return timing.nanoTime();
  }

  /** Returns the command timeout, which is {@link #COMMAND_TIMEOUT} except in tests. */
  public Duration commandTimeout() {
    return timing.commandTimeout();
  }

  /** Returns true if Redis was writable within the last few seconds. */
  public boolean isReady() {
    return !closed && connection.isOpen() && monitor.isWritable();
  }

  /** Closes all connections. Close the adapters first. Idempotent. */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    timing.close();
    client.shutdown(Duration.ZERO, COMMAND_TIMEOUT);
    RedisResources.shutdown(resources, COMMAND_TIMEOUT);
  }

  /**
   * Separates this installation's channels from others. Call it before creating any adapter that
   * uses channels.
   */
  public void useChannelNamespace(String namespace) {
    channelPrefix = "kodama:" + namespace + ":";
  }

  /** Returns the full name of a channel that would otherwise be the same in every installation. */
  public String channel(String name) {
    return channelPrefix + name;
  }

  /** Decodes a bulk string reply. */
  public static String text(Object reply) {
    return new String((byte[]) reply, StandardCharsets.UTF_8);
  }
}
