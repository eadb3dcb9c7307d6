package io.kodama.app;

import io.kodama.core.api.CoreStores;
import io.kodama.core.balance.WorkerRegistry;
import io.kodama.core.balance.redis.RedisWorkerRegistry;
import io.kodama.core.call.CallBus;
import io.kodama.core.call.redis.RedisCallBus;
import io.kodama.core.delivery.ChangedMessage;
import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.DeliveryInbox;
import io.kodama.core.delivery.redis.RedisDelivery;
import io.kodama.core.delivery.redis.RedisDeliveryInbox;
import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.core.deliveryreceipts.redis.RedisDeliveryReceipts;
import io.kodama.core.feature.ExternalService;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.IngestSettings;
import io.kodama.core.ingest.IngestSource;
import io.kodama.core.ingest.ledger.IngestLedger;
import io.kodama.core.ingest.rabbit.LogOwner;
import io.kodama.core.ingest.rabbit.RabbitIngestLog;
import io.kodama.core.intake.ForwardRecordingLog;
import io.kodama.core.live.LiveEventBus;
import io.kodama.core.live.StreamBuffers;
import io.kodama.core.live.redis.RedisLiveEventBus;
import io.kodama.core.live.redis.RedisStreamBuffers;
import io.kodama.core.presence.Presence;
import io.kodama.core.presence.redis.RedisPresence;
import io.kodama.core.relay.GatewayRelay;
import io.kodama.core.relay.redis.RedisGatewayRelay;
import io.kodama.core.store.RemoteMessageStoreProvider.ConnectedStore;
import io.kodama.core.worker.WorkerSettings;
import io.kodama.feature.health.HealthCheck;
import io.kodama.feature.health.HealthProbe;
import io.kodama.feature.health.HealthProblem;
import io.kodama.feature.health.Symptom;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.db.ActiveLock;
import io.kodama.platform.http.Readiness;
import io.kodama.platform.ids.IdGenerator;
import io.kodama.platform.ids.redis.RedisNodeNumber;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.SkippedItemStore;
import io.kodama.platform.operations.ProcessSampleRegistry;
import io.kodama.platform.operations.redis.RedisProcessSampleRegistry;
import io.kodama.platform.preflight.UnmetRequirement;
import io.kodama.platform.ratelimit.RateLimiter;
import io.kodama.platform.ratelimit.memory.MemoryRateLimiter;
import io.kodama.platform.ratelimit.redis.RedisRateLimiter;
import io.kodama.platform.redis.RedisClients;
import io.kodama.platform.runtime.InstanceName;
import io.kodama.platform.runtime.LazyResource;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The adapters of a cluster node, which shares PostgreSQL, Redis and RabbitMQ with the other nodes.
 * Waits for each service that is still starting.
 */
final class ClusterComposition implements ServerPorts {

  /** How long to wait for a database that starts at the same time as this process. */
  private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration PUSH_HEARTBEAT = Duration.ofSeconds(1);

  private final Config config;
  private final InstantSource clock;
  private final Metrics metrics;
  private final Readiness readiness;
  private final String instance;
  private final Lifecycle lifecycle;
  private final RedisClients redis;
  private final LongSupplier ids;
  private final CoreStores stores;
  private final ServiceOwnership ownership;
  private final Optional<ConnectedStore> cassandra;
  private final LazyResource<RedisDelivery> delivery = new LazyResource<>(this::openDelivery);
  private final LazyResource<RedisDeliveryInbox> inbox = new LazyResource<>(this::openInbox);
  private final LazyResource<RedisPresence> presence = new LazyResource<>(this::openPresence);
  private final LazyResource<RedisLiveEventBus> live = new LazyResource<>(this::openLive);
  private final LazyResource<RedisCallBus> calls = new LazyResource<>(this::openCalls);
  private final LazyResource<RedisDeliveryReceipts> receipts =
      new LazyResource<>(this::openReceipts);
  private final LazyResource<RabbitIngestLog> log = new LazyResource<>(this::openLog);

