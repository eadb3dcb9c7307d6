package io.kodama.core.delivery.redis;

import static io.kodama.core.delivery.Hints.COMMITTED;
import static io.kodama.core.delivery.Hints.ROOM;
import static io.kodama.core.delivery.Hints.USER;
import static io.kodama.core.delivery.Hints.messages;
import static io.kodama.core.delivery.Hints.rooms;
import static io.kodama.core.delivery.Soon.soon;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.delivery.RecordingReceiver;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.model.RoomId;
import io.kodama.platform.redis.ManualTime;
import io.kodama.platform.redis.RedisClients;
import io.kodama.platform.redis.RedisDeadlines;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import io.lettuce.core.AclSetuserArgs;
import io.lettuce.core.KillArgs;
import io.lettuce.core.RedisCommandTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests two gateways and two publishers, each with its own connections, under Redis faults. */
@Tag("system")
@Requires(Program.REDIS)
class RedisDeliveryFaultsIT {

  private static final List<RoomId> ROOMS = rooms(1, 2_001);
  private static final RoomId OWN_ROOM = new RoomId(5_000);

  /** The task periods of an inbox and of a publisher, used to run one without the other. */
  private static final Duration INBOX_PERIOD = Duration.ofMillis(500);

  private static final Duration PUBLISHER_PERIOD = Duration.ofMillis(200);

  @TempDir private static Path folder;
  private static TestRedis redis;

