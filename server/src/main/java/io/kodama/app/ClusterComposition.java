package io.kodama.app;

import io.kodama.core.api.CoreStores;
import io.kodama.core.balance.WorkerRoster;
import io.kodama.core.balance.redis.RedisWorkerRoster;
import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.DeliveryInbox;
import io.kodama.core.delivery.redis.RedisDelivery;
import io.kodama.core.delivery.redis.RedisDeliveryInbox;
import io.kodama.core.feature.ExternalService;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.IngestSource;
import io.kodama.core.ingest.rabbit.RabbitIngestLog;
import io.kodama.core.live.LiveBus;
import io.kodama.core.live.redis.RedisLiveBus;
import io.kodama.core.presence.Presence;
import io.kodama.core.presence.redis.RedisPresence;
import io.kodama.core.receipts.DeliveryReceipts;
import io.kodama.core.receipts.redis.RedisReceipts;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.http.Readiness;
import io.kodama.platform.ids.IdGenerator;
import io.kodama.platform.ids.redis.RedisNodeNumber;
import io.kodama.platform.operations.SampleBoard;
import io.kodama.platform.operations.redis.RedisSampleBoard;
import io.kodama.platform.ratelimit.RateLimiter;
import io.kodama.platform.ratelimit.redis.RedisRateLimiter;
import io.kodama.platform.redis.RedisClients;
import io.kodama.platform.runtime.InstanceName;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.OnDemand;
import io.kodama.platform.runtime.StartFailure;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * The adapters of a cluster node, which shares PostgreSQL, Redis and RabbitMQ with the other nodes.
 * Waits for each service that is still starting.
 */
final class ClusterComposition implements Ports {

  private static final InstantSource CLOCK = InstantSource.system();

  /** How long to wait for a database that starts at the same time as this process. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final Config config;
  private final Metrics metrics;
  private final Readiness readiness;
  private final String instance;
  private final Lifecycle lifecycle;
  private final RedisClients redis;
  private final LongSupplier ids;
  private final CoreStores stores;
  private final OnDemand<RedisDelivery> delivery = new OnDemand<>(this::openDelivery);
  private final OnDemand<RedisDeliveryInbox> inbox = new OnDemand<>(this::openInbox);
  private final OnDemand<RedisPresence> presence = new OnDemand<>(this::openPresence);
  private final OnDemand<RedisLiveBus> live = new OnDemand<>(this::openLive);
  private final OnDemand<RedisReceipts> receipts = new OnDemand<>(this::openReceipts);
  private final OnDemand<RabbitIngestLog> log = new OnDemand<>(this::openLog);

  private ClusterComposition(
      Config config, Metrics metrics, Readiness readiness, Lifecycle lifecycle)
      throws StartFailure {
    this.config = config;
    this.metrics = metrics;
    this.readiness = readiness;
    this.lifecycle = lifecycle;
    this.instance = InstanceName.of(config.serverName());
    redis =
        ExternalService.connect(
            "Redis",
            config.redisUrl(),
            "redis.url",
            () -> RedisClients.connect(config.redisUrl(), config.redisSentinel()));
    lifecycle.onStop("Redis", redis::close);
    readiness.add("redis", redis::isReady);
    ids = makesIds(config) ? leasedIds() : ClusterComposition::noIds;
    stores = DatabaseStartup.open(config.db().orElseThrow(), PATIENCE, ids);
    lifecycle.onStop("the database pool", stores::close);
    RemotePlace.open(config, stores, PATIENCE, metrics)
        .ifPresent(cassandra -> readiness.add("cassandra", cassandra::isReady));
    config.standby().ifPresent(standby -> stores.database().readFrom(standby, metrics));
    readiness.add("database", stores.database()::isReady);
    DatabaseStartup.keepPartitions(stores.database(), config.ingest().partitions());
  }

  static ClusterComposition open(Config config, Metrics metrics, Readiness readiness)
      throws StartFailure {
    Lifecycle lifecycle = new Lifecycle();
    try {
      return new ClusterComposition(config, metrics, readiness, lifecycle);
    } catch (StartFailure | RuntimeException e) {
      lifecycle.close();
      throw e;
    }
  }

  /** Workers generate message ids, and the API generates user and room ids. */
  private static boolean makesIds(Config config) {
    return config.roles().contains(ServerRole.WORKER) || config.roles().contains(ServerRole.API);
  }