  private ClusterComposition(
      Config config, InstantSource clock, Metrics metrics, Readiness readiness, Lifecycle lifecycle)
      throws StartupException {
    this.config = config;
    this.clock = clock;
    this.metrics = metrics;
    this.readiness = readiness;
    this.lifecycle = lifecycle;
    this.instance = InstanceName.of(config.serverName());
    redis = connectRedis(() -> RedisClients.connect(config::redisUrl, config::redisSentinel));
    lifecycle.onStop("Redis", redis::close);
    readiness.add("redis", redis::isReady);
    Preflight.run(config, STARTUP_TIMEOUT)
        .and(Preflight.checkServices(config, redis))
        .enforce()
        .logWarnings();
    ids = generatesIds(config) ? leasedIds() : ClusterComposition::noIds;
    stores = DatabaseStartup.open(config.db().orElseThrow(), STARTUP_TIMEOUT, ids);
    lifecycle.onStop("the database pool", stores::close);
    if (ActiveLock.isTaken(stores.database())) {
      throw new StartupException(
          "A standalone server is running on the database at db.url. Stop it and its standby before you start a cluster.");
    }
    ownership = ServiceOwnership.of(config, stores.database());
    ownership.acquire(redis);
    cassandra = RemoteStoreConnector.open(config, stores, STARTUP_TIMEOUT, metrics);
    cassandra.ifPresent(store -> readiness.add("cassandra", store::isReady));
    config.standby().ifPresent(standby -> stores.database().useStandby(standby, metrics));
    readiness.add("database", stores.database().pool()::isReady);
    DatabaseStartup.requirePartitionCount(
        stores.database(), config.get(IngestSettings.GROUP).partitions());
  }

  static ClusterComposition open(
      Config config, InstantSource clock, Metrics metrics, Readiness readiness)
      throws StartupException {
    Lifecycle lifecycle = new Lifecycle();
    try {
      return new ClusterComposition(config, clock, metrics, readiness, lifecycle);
    } catch (StartupException | RuntimeException e) {
      lifecycle.close();
      throw e;
    }
  }

  private <T> T connectRedis(Supplier<T> connect) throws StartupException {
    return ExternalService.connect("Redis", config.redisUrl(), "redis.url", connect);
  }

  /** Workers generate message ids, and the API generates user and room ids. */
  private static boolean generatesIds(Config config) {
    return config.roles().contains(ServerRole.WORKER) || config.roles().contains(ServerRole.API);
  }

  private LongSupplier leasedIds() {
    RedisNodeNumber number = new RedisNodeNumber(redis, instance);
    lifecycle.onStop("the node number", number::close);
    readiness.add("node number", number::isReady);
    return new IdGenerator(number, clock);
  }

  private static long noIds() {
    throw new IllegalStateException("A gateway-only process does not generate IDs");
  }

  private RedisDelivery openDelivery() throws StartupException {
    RedisDelivery opened =
        connectRedis(
            () ->
                new RedisDelivery(
                    redis, (room, rev) -> ChangedMessage.read(stores.changes(), room, rev)));
    lifecycle.onStop("delivery", opened::close);
    var database = stores.database();
    database.epochs().start();
    opened.useEpoch(database.epochs()::current);
    return opened;
  }

  private RedisDeliveryInbox openInbox() throws StartupException {
    RedisDeliveryInbox opened = connectRedis(() -> new RedisDeliveryInbox(redis, instance));
    delivery.get().setLocalInbox(opened);
    opened.useEpoch(stores.database().epochs()::current);

    lifecycle.onStop("the delivery inbox", opened::close);
    readiness.add("delivery", opened::isReady);
    return opened;
  }

  private RedisPresence openPresence() throws StartupException {
    RedisPresence opened =
        connectRedis(
            () ->
                new RedisPresence(
                    redis, config.presence(), config.gateway().connectionsPerUser(), clock));
    lifecycle.onStop("presence", opened::close);
    readiness.add("presence", opened::isReady);
    return opened;
  }

  private RabbitIngestLog openLog() throws StartupException {
    var refusals =
        new LateRejectionNotifier(delivery())
            .andThen(new DeadLetterReporter(new SkippedItemStore(stores.database()), clock));
    RabbitIngestLog opened =
        ExternalService.connect(
            "RabbitMQ",
            config.rabbitUrls().getFirst(),
            "rabbit.urls",
            () ->
                RabbitIngestLog.connect(
                    LogOwner.of(ownership.identity(), stores.database()),
                    config.rabbitUrls(),
                    config.get(IngestSettings.GROUP),
                    config.get(WorkerSettings.GROUP).prefetchFrames(),
                    instance,
                    refusals,
                    clock,
                    metrics));
    lifecycle.onStop("the ingest log", opened::close);
    readiness.add("rabbitmq", opened::isReady);
    return opened;
  }

