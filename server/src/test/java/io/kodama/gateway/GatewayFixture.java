package io.kodama.gateway;

import io.kodama.auth.AccessTokens;
import io.kodama.auth.Bots;
import io.kodama.auth.Revocations;
import io.kodama.auth.SigningKeys;
import io.kodama.balance.memory.OnlyWorker;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.config.GatewayConfig;
import io.kodama.config.IngestConfig;
import io.kodama.config.LiveConfig;
import io.kodama.config.Origins;
import io.kodama.config.PresenceConfig;
import io.kodama.config.Rate;
import io.kodama.config.WorkerConfig;
import io.kodama.delivery.RoomChange;
import io.kodama.delivery.memory.MemoryDelivery;
import io.kodama.ingest.IngestLog;
import io.kodama.ingest.memory.MemoryIngestLog;
import io.kodama.live.memory.MemoryLiveBus;
import io.kodama.message.DeviceId;
import io.kodama.message.RoomId;
import io.kodama.message.RoomType;
import io.kodama.message.UserId;
import io.kodama.presence.memory.MemoryPresence;
import io.kodama.receipts.memory.MemoryReceipts;
import io.kodama.store.RoomStore.Created;
import io.kodama.store.RoomStore.NewRoom;
import io.kodama.store.TokenHash;
import io.kodama.store.TokenStore.NewSignIn;
import io.kodama.store.UserStore.NewUser;
import io.kodama.store.UserStore.User;
import io.kodama.store.postgres.PostgresBotStore;
import io.kodama.store.postgres.PostgresChangeStore;
import io.kodama.store.postgres.PostgresDatabase;
import io.kodama.store.postgres.PostgresMessageStore;
import io.kodama.store.postgres.PostgresProfileStore;
import io.kodama.store.postgres.PostgresRoomStore;
import io.kodama.store.postgres.PostgresTokenStore;
import io.kodama.store.postgres.PostgresUserStore;
import io.kodama.store.postgres.TestPostgres;
import io.kodama.telemetry.Metrics;
import io.kodama.worker.Worker;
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
import org.awaitility.Awaitility;

/** A gateway that can be connected to, with a worker and a database behind it. */
final class GatewayFixture implements AutoCloseable {

  private static final LiveConfig LIVE =
      new LiveConfig(
          100,
          Rate.perSecond(50, 50),
          Rate.perSecond(200, 200),
          4 * 1024,
          1_000,
          256 * 1024,
          256 * 1024,
          Rate.perSecond(2_000_000, 2_000_000));

  private static final String ID = "gateway-test";

  final PostgresDatabase database = TestPostgres.migrated();
  final AtomicLong ids = new AtomicLong(1_000);
  final PostgresUserStore users = new PostgresUserStore(database);
  final PostgresRoomStore rooms = new PostgresRoomStore(database);
  final UnsteadyRooms gatewaysRooms = new UnsteadyRooms(rooms);
  final PostgresMessageStore messages = new PostgresMessageStore(database, ids::incrementAndGet);
  final MemoryDelivery bus = new MemoryDelivery(ID);
  final LossyDelivery delivery = new LossyDelivery(bus);
  final MemoryLiveBus live = new MemoryLiveBus(1_000, 256 * 1024, System::nanoTime);
  final MemoryReceipts receipts = new MemoryReceipts(System::nanoTime);
  final Metrics metrics = new Metrics();
  private final PostgresTokenStore signIns = new PostgresTokenStore(database);
  private final Revocations revocations =
      new Revocations(Duration.ofHours(1), InstantSource.system());
  final Bots bots =
      new Bots(new PostgresBotStore(database), ids::incrementAndGet, InstantSource.system());
  final AccessTokens tokens = tokens().with(bots);
  final Gateway gateway;
  final URI url;
  private final MemoryIngestLog ingest;
  private final MemoryPresence presence;
  private final Worker worker;
  private final Vertx vertx = Vertx.vertx();

  GatewayFixture() {
    this(defaults());
  }

  GatewayFixture(GatewayConfig config) {
    this(config, log -> log);
  }

