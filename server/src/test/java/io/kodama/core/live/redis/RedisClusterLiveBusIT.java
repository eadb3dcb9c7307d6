package io.kodama.core.live.redis;

import static io.kodama.core.live.TestLiveEvents.event;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.delivery.Polling;
import io.kodama.core.live.LiveBusContractTest;
import io.kodama.core.live.LiveEventBus;
import io.kodama.core.live.RecordingLiveReceiver;
import io.kodama.core.live.RetainMode;
import io.kodama.local.RedisServer;
import io.kodama.model.RoomId;
import io.kodama.platform.config.ConfigException;
import io.kodama.platform.redis.ManualTime;
import io.kodama.platform.redis.RedisCalls;
import io.kodama.platform.redis.RedisClients;
import io.kodama.platform.redis.RedisCluster;
import io.kodama.platform.redis.TestRedisCluster;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Runs the bus on a Redis Cluster of four primaries with a replica each. */
@Tag("system")
@Requires(Program.REDIS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RedisClusterLiveBusIT extends LiveBusContractTest {

  private static final int SHARDS = 4;
  private static final ManualTime TIME = new ManualTime();
  private static final AtomicInteger UNIQUE = new AtomicInteger();

  private static RedisServer server;
  private static TestRedisCluster nodes;
  private static RedisClients redis;
  private static RedisCluster cluster;

  private RedisLiveEventBus bus;
  private RedisLiveEventBus other;
  private final RecordingLiveReceiver receiver = new RecordingLiveReceiver();

  @BeforeAll
  static void start(@TempDir Path folder) {
    server = RedisServer.temporary(folder);
    server.start();
    nodes = new TestRedisCluster(folder, SHARDS, true);
    redis = TIME.connect(server.uri());
    cluster = RedisCluster.connect(nodes::url, redis);
  }

  @AfterAll
  static void stop() {
    cluster.close();
    redis.close();
    nodes.close();
    server.close();
  }

  @BeforeEach
  void open() {
    redis.useChannelNamespace("test-" + UNIQUE.incrementAndGet());
    bus = newBus("here");
    other = newBus("there");
  }

  private static RedisLiveEventBus newBus(String name) {
    return new RedisLiveEventBus(
        redis, new LiveRedis(cluster, name, MAX_NAMES, MAX_BYTES, InstantSource.system()));
  }

  @AfterEach
  void close() {
    bus.close();
    other.close();
  }

  @Override
  protected LiveEventBus bus() {
    return bus;
  }

  @Test
  void shouldSpreadTheCommandsOverThePrimaries() {
    List<RoomId> rooms = watchRooms(400);
    nodes.runningNodes().forEach(node -> TestRedisCluster.query(node, "CONFIG RESETSTAT"));
    RedisCalls.reset(redis);

    assertAllDeliver(rooms);

    List<Long> commands =
        IntStream.range(0, SHARDS).mapToObj(i -> RedisCalls.total(nodes.primary(i))).toList();
    assertThat(Collections.max(commands))
        .isLessThan(commands.stream().mapToLong(Long::longValue).sum() * 3 / 10);
    assertThat(RedisCalls.of(redis, "publish") + RedisCalls.of(redis, "hset")).isZero();
  }

  @Test
  void shouldDeliverAgainAfterAReconnect() {
    List<RoomId> rooms = watchRooms(30);
    assertAllDeliver(rooms);

    nodes.runningNodes().forEach(node -> TestRedisCluster.query(node, "CLIENT KILL USER kodama"));

    assertAllDeliver(rooms);
  }

  /** Time stands still, so the periodic repair cannot hide a dropped subscription. */
  @Test
  void shouldKeepTheSubscriptionOfARoomThatIsWatchedAgainAtOnce() {
    List<RoomId> rooms = watchRooms(30);

    cluster
        .ioThread()
        .execute(
            () -> {
              for (RoomId room : rooms) {
                for (int i = 0; i < 2; i++) {
                  bus.unwatch(room);
                  bus.watch(room, 1);
                }
              }
            });

    Polling.eventually().until(() -> receiver.received().size() >= 2 * rooms.size());
    other.publish(
        rooms.stream()
            .map(room -> event(room, "again", room.toString(), RetainMode.NO, null))
            .toList());
    Polling.eventually()
        .until(
            () -> rooms.stream().allMatch(room -> receiver.received().contains("again=" + room)));
  }

  @Test
  void shouldRejectARedisWithoutClusterModeAndAWrongPassword() {
    assertThatThrownBy(() -> RedisCluster.connect(server::uri, redis))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("redis.live-url", "cluster-enabled yes");
    assertThatThrownBy(
            () -> RedisCluster.connect(() -> nodes.url().replace(":kodama@", ":wrong@"), redis))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("redis.live-url", "credentials");
  }

  @Test
  @Order(Order.DEFAULT + 1)
  void shouldFollowSlotsToAnotherPrimaryWithTheirValues() {
    List<RoomId> rooms = watchRooms(30);
    assertAllDeliver(rooms);
    List<RoomId> moved = onShard(0, rooms);
    other
        .publish(List.of(event(moved.getFirst(), "before", "1", RetainMode.LAST, null)))
        .toCompletableFuture()
        .join();

    moved.forEach(room -> nodes.migrate(channel(room), nodes.primary(0), nodes.primary(1)));

    assertAllDeliver(rooms);
    assertThat(receiver.received().subList(rooms.size(), receiver.received().size()))
        .anyMatch(text -> text.startsWith("state [") && text.contains("before=1"));
  }

  @Test
  @Order(Order.DEFAULT + 2)
  void shouldKeepOtherShardsDeliveringAndRestoreAllAfterAFailover() {
    List<RoomId> rooms = watchRooms(30);
    assertAllDeliver(rooms);
    List<RoomId> affected = onShard(2, rooms);

    nodes.primary(2).kill();
    other.publish(List.of(event(affected.getFirst(), "cursor", "1", RetainMode.HERE, "there:1")));
    assertAllDeliver(onShard(3, rooms));
    nodes.promoteReplica(2);

    assertAllDeliver(rooms);
    TIME.runUntil(() -> receiver.received().toString().contains("cursor=1"));
  }

  @Test
  @Order(Order.DEFAULT + 3)
  void shouldLeaveAPrimaryThatIsDemotedWhileConnected() {
    List<RoomId> rooms = watchRooms(30);
    assertAllDeliver(rooms);

    nodes.promoteReplica(3);

    TIME.runUntil(
        () -> !TestRedisCluster.query(nodes.primary(3), "PUBSUB SHARDCHANNELS").contains("kodama"));
    assertAllDeliver(rooms);
  }

  private static String channel(RoomId room) {
    return cluster.channel("live:room:", room);
  }

  private static List<RoomId> onShard(int shard, List<RoomId> rooms) {
    List<RoomId> found =
        rooms.stream().filter(room -> nodes.shardOf(channel(room)) == shard).toList();
    assertThat(found).isNotEmpty();
    return found;
  }

  private List<RoomId> watchRooms(int count) {
    other.open(new RecordingLiveReceiver());
    bus.open(receiver);
    List<RoomId> rooms =
        LongStream.rangeClosed(1, count).mapToObj(i -> new RoomId(i * 18_236_051_738L)).toList();
    rooms.forEach(room -> bus.watch(room, 1));
    Polling.eventually().until(() -> receiver.received().size() == count);
    return rooms;
  }

  /** Events may be lost, so each room's is published until it arrives. */
  private void assertAllDeliver(List<RoomId> rooms) {
    String name = "probe" + UNIQUE.incrementAndGet();
    List<RoomId> missing = new ArrayList<>(rooms);
    Polling.eventually()
        .pollInterval(Duration.ofMillis(250))
        .until(
            () -> {
              Set<String> received = Set.copyOf(receiver.received());
              missing.removeIf(room -> received.contains(name + "=" + room));
              missing.forEach(
                  room ->
                      other.publish(
                          List.of(event(room, name, room.toString(), RetainMode.NO, null))));
              TIME.advance(Duration.ofMillis(250));
              return missing.isEmpty();
            });
  }
}