  @Override
  public Map<HealthCheck, HealthProbe> startMonitoring(JobRunner jobs) {
    IngestLedger ledger = new IngestLedger(stores.database(), ownership.identity().id());
    RabbitIngestLog opened = log.ifOpened();
    if (opened != null) {
      IngestLossMonitor monitor = new IngestLossMonitor(opened, ledger, redis, jobs);
      lifecycle.onStop("the loss detection", monitor::close);
      if (config.roles().contains(ServerRole.WORKER)) {
        monitor.startAudit(jobs);
      }
    }
    Map<HealthCheck, HealthProbe> probes = new EnumMap<>(HealthCheck.class);
    probes.put(
        HealthCheck.OWNERSHIP,
        (_, _) ->
            opened != null && opened.pollForeignFrame()
                ? Optional.of(
                    new Symptom(
                        HealthProblem.RABBITMQ_SHARED,
                        "",
                        "A message of another installation blocks an ingest queue"))
                : ownership.check(redis));
    if (config.roles().contains(ServerRole.API)) {
      probes.put(HealthCheck.MESSAGE_LOSS, (_, _) -> IngestProbes.loss(ledger));
      IngestProbes.policies(config).ifPresent(probe -> probes.put(HealthCheck.QUEUE_POLICY, probe));
    }
    return probes;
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
  public IngestLog ingest() throws StartupException {
    return new ForwardRecordingLog(log.get(), stores.messages());
  }

  @Override
  public IngestSource source() throws StartupException {
    return log.get();
  }

  @Override
  public Delivery delivery() throws StartupException {
    return delivery.get();
  }

  @Override
  public DeliveryInbox inbox() throws StartupException {
    return inbox.get();
  }

  @Override
  public Presence presence() throws StartupException {
    return presence.get();
  }

  @Override
  public LiveEventBus live() throws StartupException {
    return live.get();
  }

  private RedisLiveEventBus openLive() throws StartupException {
    return new ClusterLiveEvents(config, redis, instance, clock).open(lifecycle);
  }

  @Override
  public StreamBuffers streams() {
    return new RedisStreamBuffers(redis, clock);
  }

  @Override
  public CallBus calls() throws StartupException {
    return calls.get();
  }

  private RedisCallBus openCalls() throws StartupException {
    RedisCallBus opened = connectRedis(() -> new RedisCallBus(redis, instance));
    lifecycle.onStop("the call bus", opened::close);
    return opened;
  }

  @Override
  public Optional<GatewayRelay> openRelay() throws StartupException {
    GatewayRelay opened = connectRedis(() -> new RedisGatewayRelay(redis, instance));
    lifecycle.onStop("the gateway relay", opened::close);
    return Optional.of(opened);
  }

  @Override
  public DeliveryReceipts receipts() throws StartupException {
    return receipts.get();
  }

  private RedisDeliveryReceipts openReceipts() throws StartupException {
    RedisDeliveryReceipts opened =
        connectRedis(() -> new RedisDeliveryReceipts(redis, instance, config.roles(), clock));
    lifecycle.onStop("receipts", opened::close);
    return opened;
  }

  @Override
  public Optional<WorkerRegistry> pushRoster() {
    return Optional.of(new RedisWorkerRegistry(redis, "push-processes", instance, PUSH_HEARTBEAT));
  }

  @Override
  public RateLimiter limiter() {
    return new RedisRateLimiter(redis, new MemoryRateLimiter(System::nanoTime));
  }

  @Override
  public List<UnmetRequirement> checkRequirements() {
    List<UnmetRequirement> unmet = new ArrayList<>(Preflight.checkServices(config, redis));
    cassandra.ifPresent(store -> unmet.addAll(store.checkRequirements()));
    return unmet;
  }

  @Override
  public WorkerRegistry workerRoster() {
    return new RedisWorkerRegistry(
        redis, "workers", instance, config.get(WorkerSettings.GROUP).heartbeat());
  }

  @Override
  public ProcessSampleRegistry sampleBoard() {
    return new RedisProcessSampleRegistry(redis, clock);
  }

  /**
   * Accepted drafts are either with the broker or rejected as busy. Other nodes continue to
   * consume.
   */
  @Override
  public void rejectDrafts() {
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
