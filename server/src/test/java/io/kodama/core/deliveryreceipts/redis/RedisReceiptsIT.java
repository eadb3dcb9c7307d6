package io.kodama.core.deliveryreceipts.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.delivery.Polling;
import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.core.deliveryreceipts.DeliveryReceiptsContractTest;
import io.kodama.local.RedisServer;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.redis.ManualTime;
import io.kodama.platform.redis.RedisCalls;
import io.kodama.platform.redis.RedisClients;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Requires(Program.REDIS)
class RedisReceiptsIT extends DeliveryReceiptsContractTest {

  private static final RoomId ROOM = new RoomId(9_000);
  private static final UserId USER = new UserId(3);
  private static final DeviceId PHONE = new DeviceId("phone");
  private static final DeviceId LAPTOP = new DeviceId("laptop");
  private static final ManualTime TIME = new ManualTime();

  private static RedisServer server;
  private static RedisClients redis;
  private static RedisClients admin;

  private final List<RedisDeliveryReceipts> running = new ArrayList<>();
  private volatile Instant now = Instant.parse("2027-01-01T00:00:00Z");

  private RedisDeliveryReceipts receipts;

  @BeforeAll
  static void startRedis(@TempDir Path folder) {
    server = RedisServer.temporary(folder);
    server.start();
    redis = TIME.connect(server.uri().replace("//admin:", "//kodama:"));
    admin = TIME.connect(server.uri());
  }

  @AfterAll
  static void stopRedis() {
    redis.close();
    admin.close();
    server.close();
  }

  @BeforeEach
  void startServer() {
    receipts = start(ServerRole.GATEWAY, ServerRole.PUSH);
  }

  @AfterEach
  void stop() {
    running.forEach(RedisDeliveryReceipts::close);
    Polling.eventually()
        .until(() -> admin.send(commands -> commands.pubsubChannels()).join().isEmpty());
    server.flush();
  }

  private RedisDeliveryReceipts start(ServerRole... roles) {
    running.add(
        new RedisDeliveryReceipts(redis, "server-" + running.size(), Set.of(roles), () -> now));
    return running.getLast();
  }

  @Test
  void shouldPublishTheReceiptsOfAnyRoomsWithOneCommand() {
    RedisDeliveryReceipts push = start(ServerRole.PUSH);
    TIME.awaitReplies();
    RedisCalls.reset(admin);
    List<UserId> users = LongStream.rangeClosed(1, 7).mapToObj(UserId::new).toList();
    Map<RoomId, List<UserId>> members = new HashMap<>();
    LongStream.range(9_000, 9_500).forEach(room -> members.put(new RoomId(room), users));
    members
        .keySet()
        .forEach(
            room -> users.forEach(user -> receipts.delivered(room, user, PHONE, user.value())));

    flush();

    Polling.eventually()
        .untilAsserted(
            () ->
                assertThat(push.delivered(members).toCompletableFuture().join().values())
                    .containsOnly(List.of(1L, 2L, 3L, 4L, 5L, 6L, 7L)));
    assertThat(RedisCalls.of(admin, "publish")).isEqualTo(1);
    assertThat(admin.send(commands -> commands.dbsize()).join()).isZero();
  }

  @Test
  void shouldReplayEarlierReceiptsToAStartingPushProcess() {
    receipts.delivered(ROOM, USER, PHONE, 4);
    flush();

    assertThat(ofUser(start(ServerRole.PUSH))).isEqualTo(4);
  }

  /** The gateway replies, but nothing subscribes to the replies. */
  @Test
  void shouldEndAQueryWithoutRepliesOnTimeoutAndOnShutdown() {
    GatewayQueries queries = new GatewayQueries(redis, "unsubscribed");
    var pending = queries.ask(USER.value(), Duration.ofDays(1), _ -> {});

    queries.ask(USER.value(), Duration.ZERO, _ -> {}).join();
    assertThat(pending).isNotDone();
    queries.close();

    assertThat(pending).isCompleted();
  }

  @Test
  void shouldMergeTheDevicesOfSeveralGatewaysOnDisconnect() {
    RedisDeliveryReceipts second = start(ServerRole.GATEWAY);
    receipts.delivered(ROOM, USER, PHONE, 4);
    second.delivered(ROOM, USER, PHONE, 2);
    second.delivered(ROOM, USER, LAPTOP, 5);
    assertThat(ofDevices(start(ServerRole.API))).containsExactly(4L, 5L);

    receipts.onDisconnected(USER);
    second.onDisconnected(USER);
    flush();

    Polling.eventually().untilAsserted(() -> assertThat(stored()).containsExactly(4L, 5L));
    assertThat(admin.send(commands -> commands.ttl(DeviceReceiptStore.key(USER))).join())
        .isPositive();
  }

  @Test
  void shouldStoreTheReceiptsOfAConnectedUserAfterADelayAndDropExpiredOnes() {
    receipts.delivered(ROOM, USER, PHONE, 4);
    TIME.advance(DeviceReceiptStore.STORE_DELAY);
    TIME.runUntil(() -> stored().equals(List.of(4L, 0L)));

    now = now.plus(DeliveryReceipts.DEVICE_RETENTION).plus(Duration.ofHours(1));
    receipts.delivered(ROOM, USER, LAPTOP, 5);
    receipts.close();

    assertThat(stored()).containsExactly(0L, 5L);
  }

  private static long ofUser(DeliveryReceipts reader) {
    return reader
        .delivered(Map.of(ROOM, List.of(USER)))
        .toCompletableFuture()
        .join()
        .get(ROOM)
        .getFirst();
  }

  private static List<Long> ofDevices(DeliveryReceipts reader) {
    return reader
        .deliveredToDevices(ROOM, USER, List.of(PHONE, LAPTOP))
        .toCompletableFuture()
        .join();
  }

  private static List<Long> stored() {
    DeviceReceipts stored = new DeviceReceipts();
    stored.addPacked(admin.send(commands -> commands.get(DeviceReceiptStore.key(USER))).join());
    return List.of(stored.seqOf(PHONE, ROOM), stored.seqOf(LAPTOP, ROOM));
  }

  @Override
  protected DeliveryReceipts receipts() {
    return receipts;
  }

  @Override
  protected void flushDevices() {
    TIME.advance(Duration.ofSeconds(5));
    TIME.awaitReplies();
  }

  @Override
  protected void flush() {
    TIME.advance(Duration.ofMillis(200));
    TIME.awaitReplies();
  }
}