  private LongSupplier leasedIds() {
    RedisNodeNumber number = new RedisNodeNumber(redis, instance);
    lifecycle.onStop("the node number", number::close);
    readiness.add("node number", number::isReady);
    return new IdGenerator(number, CLOCK);
  }

  private static long noIds() {
    throw new IllegalStateException("a process that is only a gateway makes no ids");
  }

  private RedisDelivery openDelivery() throws StartFailure {
    RedisDelivery opened =
        ExternalService.connect(
            "Redis", config.redisUrl(), "redis.url", () -> new RedisDelivery(redis));
    lifecycle.onStop("delivery", opened::close);
    return opened;
  }

  private RedisDeliveryInbox openInbox() throws StartFailure {
    RedisDeliveryInbox opened =
        ExternalService.connect(
            "Redis", config.redisUrl(), "redis.url", () -> new RedisDeliveryInbox(redis, instance));
    lifecycle.onStop("the inbox", opened::close);
    readiness.add("delivery", opened::isReady);
    return opened;
  }

  private RedisPresence openPresence() throws StartFailure {
    RedisPresence opened =
        ExternalService.connect(
            "Redis",
            config.redisUrl(),
            "redis.url",
            () ->
                new RedisPresence(
                    redis, config.presence(), config.gateway().connectionsPerUser(), CLOCK));
    lifecycle.onStop("presence", opened::close);
    readiness.add("presence", opened::isReady);
    return opened;
  }

  private RabbitIngestLog openLog() throws StartFailure {
    LateRefusals refusals = new LateRefusals(delivery());
    RabbitIngestLog opened =
        ExternalService.connect(
            "RabbitMQ",
            config.rabbitUrls().getFirst(),
            "rabbit.urls",
            () ->
                RabbitIngestLog.connect(
                    config.rabbitUrls(),
                    config.ingest(),
                    config.worker().prefetchFrames(),
                    instance,
                    refusals,
                    metrics));
    lifecycle.onStop("the ingest log", opened::close);
    readiness.add("rabbitmq", opened::isReady);
    return opened;
  }

  @Override
  public CoreStores stores() {
    return stores;
  }

  @Override
  public LongSupplier ids() {
    return ids;
  }

  @Override
  public IngestLog ingest() throws StartFailure {
    return log.get();
  }

  @Override
  public IngestSource source() throws StartFailure {
    return log.get();
  }

  @Override
  public Delivery delivery() throws StartFailure {
    return delivery.get();
  }

  @Override
  public DeliveryInbox inbox() throws StartFailure {
    return inbox.get();
  }

  @Override
  public Presence presence() throws StartFailure {
    return presence.get();
  }

  @Override
  public LiveBus live() throws StartFailure {
    return live.get();
  }

  private RedisLiveBus openLive() throws StartFailure {
    RedisLiveBus opened =
        ExternalService.connect(
            "Redis",
            config.redisUrl(),
            "redis.url",
            () ->
                new RedisLiveBus(
                    redis, instance, config.live().keptNames(), config.live().keptBytes()));
    lifecycle.onStop("live events", opened::close);
    return opened;
  }

  @Override
  public DeliveryReceipts receipts() throws StartFailure {
    return receipts.get();
  }

  private RedisReceipts openReceipts() {
    RedisReceipts opened = new RedisReceipts(redis);
    lifecycle.onStop("receipts", opened::close);
    return opened;
  }

  @Override
  public RateLimiter limiter() {
    return new RedisRateLimiter(redis);
  }

  @Override
  public WorkerRoster roster() {
    return new RedisWorkerRoster(redis, instance, config.worker().heartbeat());
  }

  @Override
  public SampleBoard board() {
    return new RedisSampleBoard(redis, CLOCK);
  }

  /**
   * Accepted drafts are either with the broker or rejected as busy. Other nodes continue to
   * consume.
   */
  @Override
  public void refuseDrafts() {
    RabbitIngestLog opened = log.ifOpened();
    if (opened != null) {
      opened.close();
    }
  }

  @Override
  public void close() {
    lifecycle.close();
  }
}