  private final RecordingReceiver receiver = new RecordingReceiver();
  private final RecordingReceiver otherReceiver = new RecordingReceiver();
  private RedisClients clients;
  private RedisClients otherClients;
  private RedisDeliveryInbox inbox;
  private RedisDeliveryInbox otherInbox;
  private RedisDelivery delivery;
  private RedisDelivery otherDelivery;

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
    clients = redis.clients();
    otherClients = redis.clients();
    inbox = redis.inbox(clients, "gateway-1-a");
    otherInbox = redis.inbox(otherClients, "gateway-2-b");
    delivery = redis.delivery(clients);
    otherDelivery = redis.delivery(otherClients);
    redis.open(inbox, receiver);
    redis.open(otherInbox, otherReceiver);
    join(inbox.subscribe(ROOMS));
    join(otherInbox.subscribe(ROOMS));
    redis.time.awaitReplies();
  }

  @AfterEach
  void reset() throws Exception {
    redis.reset();
  }

  @Test
  void shouldRegisterEverythingAndTellOfALossAfterRedisRestarted() {
    AtomicReference<Set<RoomId>> registeredBefore = registeredWhenLossIsTold();
    List<CompletionStage<Void>> subscribed = new ArrayList<>();

    redis.time.whileKilled(
        redis.server,
        () -> {
          soon().until(() -> !inbox.isReady() && !otherInbox.isReady());
          subscribed.add(inbox.subscribe(List.of(OWN_ROOM)));
          inbox.unsubscribe(List.of(ROOMS.getFirst()));
          assertThat(failed(delivery.committed(messages(ROOMS.getLast(), 1, 2), COMMITTED)))
              .isTrue();
          assertThat(failed(delivery.signal(new RoomSignal.Typing(ROOM, USER, true)))).isTrue();
          assertThat(failed(delivery.changed(new RoomChange.Deleted(ROOM)))).isTrue();
        });

    redis.time.runUntil(
        INBOX_PERIOD, () -> receiver.losses.get() > 0 && otherReceiver.losses.get() > 0);
    join(subscribed.getFirst());
    Set<RoomId> wanted = new HashSet<>(ROOMS.subList(1, ROOMS.size()));
    wanted.add(OWN_ROOM);
    assertThat(registeredBefore).hasValue(wanted);
    shouldHearAgain();
  }

  @Test
  void shouldRegisterEverythingAndTellOfALossWithinSecondsWhenRedisWasEmptied() {
    AtomicReference<Set<RoomId>> registeredBefore = registeredWhenLossIsTold();

    redis.flush();

    redis.time.runUntil(
        INBOX_PERIOD, () -> receiver.losses.get() == 1 && otherReceiver.losses.get() == 1);
    assertThat(registeredBefore).hasValue(Set.copyOf(ROOMS));
    shouldHearAgain();
  }

  @Test
  void shouldRegisterEverythingAnewWhenItsLeaseEnded() {
    redis
        .own
        .send(
            commands ->
                commands.zadd(
                    Keys.GATEWAYS, 1, Address.of(inbox.gatewayId()).toString().getBytes(US_ASCII)))
        .join();
    join(otherDelivery.committed(messages(ROOMS.getFirst(), 1, 2), COMMITTED));

    redis.time.runUntil(INBOX_PERIOD, () -> receiver.losses.get() == 1);
    assertThat(redis.holders(ROOMS.getFirst())).hasSize(2);
    assertThat(otherReceiver.losses).hasValue(0);
    shouldHearAgain();
  }

  @Test
  void shouldCompleteWhatIsAskedWhileRedisStandsStillAndCatchUpAfterwards() {
    List<CompletionStage<Void>> subscribed = new ArrayList<>();

    redis.time.whilePaused(
        redis.server,
        () -> {
          List<CompletableFuture<Void>> asked =
              List.of(
                  delivery
                      .committed(messages(ROOMS.getLast(), 1, 2), COMMITTED)
                      .toCompletableFuture(),
                  delivery.signal(new RoomSignal.Typing(ROOM, USER, true)).toCompletableFuture(),
                  delivery.changed(new RoomChange.Deleted(ROOM)).toCompletableFuture());
          subscribed.add(inbox.subscribe(List.of(OWN_ROOM)));

          soon().until(() -> asked.stream().allMatch(CompletableFuture::isDone));
          for (CompletableFuture<Void> stage : asked) {
            assertThatThrownBy(stage::join)
                .hasRootCauseInstanceOf(RedisCommandTimeoutException.class);
          }
          soon().until(() -> !inbox.isReady());
        });

    redis.time.runUntil(() -> receiver.losses.get() > 0 && otherReceiver.losses.get() > 0);
    join(subscribed.getFirst());
    shouldHearAgain();
  }

  @Test
  void shouldTellOfALossOnlyOnceItListensAgain() {
    AtomicReference<Long> listenersBefore = new AtomicReference<>();
    receiver.onLoss = () -> listenersBefore.compareAndSet(null, redis.listeners(inbox.gatewayId()));

    redis.own.send(commands -> commands.clientKill(KillArgs.Builder.typePubsub())).join();

    redis.time.runUntil(() -> receiver.losses.get() > 0 && otherReceiver.losses.get() > 0);
    assertThat(listenersBefore).hasValue(1L);
    shouldHearAgain();
  }

  @Test
  void shouldSubscribeAgainWhenRedisRefusedItAtFirst() throws Exception {
    AtomicBoolean allowed = new AtomicBoolean();
    AtomicBoolean reportedEarly = new AtomicBoolean();
    receiver.onLoss = () -> reportedEarly.compareAndSet(false, !allowed.get());
    redis.own.send(commands -> commands.aclLogReset()).join();

    acl(AclSetuserArgs.Builder.resetChannels());
    soon().until(() -> !inbox.isReady() && !otherInbox.isReady());
    // The ACL log records the rejected subscriptions.
    redis.time.runUntil(() -> !redis.own.send(commands -> commands.aclLog()).join().isEmpty());
    redis.time.runOnce();
    redis.time.awaitReplies();
    allowed.set(true);

    acl(AclSetuserArgs.Builder.allChannels());

    redis.time.runUntil(() -> receiver.losses.get() > 0 && otherReceiver.losses.get() > 0);
    assertThat(reportedEarly).isFalse();
    shouldHearAgain();
  }

  @Test
  void shouldListenOnANewConnectionWhenTheOldOneDiesWithoutAWord() throws Exception {
    try (DeafProxy proxy = new DeafProxy(redis.server.port());
        RedisClients pubSubThrough = redis.time.connect(proxy.instead(redis.server.uri()))) {
      AtomicInteger confirmations = new AtomicInteger();
      List<byte[]> heard = new CopyOnWriteArrayList<>();
      try (Subscription subscription =
          new Subscription(
              pubSubThrough,
              new Subscription.Listener() {
                @Override
                public void onMessage(String channel, byte[] message) {
                  heard.add(message);
                }

                @Override
                public void onConfirmed() {
                  confirmations.incrementAndGet();
                }

                @Override
                public void onBroken() {}
              },
              "some-channel")) {
        soon().until(subscription::isConfirmed);
        proxy.loseAll();
        subscription.broken();

        subscription.repair();
        assertThat(subscription.isConfirmed()).isFalse();
        redis.time.advance(Duration.ofMillis(3_001));
        subscription.repair();

        soon().until(() -> confirmations.get() > 1);
        assertThat(subscription.isConfirmed()).isTrue();
        assertThat(confirmations).hasValue(2);
        redis.own.send(commands -> commands.publish("some-channel", new byte[] {1})).join();
        soon().until(() -> heard.size() == 1);
      }
    }
  }

  @Test
  void shouldTellTheGatewaysWhatAPublisherCouldNotTell() {
    long connection = otherClients.send(commands -> commands.clientId()).join();

    // A disabled user keeps its connections but cannot reconnect.
    acl(AclSetuserArgs.Builder.off());
    try {
      redis.own.send(commands -> commands.clientKill(KillArgs.Builder.id(connection))).join();
      soon().until(() -> !otherClients.isReady());
      assertThat(failed(otherDelivery.committed(messages(ROOMS.getLast(), 1, 2), COMMITTED)))
          .isTrue();
    } finally {
      acl(AclSetuserArgs.Builder.on());
    }

    redis.time.runUntil(PUBLISHER_PERIOD, () -> receiver.losses.get() == 1);
    shouldHearAgain();
  }

  @Test
  void shouldWaitForAGatewayThatDiedTwoSecondsAtMostAndThenForgetIt() {
    otherClients.close();
    soon().until(() -> redis.listeners(otherInbox.gatewayId()) == 0);

    CompletionStage<Void> changed = delivery.changed(new RoomChange.Deleted(ROOM));
    soon().until(() -> receiver.heard.size() == 1);
    redis.time.advance(Duration.ofMillis(2_001));
    join(changed);

    // Only the running gateway renews its lease.
    for (int half = 0; half < 2; half++) {
      redis.time.awaitReplies();
      redis.time.runOnce();
      redis.time.awaitReplies();
      RedisDeadlines.elapse(redis.own, Keys.GATEWAYS, TestRedis.LEASE.dividedBy(2));
    }
    join(delivery.committed(messages(ROOMS.getFirst(), 1, 2), COMMITTED));
    assertThat(redis.holders(ROOMS.getFirst())).containsExactly(Address.of(inbox.gatewayId()));
    assertThat(redis.holders(ROOMS.getLast())).hasSize(2);
    assertThat(receiver.losses).hasValue(0);
  }

  /**
   * Asserts that both gateways receive hints from both publishers in any room, and that changes are
   * applied.
   */
  private void shouldHearAgain() {
    redis.awaitReady(inbox, otherInbox);
    redis.time.runUntil(() -> delivery.receivesReplies() && otherDelivery.receivesReplies());
    applyChange(delivery, new RoomChange.Deleted(ROOM));
    applyChange(otherDelivery, new RoomChange.Deleted(OWN_ROOM));
    receiver.heard.clear();
    otherReceiver.heard.clear();

    join(delivery.committed(messages(ROOMS.getLast(), 10, 12), COMMITTED));
    join(otherDelivery.committed(messages(ROOMS.get(1), 20, 22), COMMITTED));
    soon().until(() -> receiver.messages().size() == 4 && otherReceiver.messages().size() == 4);
  }

  /**
   * Waits until both gateways have received a change, and therefore everything published before it.
   */
  private void applyChange(RedisDelivery publisher, RoomChange change) {
    CompletableFuture<Void> changed = publisher.changed(change).toCompletableFuture();
    soon().until(() -> receiver.heard.contains(change) && otherReceiver.heard.contains(change));
    ManualTime.repeatUntil(() -> redis.time.advance(PUBLISHER_PERIOD), changed::isDone);
    join(changed);
  }

  /**
   * Captures the rooms registered in Redis for the first gateway when it reports its first loss.
   */
  private AtomicReference<Set<RoomId>> registeredWhenLossIsTold() {
    AtomicReference<Set<RoomId>> registered = new AtomicReference<>();
    List<RoomId> asked = new ArrayList<>(ROOMS);
    asked.add(OWN_ROOM);
    receiver.onLoss =
        () -> {
          if (registered.get() == null) {
            soon().until(redis.own::isReady);
            registered.set(redis.registered(asked, inbox.gatewayId()));
          }
        };
    return registered;
  }

  private static void acl(AclSetuserArgs rule) {
    redis.own.send(commands -> commands.aclSetuser("admin", rule)).join();
  }

  private static boolean failed(CompletionStage<Void> stage) {
    return stage
        .handle((done, failure) -> failure != null)
        .toCompletableFuture()
        .orTimeout(60, SECONDS)
        .join();
  }

  private static void join(CompletionStage<Void> stage) {
    stage.toCompletableFuture().orTimeout(60, SECONDS).join();
  }
}
