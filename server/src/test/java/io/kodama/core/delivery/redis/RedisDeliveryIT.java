package io.kodama.core.delivery.redis;

import static io.kodama.core.delivery.Polling.eventually;
import static io.kodama.core.delivery.TestHints.COMMITTED;
import static io.kodama.core.delivery.TestHints.OTHER_ROOM;
import static io.kodama.core.delivery.TestHints.ROOM;
import static io.kodama.core.delivery.TestHints.USER;
import static io.kodama.core.delivery.TestHints.message;
import static io.kodama.core.delivery.TestHints.messages;
import static io.kodama.core.delivery.TestHints.rooms;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.delivery.ConnectionDirective;
import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.DeliveryContractTest;
import io.kodama.core.delivery.DeliveryInbox;
import io.kodama.core.delivery.RecordingReceiver;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.redis.ManualTime;
import io.kodama.platform.redis.RedisClients;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Requires(Program.REDIS)
class RedisDeliveryIT extends DeliveryContractTest {

  private static final String OTHER_GATEWAY = "gateway-2-09ac";

  @TempDir private static Path folder;
  private static TestRedis redis;

  private RedisDelivery delivery;
  private RedisDeliveryInbox inbox;
  private final RecordingReceiver otherReceiver = new RecordingReceiver();

  @BeforeAll
  static void start() {
    redis = new TestRedis(folder);
  }

  @AfterAll
  static void stop() {
    redis.close();
  }

  @BeforeEach
  void connect() {
    delivery = redis.delivery(redis.adminClients);
    inbox = redis.inbox(redis.adminClients, GATEWAY);
  }

  @AfterEach
  void reset() throws Exception {
    receiver.resume();
    redis.reset();
  }

  @Override
  protected Delivery delivery() {
    return delivery;
  }

  @Override
  protected DeliveryInbox inbox() {
    return inbox;
  }

  @Override
  protected void awaitPublished(CompletableFuture<Void> published) {
    join(published);
    // Redis must not buffer for the inbox, or the inbox would not overflow.
    eventually()
        .until(
            () ->
                redis
                    .adminClients
                    .send(commands -> commands.clientList())
                    .join()
                    .lines()
                    .filter(client -> !client.contains(" sub=0 "))
                    .allMatch(client -> client.contains(" omem=0 ")));
  }

  @Override
  protected ManualTime time() {
    return redis.time;
  }

  @Override
  protected void awaitInboxStopped() {
    eventually().until(() -> redis.subscriberCount(GATEWAY) == 0);
  }

  @Test
  void shouldDeliverOnlySubscribedRoomsToEachGateway() {
    open(ROOM);
    RedisDeliveryInbox other = otherInbox(ROOM, OTHER_ROOM);

    List<Message> both = new ArrayList<>(messages(ROOM, 1, 4));
    both.addAll(messages(OTHER_ROOM, 1, 3));
    join(delivery.publishMessages(both, COMMITTED));
    join(delivery.publishSignal(new RoomSignal.Typing(OTHER_ROOM, USER, true)));
    join(delivery.sendDirective(other.gatewayId(), new ConnectionDirective.Replaced(5)));
    join(delivery.publishChange(new RoomChange.Deleted(ROOM)));

    assertThat(receiver.received)
        .containsExactly(
            new RecordingReceiver.MessageBatch(messages(ROOM, 1, 4), COMMITTED),
            new RoomChange.Deleted(ROOM));
    assertThat(otherReceiver.received)
        .containsExactly(
            new RecordingReceiver.MessageBatch(both, COMMITTED),
            new RoomSignal.Typing(OTHER_ROOM, USER, true),
            new ConnectionDirective.Replaced(5),
            new RoomChange.Deleted(ROOM));
  }

  @Test
  void shouldDeliverOnlyLaterCommitsToNewGateway() {
    open(ROOM);
    join(delivery.publishMessages(messages(ROOM, 1, 2), COMMITTED));
    join(delivery.publishMessages(messages(ROOM, 2, 3), COMMITTED));
    otherInbox(ROOM);

    join(delivery.publishMessages(messages(ROOM, 3, 4), COMMITTED));
    join(delivery.publishMessages(messages(ROOM, 4, 5), COMMITTED));

    eventually()
        .until(() -> otherReceiver.messages().size() == 2 && receiver.messages().size() == 4);
    assertThat(otherReceiver.messages()).isEqualTo(messages(ROOM, 3, 5));
    assertThat(receiver.messages()).isEqualTo(messages(ROOM, 1, 5));
    assertThat(otherReceiver.losses).hasValue(0);
  }

