package io.kodama.core.deliveryreceipts.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.core.deliveryreceipts.DeliveryReceiptsContractTest;
import io.kodama.local.RedisServer;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.redis.ManualTime;
import io.kodama.platform.redis.RedisCalls;
import io.kodama.platform.redis.RedisClients;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Requires(Program.REDIS)
class RedisReceiptsIT extends DeliveryReceiptsContractTest {

  private static RedisServer server;
  private final ManualTime time = new ManualTime();
  private final RedisClients redis;
  private final RedisDeliveryReceipts receipts;

  RedisReceiptsIT() {
    redis = time.connect(server.uri());
    receipts = new RedisDeliveryReceipts(redis, InstantSource.system());
  }

  @BeforeAll
  static void startRedis(@TempDir Path folder) {
    server = RedisServer.temporary(folder);
    server.start();
  }

  @AfterAll
  static void stopRedis() {
    server.close();
  }

  @AfterEach
  void stop() {
    receipts.close();
    redis.close();
  }

  @Test
  void shouldWriteFiveHundredReceiptsOfAnyRoomsPerCall() {
    RedisCalls.reset(redis);
    List<UserId> users = LongStream.rangeClosed(1, 7).mapToObj(UserId::new).toList();
    Map<RoomId, List<UserId>> members = new HashMap<>();
    LongStream.range(9_000, 9_100).forEach(room -> members.put(new RoomId(room), users));
    members
        .keySet()
        .forEach(room -> users.forEach(user -> receipts.delivered(room, user, user.value())));

    flush();
    flush();

    assertThat(RedisCalls.of(redis, "eval")).isEqualTo(2);
    assertThat(receipts.delivered(members).toCompletableFuture().join().values())
        .containsOnly(List.of(1L, 2L, 3L, 4L, 5L, 6L, 7L));
    assertThat(redis.send(commands -> commands.ttl("kodama:delivered:9099")).join()).isPositive();
  }

  @Override
  protected DeliveryReceipts receipts() {
    return receipts;
  }

  @Override
  protected void flushDevices() {
    time.advance(Duration.ofSeconds(5));
  }

  @Override
  protected void flush() {
    time.advance(Duration.ofMillis(200));
  }
}