  /**
   * @param front what the gateway has in place of the ingest log; not closed by this
   */
  GatewayFixture(GatewayConfig config, UnaryOperator<IngestLog> front) {
    ingest =
        new MemoryIngestLog(
            new IngestConfig(4, 20_000, 1 << 24, 500, 1 << 18, Duration.ofSeconds(10)), metrics);
    presence =
        new MemoryPresence(
            new PresenceConfig(Duration.ofSeconds(3), Duration.ofMillis(200)),
            config.connectionsPerUser(),
            InstantSource.system());
    worker =
        new Worker(
            ingest,
            messages,
            delivery,
            new OnlyWorker(),
            new WorkerConfig(500, 32, Duration.ofSeconds(1)),
            metrics);
    worker.start();
    revocations.start(signIns, users);
    gateway =
        new Gateway(
            new GatewayPorts(
                front.apply(ingest),
                bus,
                delivery,
                presence,
                live,
                receipts,
                gatewaysRooms.store(),
                messages,
                new PostgresChangeStore(database),
                new PostgresProfileStore(database)),
            tokens,
            config,
            LIVE,
            new Origins(List.of("https://chat.example")),
            "test",
            InstantSource.system(),
            metrics);
    gateway.open().toCompletableFuture().join();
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

  static GatewayConfig defaults() {
    return config(Duration.ofSeconds(10), Duration.ofSeconds(25), Rate.perSecond(10_000, 10_000));
  }

  static GatewayConfig config(Duration helloTimeout, Duration heartbeat, Rate messages) {
    return config(helloTimeout, heartbeat, messages, Duration.ofSeconds(10));
  }

  static GatewayConfig config(
      Duration helloTimeout, Duration heartbeat, Rate messages, Duration maxQueueDelay) {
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
        50,
        Duration.ofSeconds(5));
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

  /** A group; the first is its owner. */
  RoomId group(List<UserId> members) {
    RoomId id = new RoomId(ids.incrementAndGet());
    rooms.create(
        new NewRoom(id, RoomType.GROUP, "group", members.getFirst(), members, Instant.now()));
    return id;
  }

  /** A group made while its members are connected, and told of as the API does it. */
  RoomId announcedGroup(List<UserId> members) {
    Announced group = announceGroup(members);
    await(group.told());
    return group.roomId();
  }

  /**
   * @param told completes when every connection has it
   */
  record Announced(RoomId roomId, CompletionStage<Void> told) {}

  /** The same, without waiting for anybody to have heard of it. */
  Announced announceGroup(List<UserId> members) {
    NewRoom group =
        new NewRoom(
            new RoomId(ids.incrementAndGet()),
            RoomType.GROUP,
            "group",
            members.getFirst(),
            members,
            Instant.now());
    if (rooms.create(group) instanceof Created.New made) {
      return new Announced(
          made.room().roomId(),
          delivery.changed(new RoomChange.MembersAdded(made.room(), members)));
    }
    throw new AssertionError("the group was there before");
  }

  void remove(RoomId room, UserId user) {
    rooms.removeMember(room, user, Instant.now());
    await(delivery.changed(new RoomChange.MembersRemoved(room, List.of(user))));
  }

  private static void await(CompletionStage<Void> told) {
    told.toCompletableFuture().orTimeout(5, TimeUnit.SECONDS).join();
  }

  String token(UserId user) {
    return token(user, Duration.ofMinutes(10));
  }

  String token(UserId user, Duration ttl) {
    return tokens.issue(user, null, false, ttl);
  }

  private AccessTokens tokens() {
    return new AccessTokens(SigningKeys.ephemeral(), revocations, InstantSource.system());
  }

  /** A token of a server with other keys. */
  String foreignToken(UserId user) {
    return tokens().issue(user, null, false, Duration.ofMinutes(10));
  }

  /** A token that ends with {@link #signOut}. */
  String signIn(UserId user) {
    long id = ids.incrementAndGet();
    Instant now = Instant.now();
    signIns.startFamily(
        new NewSignIn(
            id,
            user,
            new DeviceId("device-1"),
            "",
            "",
            new TokenHash("hash" + id),
            now.plusSeconds(600),
            Long.MAX_VALUE),
        now);
    return tokens.issue(user, null, id, false, Duration.ofMinutes(10));
  }

  void signOut(UserId user) {
    signIns
        .signIns(user, Instant.now())
        .forEach(one -> signIns.revokeSignIn(user, one.id(), Instant.now()));
  }

  /** A token whose sign-in has ended, and every server knows. */
  String revokedToken(UserId user) {
    String token = signIn(user);
    signOut(user);
    Awaitility.await().until(() -> tokens.verify(token) instanceof AccessTokens.Verified.Invalid);
    return token;
  }

  RawConnection open() throws IOException {
    return RawConnection.open(url);
  }

  /** Connected and welcomed. */
  RawConnection connect(UserId user, String device) throws IOException {
    RawConnection connection = open();
    connection.hello(token(user), device);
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
    gateway.close();
    revocations.close();
    ingest.close();
    worker.close();
    presence.close();
    bus.close();
    vertx.close().toCompletionStage().toCompletableFuture().join();
    metrics.close();
    database.close();
  }
}