  @Test
  void shouldDeliverOnlySubscribedRoomsToManyGateways() {
    open(ROOM);
    List<RecordingReceiver> others = new ArrayList<>();
    for (int i = 1; i <= 5; i++) {
      RecordingReceiver other = new RecordingReceiver();
      others.add(other);
      RedisDeliveryInbox joined = redis.inbox(redis.clients(), "gateway-" + i);
      redis.open(joined, other);
      join(joined.subscribe(List.of(new RoomId(100 + i))));
      join(delivery.publishMessages(messages(ROOM, 2L * i - 1, 2L * i), COMMITTED));
      join(delivery.publishMessages(messages(new RoomId(100 + i), 1, 2), COMMITTED));
      join(delivery.publishMessages(messages(ROOM, 2L * i, 2L * i + 1), COMMITTED));
    }

    eventually().until(() -> receiver.messages().size() == 10);
    assertThat(receiver.messages()).isEqualTo(messages(ROOM, 1, 11));
    for (int i = 1; i <= 5; i++) {
      RecordingReceiver other = others.get(i - 1);
      eventually().until(() -> !other.messages().isEmpty());
      assertThat(other.messages()).isEqualTo(messages(new RoomId(100 + i), 1, 2));
    }
  }

  @Test
  void shouldPreserveOrderPerPublisher() {
    open(ROOM, OTHER_ROOM);
    RedisDelivery second = redis.delivery(redis.clients());
    for (int seq = 1; seq <= 200; seq++) {
      delivery.publishMessages(List.of(message(ROOM, seq)), COMMITTED);
      second.publishMessages(List.of(message(OTHER_ROOM, seq)), COMMITTED);
    }

    eventually().until(() -> receiver.messages().size() == 400);
    for (RoomId room : List.of(ROOM, OTHER_ROOM)) {
      assertThat(receiver.messages().stream().filter(m -> m.roomId().equals(room)))
          .containsExactlyElementsOf(messages(room, 1, 201));
    }
    assertThat(receiver.losses).hasValue(0);
  }

  @Test
  void shouldWaitUntilEveryGatewayHasAppliedAChange() {
    open();
    otherInbox();
    CompletableFuture<Void> applied = new CompletableFuture<>();
    otherReceiver.applied = applied;

    CompletableFuture<Void> changed =
        delivery.publishChange(new RoomChange.Deleted(ROOM)).toCompletableFuture();

    eventually().until(() -> receiver.received.size() == 1 && otherReceiver.received.size() == 1);
    otherReceiver.applied = CompletableFuture.completedFuture(null);
    applyMarkerChange();
    assertThat(changed).isNotDone();
    applied.complete(null);

    join(changed);
  }

  @Test
  void shouldRegisterAHundredThousandRooms() {
    open();
    List<RoomId> many = rooms(1, 100_001);

    join(inbox.subscribe(many));

    assertThat(redis.registered(rooms(99_995, 100_005), GATEWAY)).hasSize(6);
    assertThat(inbox.isReady()).isTrue();
    inbox.unsubscribe(many.subList(0, 99_999));
    eventually().until(() -> redis.registered(rooms(99_995, 100_001), GATEWAY).size() == 1);
  }

  @Test
  void shouldConvergeAfterConcurrentSubscriptionChanges() throws Exception {
    open();
    List<RoomId> all = rooms(1, 201);
    List<Thread> threads =
        IntStream.range(0, 4)
            .mapToObj(i -> Thread.ofVirtual().start(() -> toggleSubscriptions(all, i)))
            .toList();
    for (Thread thread : threads) {
      thread.join();
    }
    Set<RoomId> held = new HashSet<>(all.stream().filter(r -> r.value() % 3 == 0).toList());

    eventually().until(() -> redis.registered(all, GATEWAY).equals(held));
  }

  /**
   * Randomly subscribes to and unsubscribes from this thread's rooms. Every third room ends up
   * subscribed.
   */
  private void toggleSubscriptions(List<RoomId> all, int thread) {
    RandomGenerator random = RandomGeneratorFactory.getDefault().create(thread);
    List<RoomId> mine = all.stream().filter(room -> room.value() % 4 == thread).toList();
    for (int i = 0; i < 500; i++) {
      RoomId room = mine.get(random.nextInt(mine.size()));
      if (i % 20 == 0) {
        redis.adminClients.send(
            commands -> commands.scriptFlush()); // Forces the next call to retry.
      }
      if (random.nextBoolean()) {
        inbox.subscribe(List.of(room));
      } else {
        inbox.unsubscribe(List.of(room));
      }
    }
    inbox.subscribe(mine.stream().filter(room -> room.value() % 3 == 0).toList());
    inbox.unsubscribe(mine.stream().filter(room -> room.value() % 3 != 0).toList());
  }

  @Test
  void shouldUnregisterUnsubscribedRoomWhenHintArrives() {
    open(ROOM);
    redis.register(OTHER_ROOM, GatewayAddress.of(GATEWAY).value());

    join(delivery.publishMessages(messages(OTHER_ROOM, 1, 2), COMMITTED));

    eventually().until(() -> redis.registeredGateways(OTHER_ROOM).isEmpty());
    assertThat(redis.registeredGateways(ROOM)).hasSize(1);
  }

