package io.kodama.presence.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.config.PresenceConfig;
import io.kodama.local.RedisServer;
import io.kodama.message.DeviceId;
import io.kodama.message.UserId;
import io.kodama.presence.Presence;
import io.kodama.presence.Presence.Connected;
import io.kodama.presence.Presence.Session;
import io.kodama.presence.Presence.Status;
import io.kodama.presence.PresenceContractTest;
import io.kodama.redis.LuaScript;
import io.kodama.redis.RedisClients;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RedisPresenceIT extends PresenceContractTest {

  private static final Duration SHORT_LEASE = Duration.ofSeconds(1);
  private static final Duration SOON = Duration.ofSeconds(2);
  private static final Duration LATE = Duration.ofSeconds(15);

  private static RedisServer server;
  private final RedisClients observer;
  private final List<Node> nodes = new ArrayList<>();

  /** A process as far as presence goes. */
  private record Node(RedisClients redis, RedisPresence presence) {

    void close() {
      presence.close();
      redis.close();
    }

    /** Falls silent, as a process that is killed. */
    void die() {
      redis.close();
    }
  }

  RedisPresenceIT() {
    server.start();
    observer = RedisClients.connect(server.uri());
    observer.send(commands -> commands.flushall()).join();
  }

  @BeforeAll
  static void startRedis(@TempDir Path folder) {
    server = RedisServer.temporary(folder);
  }

  @AfterAll
  static void stopRedis() {
    server.close();
  }

  @AfterEach
  void stop() {
    nodes.forEach(Node::close);
    observer.close();
  }

  @Override
  protected Presence open(PresenceConfig config, int maxDevices) {
    return node(config, maxDevices).presence();
  }

  private Node node(PresenceConfig config, int maxDevices) {
    RedisClients redis = RedisClients.connect(server.uri());
    Node node =
        new Node(redis, new RedisPresence(redis, config, maxDevices, InstantSource.system()));
    nodes.add(node);
    return node;
  }

  private Node node() {
    return node(new PresenceConfig(LEASE, GRACE), MAX_DEVICES);
  }

  private static Session at(String gateway, UserId user, String device, long connection) {
    return new Session(user, new DeviceId(device), gateway, connection);
  }

  @Test
  void shouldMoveADeviceBetweenGateways() {
    RedisPresence one = node().presence();
    RedisPresence two = node().presence();
    RedisPresence watcher = node().presence();
    Changes changes = watching(watcher, ALICE);
    Session before = at("g-1", ALICE, "phone", 7);
    Session after = at("g-2", ALICE, "phone", 7);
    get(one.connect(before));
    changes.await(true);

    assertThat(get(two.connect(after))).isEqualTo(new Connected.Live(before));
    one.disconnect(before);
    assertThat(keys("kodama:presence:lease:*")).as("one has none left").hasSize(1);

    await()
        .during(GRACE.multipliedBy(2))
        .atMost(LATE)
        .until(() -> status(watcher, ALICE).online() && changes.all().size() == 1);
    two.disconnect(after);
    changes.await(false);
  }

  @Test
  void shouldCountDevicesOfAllGatewaysButNotOfADeadOne() {
    PresenceConfig config = new PresenceConfig(SHORT_LEASE, Duration.ofSeconds(20));
    Node one = node(config, 2);
    RedisPresence two = node(config, 2).presence();
    get(one.presence().connect(at("g-1", ALICE, "phone", 1)));
    get(two.connect(at("g-2", ALICE, "laptop", 1)));
    assertThat(get(two.connect(at("g-2", ALICE, "tablet", 2))))
        .isEqualTo(new Connected.TooManyDevices(2));

    one.die();

    await()
        .atMost(LATE)
        .until(() -> get(two.connect(at("g-2", ALICE, "tablet", 3))), live()::equals);
  }

  @Test
  void shouldNotNameTheSessionOfADeadGatewayAsReplaced() {
    PresenceConfig config = new PresenceConfig(SHORT_LEASE, Duration.ofSeconds(20));
    Node one = node(config, 1);
    RedisPresence two = node(config, 1).presence();
    get(one.presence().connect(at("g-1", ALICE, "phone", 1)));
    get(one.presence().connect(at("g-1", BOB, "phone", 2)));
    get(two.connect(at("g-2", CAROL, "phone", 1)));

    one.die();

    await().atMost(LATE).until(() -> leases() == 1);
    assertThat(get(two.connect(at("g-2", ALICE, "phone", 3)))).isEqualTo(live());
    assertThat(status(two, BOB).online()).as("within the grace").isTrue();
  }

  @Test
  void shouldMakeTheUsersOfADeadGatewayOffline() {
    PresenceConfig config = new PresenceConfig(SHORT_LEASE, GRACE);
    Node dying = node(config, MAX_DEVICES);
    RedisPresence living = node(config, MAX_DEVICES).presence();
    List<UserId> users = LongStream.range(1, 1001).mapToObj(UserId::new).toList();
    connectAll(dying.presence(), "g-1", users);
    get(living.connect(at("g-2", BOB, "phone", 1)));
    get(living.connect(at("g-2", new UserId(1), "laptop", 1)));
    Changes changes = watching(living, users.toArray(UserId[]::new));
    assertThat(get(living.onlineUsers())).isEqualTo(1001);

    dying.die();

    await().atMost(LATE).until(() -> changes.all().size() == 999);
    assertThat(changes.all())
        .allSatisfy(change -> assertThat(change.online()).isFalse())
        .allSatisfy(change -> assertThat(change.lastSeen()).isNotNull());
    assertThat(changes.of(new UserId(1))).as("has another device").isEmpty();
    assertThat(get(living.onlineUsers())).isEqualTo(2);
    await().atMost(LATE).until(() -> leases() == 1);
    assertThat(keys("kodama:presence:user:*")).hasSize(2);
    assertThat(keys("kodama:presence:lease:*")).hasSize(1);
  }

  @Test
  void shouldMakeAUserOfflineThoughTheGatewayThatSawTheEndIsGone() {
    Node one = node();
    RedisPresence two = node().presence();
    Changes changes = watching(two, ALICE);
    get(one.presence().connect(at("g-1", ALICE, "phone", 1)));
    changes.await(true);

    one.presence().disconnect(at("g-1", ALICE, "phone", 1));
    one.close();

    changes.await(false);
  }

  @Test
  void shouldLeaveSessionsToTheirGraceWhenClosed() {
    Node one = node();
    RedisPresence two = node().presence();
    get(one.presence().connect(at("g-1", ALICE, "phone", 1)));
    Changes changes = watching(two, ALICE);

    one.presence().close();

    assertThat(status(two, ALICE).online()).isTrue();
    changes.await(false);
  }

  @Test
  void shouldRegisterAnewWhenItsLeaseEnded() {
    Node one = node();
    RedisPresence two = node().presence();
    get(one.presence().connect(at("g-1", ALICE, "phone", 1)));
    get(one.presence().connect(at("g-1", ALICE, "laptop", 2)));
    get(two.connect(at("g-2", BOB, "phone", 1)));
    Changes changes = watching(two, ALICE, BOB);
    String before = lease(ALICE, "phone");

    observer.send(commands -> commands.zadd(Keys.LEASES, 1, bytes(before))).join();

    await().atMost(SOON).until(() -> !lease(ALICE, "laptop").equals(before));
    await().atMost(SOON).until(() -> leases() == 2);
    assertThat(lease(ALICE, "phone")).isEqualTo(lease(ALICE, "laptop"));
    await()
        .during(GRACE.plusMillis(300))
        .atMost(LATE)
        .until(() -> status(two, ALICE).online() && get(two.onlineUsers()) == 2);
    assertThat(changes.of(BOB)).isEmpty();
    assertThat(keys("kodama:presence:lease:*")).hasSize(2);
  }

  @Test
  void shouldForgetTheLastSeenTimesOfThoseGoneLongest() {
    for (int i = 1; i <= 9; i++) {
      double score = i;
      byte[] user = bytes("10" + i);
      observer.send(c -> c.zadd(Keys.SEEN, score, user)).join();
    }

    observer
        .run(
            LuaScript.named("presence_beat"),
            List.of(Keys.LEASES, Keys.ONLINE, Keys.SEEN),
            List.of("none", 1000, 1000, 5, 6))
        .join();

    assertThat(observer.send(c -> c.zrange(Keys.SEEN, 0, -1)).join())
        .extracting(RedisClients::text)
        .containsExactly("104", "105", "106", "107", "108", "109");
  }

  @Test
  void shouldForgetNobodyWhenRedisForgetsEverything() {
    RedisPresence one = node().presence();
    RedisPresence two = node().presence();
    List<UserId> users = LongStream.range(1, 1001).mapToObj(UserId::new).toList();
    connectAll(one, "g-1", users);
    get(two.connect(at("g-2", ALICE, "phone", 1)));
    get(two.connect(at("g-2", BOB, "phone", 2)));
    Changes changes = watching(two, with(users, ALICE, BOB, CAROL));
    two.disconnect(at("g-2", BOB, "phone", 2));

    observer.send(commands -> commands.flushall()).join();

    await().atMost(SOON).until(() -> get(two.onlineUsers()) == 1001);
    changes.await(false);
    assertThat(changes.all()).as("nobody else blinks").isEqualTo(changes.of(BOB));
    await().during(GRACE).atMost(LATE).until(() -> changes.all().size() == 1);
    assertThat(get(one.connect(at("g-1", ALICE, "phone", 9))))
        .isEqualTo(new Connected.Live(at("g-2", ALICE, "phone", 1)));
  }

  @Test
  void shouldGoOnAfterARestartOfRedis() {
    RedisPresence one = node().presence();
    RedisPresence two = node().presence();
    Session staying = at("g-1", ALICE, "phone", 1);
    Session leaving = at("g-1", BOB, "phone", 2);
    Session coming = at("g-1", CAROL, "phone", 3);
    get(one.connect(staying));
    get(one.connect(leaving));
    Changes changes = watching(two, ALICE, BOB, CAROL);

    server.kill();
    assertThat(get(one.connect(coming))).isEqualTo(live());
    assertThat(get(one.connect(at("g-1", ALICE, "phone", 4))))
        .as("what this process knows")
        .isEqualTo(new Connected.Live(staying));
    one.disconnect(leaving);
    UserId dave = new UserId(44);
    get(two.watch(List.of(dave)));
    get(one.connect(at("g-1", dave, "phone", 5)));
    assertThat(two.statuses(List.of(ALICE)).toCompletableFuture())
        .failsWithin(Duration.ofSeconds(5));
    await().atMost(LATE).until(() -> !two.isReady());
    server.start();

    await().atMost(LATE).until(() -> onlineOrAway(two, 3));
    await()
        .atMost(LATE)
        .untilAsserted(
            () -> {
              assertThat(changes.of(CAROL)).extracting(Status::online).containsExactly(true);
              assertThat(changes.of(BOB)).extracting(Status::online).containsExactly(false);
              assertThat(changes.of(dave)).extracting(Status::online).endsWith(true);
            });
    assertThat(changes.of(ALICE)).as("does not blink").isEmpty();
    await().atMost(LATE).until(two::isReady);
    one.disconnect(at("g-1", ALICE, "phone", 4));
    await().atMost(LATE).until(() -> !changes.of(ALICE).isEmpty());
    assertThat(changes.of(ALICE)).extracting(Status::online).containsExactly(false);
  }

  @Test
  void shouldCompleteWhenRedisStandsStill() {
    RedisPresence presence = node().presence();
    get(presence.connect(at("g-1", ALICE, "phone", 1)));
    get(presence.connect(at("g-1", CAROL, "phone", 3)));
    String before = lease(CAROL, "phone");
    List<CompletionStage<?>> stages = new ArrayList<>();

    server.pause();
    try {
      CompletionStage<Connected> connecting = presence.connect(at("g-1", BOB, "phone", 2));
      stages.add(presence.statuses(List.of(ALICE)));
      stages.add(presence.onlineUsers());
      presence.disconnect(at("g-1", ALICE, "phone", 1));
      assertThat(get(presence.watch(List.of(CAROL, BOB)))).isNull();
      assertThat(get(connecting)).isEqualTo(live());
      assertThat(stages)
          .allSatisfy(
              stage -> assertThat(stage.toCompletableFuture()).failsWithin(Duration.ofSeconds(5)));
    } finally {
      server.resume();
    }

    await()
        .atMost(LATE)
        .until(() -> status(presence, BOB).online() && !status(presence, ALICE).online());
    await().atMost(LATE).until(() -> keys("kodama:presence:lease:*").size() == 1);
    assertThat(lease(CAROL, "phone"))
        .as("what may have been missed is registered anew")
        .isNotEqualTo(before)
        .isEqualTo(lease(BOB, "phone"));
  }

  @Test
  void shouldLetTheDeviceStayWhereItWasConnectedLast() {
    RedisPresence one = node().presence();
    RedisPresence two = node().presence();
    Session first = at("g-1", ALICE, "phone", 1);
    Session second = at("g-2", ALICE, "phone", 2);
    get(one.connect(first));

    server.kill();
    get(two.connect(second));
    server.start();

    await().atMost(LATE).until(() -> holder(ALICE, "phone").endsWith(" g-2"));
    await().during(GRACE).atMost(LATE).until(() -> holder(ALICE, "phone").endsWith(" g-2"));
    one.disconnect(first);
    assertThat(get(two.connect(at("g-2", ALICE, "phone", 3))))
        .isEqualTo(new Connected.Live(second));
  }

  /** Devices come and go in two processes while Redis forgets scripts, leases or everything. */
  @Test
  void shouldEndUpWithTheTruthWhateverRedisForgot() {
    PresenceConfig config = new PresenceConfig(LEASE, Duration.ZERO);
    List<RedisPresence> gateways =
        List.of(node(config, 100).presence(), node(config, 100).presence());
    Map<String, Session> truth = new TreeMap<>();
    Random random = new Random(42);
    for (int round = 0; round < 6; round++) {
      comeAndGo(gateways, truth, random, 4000);
      switch (round % 3) {
        case 0 -> observer.send(commands -> commands.flushall()).join();
        case 1 -> observer.send(commands -> commands.del(Keys.LEASES)).join();
        default -> observer.send(commands -> commands.scriptFlush()).join();
      }
      long end = System.nanoTime() + Duration.ofMillis(250).toNanos();
      while (System.nanoTime() < end) {
        comeAndGo(gateways, truth, random, 20);
      }

      Map<String, String> expected = new TreeMap<>();
      truth.forEach((device, s) -> expected.put(device, s.connectionId() + " " + s.gatewayId()));
      await().atMost(LATE).until(() -> registered().equals(expected));
      long users = truth.values().stream().map(Session::userId).distinct().count();
      await().atMost(LATE).until(() -> get(gateways.getFirst().onlineUsers()) == users);
    }
    await().atMost(LATE).until(() -> leases() == 2);
    assertThat(keys("kodama:presence:lease:*")).hasSize(2);
  }

  private void comeAndGo(
      List<RedisPresence> gateways, Map<String, Session> truth, Random random, int times) {
    CompletionStage<Connected> last = gateways.getFirst().connect(at("g-0", BOB, "d", times));
    truth.put(BOB + " d", at("g-0", BOB, "d", times));
    for (int i = 0; i < times; i++) {
      int gateway = random.nextInt(2);
      Session session =
          at(
              "g-" + gateway,
              new UserId(1 + random.nextInt(2000)),
              "g" + gateway + "-d" + random.nextInt(2),
              random.nextLong(Long.MAX_VALUE));
      String device = session.userId() + " " + session.deviceId();
      Session connected = truth.remove(device);
      if (connected == null || random.nextInt(4) == 0) {
        truth.put(device, session);
        last = gateways.get(gateway).connect(session);
      } else {
        gateways.get(gateway).disconnect(connected);
      }
    }
    get(last);
  }

  /** What Redis holds: user and device, and the connection and gateway they are at. */
  private Map<String, String> registered() {
    Map<String, String> sessions = new ConcurrentSkipListMap<>();
    CompletableFuture<?>[] asked =
        keys("kodama:presence:user:*").stream()
            .map(
                key ->
                    observer
                        .send(commands -> commands.hgetall(key))
                        .thenAccept(
                            held ->
                                held.forEach(
                                    (device, session) ->
                                        sessions.put(
                                            key.substring(key.lastIndexOf(':') + 1) + " " + device,
                                            RedisClients.text(session)
                                                .replaceAll("^\\d+ (\\d+) \\w+ ", "$1 ")))))
            .toArray(CompletableFuture[]::new);
    get(CompletableFuture.allOf(asked));
    return sessions;
  }

  @Test
  void shouldKeepTwentyThousandSessionsWithAFewCommands() {
    // A shorter lease runs out on a busy machine before all of them are there.
    PresenceConfig config = new PresenceConfig(Duration.ofSeconds(3), GRACE);
    RedisPresence presence = node(config, MAX_DEVICES).presence();
    connectTwentyThousand(presence);

    long before = fact("stats", "total_commands_processed");
    long start = System.nanoTime();
    await().during(config.lease().multipliedBy(2)).atMost(LATE).until(presence::isReady);
    long millis = (System.nanoTime() - start) / 1_000_000;
    long perSecond = (fact("stats", "total_commands_processed") - before) * 1000 / millis;

    assertThat(get(presence.onlineUsers())).isEqualTo(20_000);
    assertThat(perSecond).as("commands each second, scripts' own among them").isLessThan(50);

    observer.send(commands -> commands.flushall()).join();
    await().atMost(LATE).until(() -> get(presence.onlineUsers()) == 20_000);
  }

  /**
   * With a long lease: one that runs out on a busy machine leaves its users among the last seen.
   */
  @Test
  void shouldKeepASessionInSixHundredBytes() {
    RedisPresence presence = node().presence();
    long before = dataBytes();

    connectTwentyThousand(presence);

    // Redis gives back a table that grew in its own time.
    await("bytes a user")
        .atMost(LATE)
        .until(() -> (dataBytes() - before) / 20_000, each -> each < 600);
  }

  /** Without the buffers of connections and the log of slow commands, which grow with the load. */
  private long dataBytes() {
    observer.send(commands -> commands.slowlogReset()).join();
    return fact("memory", "used_memory") - fact("memory", "mem_clients_normal");
  }

  private void connectTwentyThousand(Presence presence) {
    List<UserId> users =
        LongStream.range(0, 20_000)
            .mapToObj(i -> new UserId(400_000_000_000_000_000L + (i << 12)))
            .toList();
    connectAll(presence, "kodama-1-0123456789ab", users);
    await().atMost(LATE).until(() -> get(presence.onlineUsers()) == 20_000 && leases() == 1);
  }

  @Test
  void shouldFindAChangeThatNobodyAnnounced() {
    PresenceConfig config = new PresenceConfig(Duration.ofMillis(1500), GRACE);
    Changes changes = watching(node(config, MAX_DEVICES).presence(), ALICE, BOB);

    observer
        .send(commands -> commands.zadd(Keys.ONLINE, Double.MAX_VALUE, bytes(ALICE.toString())))
        .join();

    changes.await(true);
    assertThat(changes.all()).hasSize(1);
  }

  private void connectAll(Presence presence, String gateway, List<UserId> users) {
    CompletableFuture<?>[] connecting =
        users.stream()
            .map(user -> presence.connect(at(gateway, user, "phone", user.value())))
            .map(CompletionStage::toCompletableFuture)
            .toArray(CompletableFuture[]::new);
    get(CompletableFuture.allOf(connecting));
  }

  private static UserId[] with(List<UserId> users, UserId... more) {
    List<UserId> all = new ArrayList<>(users);
    all.addAll(List.of(more));
    return all.toArray(UserId[]::new);
  }

  private static boolean onlineOrAway(Presence presence, long expected) {
    try {
      return get(presence.onlineUsers()) == expected;
    } catch (RuntimeException away) {
      return false;
    }
  }

  private long leases() {
    return observer.send(commands -> commands.zcard(Keys.LEASES)).join();
  }

  private List<String> keys(String pattern) {
    return observer.send(commands -> commands.keys(pattern)).join();
  }

  /** The lease that a session hangs on. */
  private String lease(UserId user, String device) {
    Matcher session = Pattern.compile("\\d+ \\d+ (\\w+) .+").matcher(holder(user, device));
    return session.matches() ? session.group(1) : "";
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  private String holder(UserId user, String device) {
    byte[] held =
        observer
            .send(commands -> commands.hget(Keys.sessions(user), device))
            .exceptionally(away -> null)
            .join();
    return held == null ? "" : RedisClients.text(held);
  }

  private long fact(String section, String name) {
    String facts = observer.send(commands -> commands.info(section)).join();
    Matcher value = Pattern.compile(name + ":(\\d+)").matcher(facts);
    assertThat(value).matches(Matcher::find);
    return Long.parseLong(value.group(1));
  }
}
