package io.kodama.core.delivery.redis;

import static io.kodama.core.delivery.TestHints.COMMITTED;
import static io.kodama.core.delivery.TestHints.ROOM;
import static io.kodama.core.delivery.TestHints.USER;
import static io.kodama.core.delivery.TestHints.messages;
import static io.kodama.core.delivery.TestHints.rooms;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.delivery.RecordingReceiver;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.platform.redis.RedisClients;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Speed budgets of delivery, with the system clock and the production timeouts and leases. */
@Tag("long")
@Requires(Program.REDIS)
class RedisDeliverySpeedIT {

  private final RecordingReceiver receiver = new RecordingReceiver();
  private final TestRedis redis;
  private final RedisDelivery delivery;
  private final RedisDeliveryInbox inbox;

  RedisDeliverySpeedIT(@TempDir Path folder) {
    redis = new TestRedis(folder);
    RedisClients clients = redis.closeAfterTest(RedisClients.connect(redis.server.uri()));
    delivery = redis.delivery(clients);
    inbox = redis.closeAfterTest(new RedisDeliveryInbox(clients, "gateway-1"));
    inbox.open(receiver).toCompletableFuture().join();
  }

  @AfterEach
  void stop() throws Exception {
    try (redis) {
      redis.reset();
    }
  }

  @Test
  void shouldRegisterAndUnregisterAHundredThousandRoomsWithinEightSecondsEach() {
    assertThat(inbox.subscribe(rooms(1, 100_001))).succeedsWithin(Duration.ofSeconds(8));

    inbox.unsubscribe(rooms(1, 100_000));

    await()
        .atMost(Duration.ofSeconds(8))
        .until(() -> redis.registered(rooms(99_995, 100_001), inbox.gatewayId()).size() == 1);
  }

  @Test
  void shouldReportALossWithinFourSecondsAfterRedisIsFlushed() {
    inbox.subscribe(rooms(1, 2_001)).toCompletableFuture().join();

    redis.flush();

    await().atMost(Duration.ofSeconds(4)).until(() -> receiver.losses.get() == 1);
  }

  @Test
  void shouldFailWithinTwoCommandTimeoutsWhileRedisIsPaused() {
    redis.server.pause();

    List<CompletableFuture<Void>> sent =
        List.of(
            delivery.publishMessages(messages(ROOM, 1, 2), COMMITTED).toCompletableFuture(),
            delivery.publishSignal(new RoomSignal.Typing(ROOM, USER, true)).toCompletableFuture(),
            delivery.publishChange(new RoomChange.Deleted(ROOM)).toCompletableFuture());

    await()
        .between(Duration.ofSeconds(1), Duration.ofMillis(4_500))
        .until(() -> sent.stream().allMatch(CompletableFuture::isCompletedExceptionally));
  }

  @Test
  void shouldRemoveADeadGatewayWithinSeconds() {
    RedisClients dying = redis.closeAfterTest(RedisClients.connect(redis.server.uri()));
    RedisDeliveryInbox other = redis.closeAfterTest(new RedisDeliveryInbox(dying, "gateway-2"));
    other.open(new RecordingReceiver()).toCompletableFuture().join();
    other.subscribe(List.of(ROOM)).toCompletableFuture().join();

    dying.close();

    assertThat(delivery.publishChange(new RoomChange.Deleted(ROOM)))
        .succeedsWithin(Duration.ofMillis(2_900));
    await()
        .atMost(Duration.ofSeconds(8))
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              delivery
                  .publishMessages(messages(ROOM, 1, 2), COMMITTED)
                  .toCompletableFuture()
                  .join();
              assertThat(redis.registeredGateways(ROOM)).isEmpty();
            });
  }
}