  @Test
  void shouldRemoveGatewaysWithoutLeaseFromRoom() {
    open(ROOM);
    redis.register(ROOM, 1, 2, 3);

    join(delivery.publishMessages(messages(ROOM, 1, 2), COMMITTED));

    assertThat(redis.registeredGateways(ROOM)).containsExactly(GatewayAddress.of(GATEWAY));
    eventually().until(() -> receiver.messages().size() == 1);
  }

  @Test
  void shouldRemoveLeaseOnClose() {
    open(ROOM);
    time().awaitReplies();
    assertThat(leaseCount()).isEqualTo(1);

    inbox.close();

    eventually().until(() -> leaseCount() == 0);
    join(delivery.publishChange(new RoomChange.Deleted(ROOM)));
  }

  @Test
  void shouldSetTtlOnRoomKeys() {
    open(ROOM);

    long seconds =
        redis.adminClients.send(commands -> commands.ttl(TestRedis.ROOM_PREFIX + ROOM)).join();

    assertThat(seconds).isBetween(21_000L, 21_600L);
  }

  @Test
  void shouldRenewRoomRegistrationsPeriodically() {
    open(ROOM);
    redis.adminClients.send(commands -> commands.del(TestRedis.ROOM_PREFIX + ROOM)).join();

    time().runUntil(() -> !redis.registeredGateways(ROOM).isEmpty());
  }

  @Test
  void shouldReportLossWhenEnvelopeIsMissing() {
    open();
    publish(HintEnvelope.writeHeader(77, 1).toBytes());
    publish(HintEnvelope.writeHeader(77, 2).toBytes());
    publish(HintEnvelope.writeHeader(78, 1).toBytes());
    assertNoLoss();

    publish(HintEnvelope.writeHeader(77, 4).toBytes());

    eventually().until(() -> receiver.losses.get() == 1);
  }

  @Test
  void shouldReportLossWhenFirstEnvelopeNumberIsNotOne() {
    open();

    publish(HintEnvelope.writeHeader(77, 3).toBytes());

    eventually().until(() -> receiver.losses.get() == 1);
  }

  @Test
  void shouldReportLossForUnreadableNewerFormat() {
    open();

    publish(new byte[] {2, 0, 0});

    eventually().until(() -> receiver.losses.get() == 1);
    time().advance(Duration.ofSeconds(1));
    publish(HintEnvelope.writeHeader(77, 1).octet(99).varint(0).toBytes());
    eventually().until(() -> receiver.losses.get() == 2);
  }

  @Test
  void shouldFailWhenLeasedGatewayIsNotSubscribed() {
    open(ROOM);
    addLease(4711);
    redis.register(ROOM, 4711);

    CompletableFuture<Void> published =
        delivery.publishMessages(messages(ROOM, 1, 2), COMMITTED).toCompletableFuture();

    eventually().until(published::isCompletedExceptionally);
    eventually().until(() -> receiver.messages().size() == 1);
  }

  @Test
  void shouldStopWaitingForGatewayWhenLeaseEnds() {
    open();
    addLease(4711);
    CompletableFuture<Void> changed =
        delivery.publishChange(new RoomChange.Deleted(ROOM)).toCompletableFuture();
    eventually().until(() -> receiver.received.size() == 1);
    time().advance(Duration.ofMillis(400));
    time().awaitReplies();
    assertThat(changed).isNotDone();

    redis
        .adminClients
        .send(commands -> commands.zrem(RedisDeliveryKeys.GATEWAYS, bytes("4711")))
        .join();

    time().runUntil(changed::isDone);
    join(changed);
  }

  private RedisDeliveryInbox otherInbox(RoomId... rooms) {
    RedisClients clients = redis.clients();
    RedisDeliveryInbox other = redis.inbox(clients, OTHER_GATEWAY);
    redis.open(other, otherReceiver);
    join(other.subscribe(List.of(rooms)));
    return other;
  }

  /** Adds a lease that outlasts the test. */
  private static void addLease(long address) {
    redis
        .adminClients
        .send(
            commands ->
                commands.zadd(RedisDeliveryKeys.GATEWAYS, 4e12, bytes(Long.toString(address))))
        .join();
  }

  private static long leaseCount() {
    return redis.adminClients.send(commands -> commands.zcard(RedisDeliveryKeys.GATEWAYS)).join();
  }

  private static void publish(byte[] envelope) {
    String channel = RedisDeliveryKeys.gatewayChannel(GatewayAddress.of(GATEWAY));
    redis.adminClients.send(commands -> commands.publish(channel, envelope)).join();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(US_ASCII);
  }
}
