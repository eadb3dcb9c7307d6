package io.kodama.core.delivery.redis;

import static io.kodama.core.delivery.Hints.COMMITTED;
import static io.kodama.core.delivery.Hints.OTHER_ROOM;
import static io.kodama.core.delivery.Hints.ROOM;
import static io.kodama.core.delivery.Hints.USER;
import static io.kodama.core.delivery.Hints.message;
import static io.kodama.core.delivery.Hints.messages;
import static io.kodama.core.delivery.Hints.rooms;
import static io.kodama.core.delivery.Soon.soon;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.DeliveryContractTest;
import io.kodama.core.delivery.DeliveryInbox;
import io.kodama.core.delivery.Directive;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
    delivery = redis.delivery(redis.own);
    inbox = redis.inbox(redis.own, GATEWAY);
  }

  @AfterEach
  void reset() throws Exception {
    receiver.goOn();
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
  protected void letPass(CompletableFuture<Void> told) {
    join(told);
    // Redis must not buffer for the inbox, or the inbox would not overflow.
    soon()
        .until(
            () ->
                redis
                    .own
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
    soon().until(() -> redis.listeners(GATEWAY) == 0);
  }

  @Test
  void shouldTellEachGatewayOfItsRoomsOnly() {
    open(ROOM);
    RedisDeliveryInbox other = otherInbox(ROOM, OTHER_ROOM);

    List<Message> both = new ArrayList<>(messages(ROOM, 1, 4));
    both.addAll(messages(OTHER_ROOM, 1, 3));
    join(delivery.committed(both, COMMITTED));
    join(delivery.signal(new RoomSignal.Typing(OTHER_ROOM, USER, true)));
    join(delivery.direct(other.gatewayId(), new Directive.Replaced(5)));
    join(delivery.changed(new RoomChange.Deleted(ROOM)));

    assertThat(receiver.heard)
        .containsExactly(
            new RecordingReceiver.Heard(messages(ROOM, 1, 4), COMMITTED),
            new RoomChange.Deleted(ROOM));
    assertThat(otherReceiver.heard)
        .containsExactly(
            new RecordingReceiver.Heard(both, COMMITTED),
            new RoomSignal.Typing(OTHER_ROOM, USER, true),
            new Directive.Replaced(5),
            new RoomChange.Deleted(ROOM));
  }

  @Test
  void shouldTellAGatewayThatJoinsWhatIsCommittedFromThenOn() {
    open(ROOM);
    join(delivery.committed(messages(ROOM, 1, 2), COMMITTED));
    join(delivery.committed(messages(ROOM, 2, 3), COMMITTED));
    otherInbox(ROOM);

    join(delivery.committed(messages(ROOM, 3, 4), COMMITTED));
    join(delivery.committed(messages(ROOM, 4, 5), COMMITTED));

    soon().until(() -> otherReceiver.messages().size() == 2 && receiver.messages().size() == 4);
    assertThat(otherReceiver.messages()).isEqualTo(messages(ROOM, 3, 5));
    assertThat(receiver.messages()).isEqualTo(messages(ROOM, 1, 5));
    assertThat(otherReceiver.losses).hasValue(0);
  }

  @Test
  void shouldTellManyGatewaysOfTheirRoomsOnly() {
    open(ROOM);
    List<RecordingReceiver> others = new ArrayList<>();
    for (int i = 1; i <= 5; i++) {
      RecordingReceiver other = new RecordingReceiver();
      others.add(other);
      RedisDeliveryInbox joined = redis.inbox(redis.clients(), "gateway-" + i);
      redis.open(joined, other);
      join(joined.subscribe(List.of(new RoomId(100 + i))));
      join(delivery.committed(messages(ROOM, 2L * i - 1, 2L * i), COMMITTED));
      join(delivery.committed(messages(new RoomId(100 + i), 1, 2), COMMITTED));
      join(delivery.committed(messages(ROOM, 2L * i, 2L * i + 1), COMMITTED));
    }

    soon().until(() -> receiver.messages().size() == 10);
    assertThat(receiver.messages()).isEqualTo(messages(ROOM, 1, 11));
    for (int i = 1; i <= 5; i++) {
      RecordingReceiver other = others.get(i - 1);
      soon().until(() -> !other.messages().isEmpty());
      assertThat(other.messages()).isEqualTo(messages(new RoomId(100 + i), 1, 2));
    }
  }

  @Test
  void shouldHearTwoPublishersEachInItsOrder() {
    open(ROOM, OTHER_ROOM);
    RedisDelivery second = redis.delivery(redis.clients());
    for (int seq = 1; seq <= 200; seq++) {
      delivery.committed(List.of(message(ROOM, seq)), COMMITTED);
      second.committed(List.of(message(OTHER_ROOM, seq)), COMMITTED);
    }

    soon().until(() -> receiver.messages().size() == 400);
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
        delivery.changed(new RoomChange.Deleted(ROOM)).toCompletableFuture();

    soon().until(() -> receiver.heard.size() == 1 && otherReceiver.heard.size() == 1);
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
    soon().until(() -> redis.registered(rooms(99_995, 100_001), GATEWAY).size() == 1);
  }

  @Test
  void shouldEndInTheRightStateHoweverOftenItChanges() throws Exception {
    open();
    List<RoomId> all = rooms(1, 201);
    List<Thread> threads =
        IntStream.range(0, 4).mapToObj(i -> Thread.ofVirtual().start(() -> flip(all, i))).toList();
    for (Thread thread : threads) {
      thread.join();
    }
    Set<RoomId> held = new HashSet<>(all.stream().filter(r -> r.value() % 3 == 0).toList());

    soon().until(() -> redis.registered(all, GATEWAY).equals(held));
  }

  /**
   * Randomly subscribes to and unsubscribes from this thread's rooms. Every third room ends up
   * subscribed.
   */
  private void flip(List<RoomId> all, int thread) {
    RandomGenerator random = RandomGeneratorFactory.getDefault().create(thread);
    List<RoomId> mine = all.stream().filter(room -> room.value() % 4 == thread).toList();
    for (int i = 0; i < 500; i++) {
      RoomId room = mine.get(random.nextInt(mine.size()));
      if (i % 20 == 0) {
        redis.own.send(commands -> commands.scriptFlush()); // Forces the next call to retry.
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
  void shouldForgetARoomThatIsNotHeldWhenAHintOfItComes() {
    open(ROOM);
    redis.enter(OTHER_ROOM, Address.of(GATEWAY).value());

    join(delivery.committed(messages(OTHER_ROOM, 1, 2), COMMITTED));

    soon().until(() -> redis.holders(OTHER_ROOM).isEmpty());
    assertThat(redis.holders(ROOM)).hasSize(1);
  }

  @Test
  void shouldTakeGatewaysWithoutALeaseOutOfARoom() {
    open(ROOM);
    redis.enter(ROOM, 1, 2, 3);

    join(delivery.committed(messages(ROOM, 1, 2), COMMITTED));

    assertThat(redis.holders(ROOM)).containsExactly(Address.of(GATEWAY));
    soon().until(() -> receiver.messages().size() == 1);
  }

  @Test
  void shouldLeaveNoLeaseBehindWhenClosed() {
    open(ROOM);
    time().awaitReplies();
    assertThat(leases()).isEqualTo(1);

    inbox.close();

    soon().until(() -> leases() == 0);
    join(delivery.changed(new RoomChange.Deleted(ROOM)));
  }

  @Test
  void shouldKeepNothingThatNeverEnds() {
    open(ROOM);

    long seconds = redis.own.send(commands -> commands.ttl(Keys.ROOM + ROOM)).join();

    assertThat(seconds).isBetween(1700L, 1800L);
  }

  @Test
  void shouldProlongEachRoomNowAndThen() {
    open(ROOM);
    redis.own.send(commands -> commands.del(Keys.ROOM + ROOM)).join();

    time().runUntil(() -> !redis.holders(ROOM).isEmpty());
  }

  @Test
  void shouldTellOfALossWhenAnEnvelopeIsMissing() {
    open();
    publish(Envelope.begin(77, 1).toBytes());
    publish(Envelope.begin(77, 2).toBytes());
    publish(Envelope.begin(78, 1).toBytes());
    assertNoLoss();

    publish(Envelope.begin(77, 4).toBytes());

    soon().until(() -> receiver.losses.get() == 1);
  }

  @Test
  void shouldTellOfALossWhenAPublisherDoesNotBeginAtOne() {
    open();

    publish(Envelope.begin(77, 3).toBytes());

    soon().until(() -> receiver.losses.get() == 1);
  }

  @Test
  void shouldTellOfALossWhenItCannotReadWhatANewerServerSays() {
    open();

    publish(new byte[] {2, 0, 0});

    soon().until(() -> receiver.losses.get() == 1);
    time().advance(Duration.ofSeconds(1));
    publish(Envelope.begin(77, 1).octet(99).varint(0).toBytes());
    soon().until(() -> receiver.losses.get() == 2);
  }

  @Test
  void shouldFailWhenAGatewayWhoseLeaseStandsDoesNotListen() {
    open(ROOM);
    lease(4711);
    redis.enter(ROOM, 4711);

    CompletableFuture<Void> told =
        delivery.committed(messages(ROOM, 1, 2), COMMITTED).toCompletableFuture();

    soon().until(told::isCompletedExceptionally);
    soon().until(() -> receiver.messages().size() == 1);
  }

  @Test
  void shouldNotWaitForAGatewayLongerThanItsLeaseLasts() {
    open();
    lease(4711);
    CompletableFuture<Void> changed =
        delivery.changed(new RoomChange.Deleted(ROOM)).toCompletableFuture();
    soon().until(() -> receiver.heard.size() == 1);
    time().advance(Duration.ofMillis(400));
    time().awaitReplies();
    assertThat(changed).isNotDone();

    redis.own.send(commands -> commands.zrem(Keys.GATEWAYS, bytes("4711"))).join();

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
  private static void lease(long address) {
    redis
        .own
        .send(commands -> commands.zadd(Keys.GATEWAYS, 4e12, bytes(Long.toString(address))))
        .join();
  }

  private static long leases() {
    return redis.own.send(commands -> commands.zcard(Keys.GATEWAYS)).join();
  }

  private static void publish(byte[] envelope) {
    String channel = Keys.gateway(Address.of(GATEWAY));
    redis.own.send(commands -> commands.publish(channel, envelope)).join();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(US_ASCII);
  }
}
