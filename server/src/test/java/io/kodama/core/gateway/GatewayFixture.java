package io.kodama.core.gateway;

import static org.awaitility.Awaitility.await;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.audit.Action;
import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.RevocationCache;
import io.kodama.core.auth.SigningKeys;
import io.kodama.core.balance.memory.SingleWorkerRegistry;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.memory.MemoryDelivery;
import io.kodama.core.deliveryreceipts.memory.MemoryDeliveryReceipts;
import io.kodama.core.gateway.connection.EventLoops;
import io.kodama.core.gateway.ports.GatewayPorts;
import io.kodama.core.gateway.rooms.LoopShard;
import io.kodama.core.ingest.IngestConfig;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.memory.MemoryIngestLog;
import io.kodama.core.live.LiveConfig;
import io.kodama.core.live.memory.MemoryLiveEventBus;
import io.kodama.core.presence.memory.MemoryPresence;
import io.kodama.core.room.PostgresRoomStore;
import io.kodama.core.rules.SendingRuleStore;
import io.kodama.core.rules.SendingRules;
import io.kodama.core.store.MentionStatusStore;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.CreateResult;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.PostgresMessageChangeStore;
import io.kodama.core.store.postgres.PostgresMessageStore;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.core.user.Authentication;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.TokenStore.NewSession;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.core.user.UserStore.User;
import io.kodama.core.user.UserVisibility;
import io.kodama.core.worker.Worker;
import io.kodama.core.worker.WorkerConfig;
import io.kodama.feature.integrations.bots.BotService;
import io.kodama.feature.integrations.bots.BotStore;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.config.AllowedOrigins;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.config.GatewayConfig;
import io.kodama.platform.config.PresenceConfig;
import io.kodama.platform.config.Rate;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.telemetry.Metrics;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A listening gateway backed by a worker and a database. Its timers and store pollers do not run
 * automatically: see {@link #tick} and {@link #polling}.
 */
final class GatewayFixture implements AutoCloseable {

  private static final LiveConfig LIVE =
      new LiveConfig(
          100,
          Rate.perDay(50, 50),
          Rate.perSecond(200, 200),
          4 * 1024,
          1_000,
          256 * 1024,
          256 * 1024,
          Rate.perSecond(2_000_000, 2_000_000));

  private static final String ID = "gateway-test";

  /** The upper limit for anything that must happen. */
  static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** A timeout or period that no test reaches. */
  static final Duration NEVER = Duration.ofHours(1);

  static final int SLOW_HEARTBEAT_TICKS = 100;

  private static final Duration FAST_INTERVAL = Duration.ofMillis(20);
  private static final GatewayIntervals MANUAL =
      new GatewayIntervals(NEVER, NEVER, NEVER, NEVER, NEVER, NEVER, NEVER, Duration.ZERO);
  private static final GatewayIntervals FAST =
      new GatewayIntervals(
          FAST_INTERVAL,
          FAST_INTERVAL,
          FAST_INTERVAL,
          FAST_INTERVAL,
          FAST_INTERVAL,
          FAST_INTERVAL,
          FAST_INTERVAL,
          FAST_INTERVAL);

  final ChatDatabase database;
  final AtomicLong ids;
  final UserStore users;
  final PostgresRoomStore rooms;
  final FaultyStore<RoomStore> gatewayRooms;
  final FaultyStore<MessageStore> gatewayMessages;
  final FaultyStore<MessageChangeStore> gatewayChanges;
  final PostgresMessageStore messages;
  final MemoryDelivery bus = new MemoryDelivery(ID);
  final LossyDelivery delivery = new LossyDelivery(bus);
  final MemoryLiveEventBus live = new MemoryLiveEventBus(1_000, 256 * 1024, System::nanoTime);
  final MemoryDeliveryReceipts receipts = new MemoryDeliveryReceipts(System::nanoTime);
  final FakeCalls calls;
  final Metrics metrics = new Metrics();
  private final TokenStore sessions;
  final RevocationCache revocations =
      new RevocationCache(Duration.ofHours(1), InstantSource.system());
  final BotService bots;
  final AccessTokens tokens;
  final Gateway gateway;
  final SendingRules rules;
  final URI url;
  private final MemoryIngestLog ingest;
  private final MemoryPresence presence;
  final JobRunner jobs = TestJobs.running(InstantSource.system());
  private final Worker worker;
  private final Vertx vertx = Vertx.vertx();

  private final boolean ownsDatabase;
  private volatile Duration clockOffset = Duration.ZERO;

  GatewayFixture() {
    this(defaults());
  }

  GatewayFixture(GatewayConfig config) {
    this(null, config, log -> log, MANUAL);
  }

  /**
   * @param parent the fixture whose database is shared, or null for a new database
   */
  private GatewayFixture(
      @Nullable GatewayFixture parent,
      GatewayConfig config,
      UnaryOperator<IngestLog> logDecorator,
      GatewayIntervals periods) {
    this(
        parent,
        parent == null ? TestPostgres.migrated() : parent.database,
        config,
        logDecorator,
        periods);
  }

  private GatewayFixture(
      @Nullable GatewayFixture parent,
      ChatDatabase database,
      GatewayConfig config,
      UnaryOperator<IngestLog> logDecorator,
      GatewayIntervals periods) {
    ownsDatabase = parent == null;
    this.database = database;
    ids = parent == null ? new AtomicLong(1_000) : parent.ids;
    users = new UserStore(database);
    rooms = new PostgresRoomStore(database);
    gatewayRooms = new FaultyStore<>(RoomStore.class, rooms);
    messages = new PostgresMessageStore(database, ids::incrementAndGet);
    gatewayMessages = new FaultyStore<>(MessageStore.class, messages);
    gatewayChanges =
        new FaultyStore<>(MessageChangeStore.class, new PostgresMessageChangeStore(database));
    sessions = new TokenStore(database);
    bots = new BotService(new BotStore(database), ids::incrementAndGet, InstantSource.system());
    tokens = tokens();
    tokens.addVerifier(bots);
    ingest =
        new MemoryIngestLog(new IngestConfig(4, 20_000, 1 << 24, 500, 1 << 18, TIMEOUT), metrics);
    presence =
        new MemoryPresence(
            new PresenceConfig(NEVER, Duration.ZERO),
            config.connectionsPerUser(),
            InstantSource.system());
    worker =
        new Worker(
            ingest,
            messages,
            delivery,
            new SingleWorkerRegistry(),
            new WorkerConfig(500, 32, Duration.ofSeconds(1)),
            InstantSource.system(),
            metrics);
    worker.start();
    revocations.start(sessions, users, jobs);
    rules = new SendingRules(new SendingRuleStore(database));
    calls = new FakeCalls(database.commitMonitor().changes("calls"));
    gateway =
        new Gateway(
            new GatewayPorts(
                logDecorator.apply(ingest),
                bus,
                delivery,
                presence,
                live,
                receipts,
                gatewayRooms.store(),
                gatewayMessages.store(),
                gatewayChanges.store(),
                new MentionStatusStore(database),
                new ProfileStore(database),
                new UserVisibility(database),
                rules,
                database.roomChanges(),
                calls.bus,
                calls),
            tokens,
            config,
            LIVE,
            new AllowedOrigins(List.of("https://chat.example")),
            "test",
            () -> Instant.now().plus(clockOffset),
            metrics,
            periods);
    gateway.open(jobs).toCompletableFuture().join();
    int port =
        vertx
            .createHttpServer(new HttpServerOptions().setHttp2ClearTextEnabled(false))
            .requestHandler(gateway::handle)
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join()
            .actualPort();
    url = URI.create("http://127.0.0.1:" + port);
  }

  /** Starts another gateway on the same database. The caller closes it. */
  GatewayFixture another(GatewayConfig config) {
    return another(config, log -> log);
  }

  /**
   * Starts another gateway on the same database. The caller closes it.
   *
   * @param logDecorator replaces the gateway's ingest log; the caller closes the replacement
   */
  GatewayFixture another(GatewayConfig config, UnaryOperator<IngestLog> logDecorator) {
    return new GatewayFixture(this, config, logDecorator, MANUAL);
  }

  /** Starts a polling gateway that logs no private state, like that of an embedded server. */
  static GatewayFixture withLocalHints() {
    DbConfig db = TestPostgres.databaseWithSchema();
    String url = db.url() + "?options=-c%20kodama.local_hints=on";
    var database =
        new ChatDatabase(new DbConfig(url, db.user(), db.password(), db.poolSize(), db.timeout()));
    return new GatewayFixture(null, database, defaults(), log -> log, FAST);
  }

  /** Starts another gateway that keeps the feeds of closed connections. */
  GatewayFixture anotherRetainingFeeds() {
    return new GatewayFixture(
        this,
        defaults(),
        log -> log,
        new GatewayIntervals(NEVER, NEVER, NEVER, NEVER, NEVER, NEVER, NEVER, NEVER));
  }

  /** Starts another gateway whose timers and pollers run every few milliseconds. */
  GatewayFixture polling(GatewayConfig config) {
    return new GatewayFixture(this, config, log -> log, FAST);
  }

  /** Runs the timers of all connections once, after their event loops have read their sockets. */
  void tick() {
    new EventLoops(gateway.connections()).tick(TIMEOUT);
  }

  List<LoopShard> shards() {
    return new EventLoops(gateway.connections()).shards();
  }

  /** Runs {@link #tick} while the gateway's clock is ahead by the given time. */
  void tickAfter(Duration time) {
    clockOffset = time;
    try {
      tick();
    } finally {
      clockOffset = Duration.ZERO;
    }
  }

  static GatewayConfig defaults() {
    return config(Rate.perSecond(10_000, 10_000));
  }

  static GatewayConfig config(Rate messages) {
    return config(NEVER, messages, NEVER);
  }

  /** The heartbeat interval equals one manual {@link #tick}. */
  static GatewayConfig config(Duration helloTimeout, Rate messages, Duration maxQueueDelay) {
    return config(helloTimeout, NEVER, messages, maxQueueDelay, 50);
  }

  static GatewayConfig withMaxConnections(int maxConnections) {
    return config(NEVER, NEVER, defaults().messages(), NEVER, maxConnections);
  }

  static GatewayConfig withSlowHeartbeat(int maxConnections) {
    Duration heartbeat = NEVER.multipliedBy(SLOW_HEARTBEAT_TICKS);
    return config(NEVER, heartbeat, defaults().messages(), NEVER, maxConnections);
  }

  private static GatewayConfig config(
      Duration helloTimeout,
      Duration heartbeat,
      Rate messages,
      Duration maxQueueDelay,
      int maxConnections) {
    return new GatewayConfig(
        helloTimeout,
        heartbeat,
        64 * 1024,
        256 * 1024,
        3,
        messages,
        Rate.perSecond(20, 20),
        100,
        maxQueueDelay,
        maxConnections,
        TIMEOUT);
  }

  UserId user() {
    return users(1).getFirst();
  }

  List<UserId> users(int count) {
    return users
        .createAll(
            IntStream.range(0, count)
                .mapToObj(i -> new UserId(ids.incrementAndGet()))
                .map(id -> new NewUser(id, "user" + id, "User " + id, null, Instant.now()))
                .toList())
        .stream()
        .map(User::userId)
        .toList();
  }

  /** Creates a group owned by the first member. */
  RoomId group(List<UserId> members) {
    RoomId id = new RoomId(ids.incrementAndGet());
    rooms.create(
        new NewRoom(id, RoomType.GROUP, "group", members.getFirst(), members, Instant.now()));
    return id;
  }

  /** Creates a group while its members are connected, and publishes the change as the API does. */
  RoomId announcedGroup(List<UserId> members) {
    AnnouncedGroup group = announceGroup(members);
    await(group.applied());
    return group.roomId();
  }

  /**
   * @param applied completes when every connection has applied the change
   */
  record AnnouncedGroup(RoomId roomId, CompletionStage<Void> applied) {}

  /** Creates and publishes a group without waiting for the change to be applied. */
  AnnouncedGroup announceGroup(List<UserId> members) {
    NewRoom group =
        new NewRoom(
            new RoomId(ids.incrementAndGet()),
            RoomType.GROUP,
            "group",
            members.getFirst(),
            members,
            Instant.now());
    if (rooms.create(group) instanceof CreateResult.New created) {
      return new AnnouncedGroup(
          created.room().roomId(),
          delivery.publishChange(new RoomChange.MembersAdded(created.room(), members)));
    }
    throw new AssertionError("the group was there before");
  }

  void remove(RoomId room, UserId user) {
    rooms.removeMember(room, user, Instant.now());
    await(delivery.publishChange(new RoomChange.MembersRemoved(room, List.of(user))));
  }

  private static void await(CompletionStage<Void> applied) {
    applied.toCompletableFuture().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  String token(UserId user) {
    return token(user, Duration.ofMinutes(10));
  }

  String token(UserId user, Duration ttl) {
    return tokens.issue(user, null, false, ttl);
  }

  String sessionToken(UserId user) {
    return tokens.issue(user, null, user.value(), false, Duration.ofMinutes(10));
  }

  private AccessTokens tokens() {
    return new AccessTokens(SigningKeys.ephemeral(), revocations, InstantSource.system());
  }

  /** Returns a token signed with another server's keys. */
  String foreignToken(UserId user) {
    return tokens().issue(user, null, false, Duration.ofMinutes(10));
  }

  /** Starts a session and returns its token, which {@link #signOut} revokes. */
  String signIn(UserId user) {
    long id = ids.incrementAndGet();
    Instant now = Instant.now();
    sessions.createSession(
        new NewSession(
            id,
            user,
            new DeviceId("device-1"),
            "",
            "",
            new TokenHash("hash" + id),
            now.plusSeconds(600),
            Long.MAX_VALUE,
            Authentication.of(Authentication.Method.PASSWORD, now)),
        now);
    return tokens.issue(user, null, id, false, Duration.ofMinutes(10));
  }

  void signOut(UserId user) {
    sessions
        .listSessions(user, Instant.now())
        .forEach(one -> sessions.revokeSession(user, one.id(), Action.SIGNED_OUT, Instant.now()));
    revocations.refresh();
  }

  /** Returns a token whose session is revoked. The revocation is already loaded. */
  String revokedToken(UserId user) {
    String token = signIn(user);
    signOut(user);
    return token;
  }

  RawConnection open() throws IOException {
    return RawConnection.open(url);
  }

  /** Connects and waits for the welcome frame. */
  RawConnection connect(UserId user, String device) throws IOException {
    RawConnection connection = open();
    connection.send(new ClientFrame.Hello(token(user), device, true));
    connection.await(ServerFrame.Welcome.class, TIMEOUT);
    return connection;
  }

  RawConnection connect(UserId user) throws IOException {
    return connect(user, "device-1");
  }

  static ClientFrame.Send send(RoomId room, String content) {
    return new ClientFrame.Send(UUID.randomUUID().toString(), room.toString(), content, "text");
  }

  @Override
  public void close() {
    jobs.close();
    gateway.close();
    ingest.close();
    worker.close();
    presence.close();
    bus.close();
    vertx.close().toCompletionStage().toCompletableFuture().join();
    metrics.close();
    if (ownsDatabase) {
      database.close();
    }
  }
}
