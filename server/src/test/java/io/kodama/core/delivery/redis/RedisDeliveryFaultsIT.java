package io.kodama.core.delivery.redis;

import static io.kodama.core.delivery.Polling.eventually;
import static io.kodama.core.delivery.TestHints.COMMITTED;
import static io.kodama.core.delivery.TestHints.ROOM;
import static io.kodama.core.delivery.TestHints.USER;
import static io.kodama.core.delivery.TestHints.messages;
import static io.kodama.core.delivery.TestHints.rooms;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.delivery.RecordingReceiver;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.model.RoomId;
import io.kodama.platform.redis.ManualTime;
import io.kodama.platform.redis.RedisChannelSubscription;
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
  void shouldReregisterAndReportLossAfterRedisRestart() {
    AtomicReference<Set<RoomId>> registeredBefore = captureRoomsAtFirstLoss();
    List<CompletionStage<Void>> subscribed = new ArrayList<>();

    redis.time.whileKilled(
        redis.server,
        () -> {
          eventually().until(() -> !inbox.isReady() && !otherInbox.isReady());
          subscribed.add(inbox.subscribe(List.of(OWN_ROOM)));
          inbox.unsubscribe(List.of(ROOMS.getFirst()));
          assertThat(failed(delivery.publishMessages(messages(ROOMS.getLast(), 1, 2), COMMITTED)))
              .isTrue();
          assertThat(failed(delivery.publishSignal(new RoomSignal.Typing(ROOM, USER, true))))
              .isTrue();
          assertThat(failed(delivery.publishChange(new RoomChange.Deleted(ROOM)))).isTrue();
        });

    redis.time.runUntil(
        INBOX_PERIOD, () -> receiver.losses.get() > 0 && otherReceiver.losses.get() > 0);
    join(subscribed.getFirst());
    Set<RoomId> expected = new HashSet<>(ROOMS.subList(1, ROOMS.size()));
    expected.add(OWN_ROOM);
    assertThat(registeredBefore).hasValue(expected);
    assertDeliveryRecovered();
  }

  @Test
  void shouldReregisterAndReportLossAfterRedisFlush() {
    AtomicReference<Set<RoomId>> registeredBefore = captureRoomsAtFirstLoss();

    redis.flush();

    redis.time.runUntil(
        INBOX_PERIOD, () -> receiver.losses.get() == 1 && otherReceiver.losses.get() == 1);
    assertThat(registeredBefore).hasValue(Set.copyOf(ROOMS));
    assertDeliveryRecovered();
  }

  @Test
  void shouldReregisterWhenLeaseExpires() {
    redis
        .adminClients
        .send(
            commands ->
                commands.zadd(
                    RedisDeliveryKeys.GATEWAYS,
                    1,
                    GatewayAddress.of(inbox.gatewayId()).toString().getBytes(US_ASCII)))
        .join();
    join(otherDelivery.publishMessages(messages(ROOMS.getFirst(), 1, 2), COMMITTED));

    redis.time.runUntil(INBOX_PERIOD, () -> receiver.losses.get() == 1);
    assertThat(redis.registeredGateways(ROOMS.getFirst())).hasSize(2);
    assertThat(otherReceiver.losses).hasValue(0);
    assertDeliveryRecovered();
  }

  @Test
  void shouldCompleteCallsWhileRedisIsPausedAndCatchUp() {
    List<CompletionStage<Void>> subscribed = new ArrayList<>();

    redis.time.whilePaused(
        redis.server,
        () -> {
          List<CompletableFuture<Void>> requested =
              List.of(
                  delivery
                      .publishMessages(messages(ROOMS.getLast(), 1, 2), COMMITTED)
                      .toCompletableFuture(),
                  delivery
                      .publishSignal(new RoomSignal.Typing(ROOM, USER, true))
                      .toCompletableFuture(),
                  delivery.publishChange(new RoomChange.Deleted(ROOM)).toCompletableFuture());
          subscribed.add(inbox.subscribe(List.of(OWN_ROOM)));

          eventually().until(() -> requested.stream().allMatch(CompletableFuture::isDone));
          for (CompletableFuture<Void> stage : requested) {
            assertThatThrownBy(stage::join)
                .hasRootCauseInstanceOf(RedisCommandTimeoutException.class);
          }
          eventually().until(() -> !inbox.isReady());
        });

    redis.time.runUntil(() -> receiver.losses.get() > 0 && otherReceiver.losses.get() > 0);
    join(subscribed.getFirst());
    assertDeliveryRecovered();
  }

  @Test
  void shouldReportLossOnlyAfterResubscribing() {
    AtomicReference<Long> subscribersBefore = new AtomicReference<>();
    receiver.onLoss =
        () -> subscribersBefore.compareAndSet(null, redis.subscriberCount(inbox.gatewayId()));

    redis.adminClients.send(commands -> commands.clientKill(KillArgs.Builder.typePubsub())).join();

    redis.time.runUntil(() -> receiver.losses.get() > 0 && otherReceiver.losses.get() > 0);
    assertThat(subscribersBefore).hasValue(1L);
    assertDeliveryRecovered();
  }

  @Test
  void shouldRetrySubscriptionRejectedByRedis() throws Exception {
    AtomicBoolean allowed = new AtomicBoolean();
    AtomicBoolean reportedEarly = new AtomicBoolean();
    receiver.onLoss = () -> reportedEarly.compareAndSet(false, !allowed.get());
    redis.adminClients.send(commands -> commands.aclLogReset()).join();

    acl(AclSetuserArgs.Builder.resetChannels());
    eventually().until(() -> !inbox.isReady() && !otherInbox.isReady());
    // The ACL log records the rejected subscriptions.
    redis.time.runUntil(
        () -> !redis.adminClients.send(commands -> commands.aclLog()).join().isEmpty());
    redis.time.runOnce();
    redis.time.awaitReplies();
    allowed.set(true);

    acl(AclSetuserArgs.Builder.allChannels());

    redis.time.runUntil(() -> receiver.losses.get() > 0 && otherReceiver.losses.get() > 0);
    assertThat(reportedEarly).isFalse();
    assertDeliveryRecovered();
  }

  @Test
  void shouldResubscribeWhenConnectionDiesSilently() throws Exception {
    try (BlackholeProxy proxy = new BlackholeProxy(redis.server.port());
        RedisClients pubSubThrough = redis.time.connect(proxy.proxiedUri(redis.server.uri()))) {
      AtomicInteger confirmations = new AtomicInteger();
      List<byte[]> received = new CopyOnWriteArrayList<>();
      try (RedisChannelSubscription subscription =
          new RedisChannelSubscription(
              pubSubThrough,
              new RedisChannelSubscription.Listener() {
                @Override
                public void onMessage(String channel, byte[] message) {
                  received.add(message);
                }

                @Override
                public void onConfirmed() {
                  confirmations.incrementAndGet();
                }

                @Override
                public void onBroken() {}
              },
              "some-channel")) {
        eventually().until(subscription::isConfirmed);
        proxy.dropAll();
        subscription.markBroken();

        subscription.repair();
        assertThat(subscription.isConfirmed()).isFalse();
        redis.time.advance(Duration.ofMillis(3_001));
        subscription.repair();

        eventually().until(() -> confirmations.get() > 1);
        assertThat(subscription.isConfirmed()).isTrue();
        assertThat(confirmations).hasValue(2);
        redis
            .adminClients
            .send(commands -> commands.publish("some-channel", new byte[] {1}))
            .join();
        eventually().until(() -> received.size() == 1);
      }
    }
  }

  @Test
  void shouldReportLossToGatewaysAfterFailedPublish() {
    long connection = otherClients.send(commands -> commands.clientId()).join();

    // A disabled user keeps its connections but cannot reconnect.
    acl(AclSetuserArgs.Builder.off());
    try {
      redis
          .adminClients
          .send(commands -> commands.clientKill(KillArgs.Builder.id(connection)))
          .join();
      eventually().until(() -> !otherClients.isReady());
      assertThat(failed(otherDelivery.publishMessages(messages(ROOMS.getLast(), 1, 2), COMMITTED)))
          .isTrue();
    } finally {
      acl(AclSetuserArgs.Builder.on());
    }

    redis.time.runUntil(PUBLISHER_PERIOD, () -> receiver.losses.get() == 1);
    assertDeliveryRecovered();
  }

  @Test
  void shouldWaitAtMostTwoSecondsForDeadGatewayAndRemoveIt() {
    otherClients.close();
    eventually().until(() -> redis.subscriberCount(otherInbox.gatewayId()) == 0);

    CompletionStage<Void> changed = delivery.publishChange(new RoomChange.Deleted(ROOM));
    eventually().until(() -> receiver.received.size() == 1);
    redis.time.advance(Duration.ofMillis(2_001));
    join(changed);

    // Only the running gateway renews its lease.
    for (int half = 0; half < 2; half++) {
      redis.time.awaitReplies();
      redis.time.runOnce();
      redis.time.awaitReplies();
      RedisDeadlines.elapse(
          redis.adminClients, RedisDeliveryKeys.GATEWAYS, TestRedis.LEASE.dividedBy(2));
    }
    join(delivery.publishMessages(messages(ROOMS.getFirst(), 1, 2), COMMITTED));
    assertThat(redis.registeredGateways(ROOMS.getFirst()))
        .containsExactly(GatewayAddress.of(inbox.gatewayId()));
    assertThat(redis.registeredGateways(ROOMS.getLast())).hasSize(2);
    assertThat(receiver.losses).hasValue(0);
  }

  /**
   * Asserts that both gateways receive hints from both publishers in any room, and that changes are
   * applied.
   */
  private void assertDeliveryRecovered() {
    redis.awaitReady(inbox, otherInbox);
    redis.time.runUntil(() -> delivery.receivesReplies() && otherDelivery.receivesReplies());
    applyChange(delivery, new RoomChange.Deleted(ROOM));
    applyChange(otherDelivery, new RoomChange.Deleted(OWN_ROOM));
    receiver.received.clear();
    otherReceiver.received.clear();

    join(delivery.publishMessages(messages(ROOMS.getLast(), 10, 12), COMMITTED));
    join(otherDelivery.publishMessages(messages(ROOMS.get(1), 20, 22), COMMITTED));
    eventually()
        .until(() -> receiver.messages().size() == 4 && otherReceiver.messages().size() == 4);
  }

  /**
   * Waits until both gateways have received a change, and therefore everything published before it.
   */
  private void applyChange(RedisDelivery publisher, RoomChange change) {
    CompletableFuture<Void> changed = publisher.publishChange(change).toCompletableFuture();
    eventually()
        .until(() -> receiver.received.contains(change) && otherReceiver.received.contains(change));
    ManualTime.repeatUntil(() -> redis.time.advance(PUBLISHER_PERIOD), changed::isDone);
    join(changed);
  }

  /**
   * Captures the rooms registered in Redis for the first gateway when it reports its first loss.
   */
  private AtomicReference<Set<RoomId>> captureRoomsAtFirstLoss() {
    AtomicReference<Set<RoomId>> registered = new AtomicReference<>();
    List<RoomId> requested = new ArrayList<>(ROOMS);
    requested.add(OWN_ROOM);
    receiver.onLoss =
        () -> {
          if (registered.get() == null) {
            eventually().until(redis.adminClients::isReady);
            registered.set(redis.registered(requested, inbox.gatewayId()));
          }
        };
    return registered;
  }

  private static void acl(AclSetuserArgs rule) {
    redis.adminClients.send(commands -> commands.aclSetuser("admin", rule)).join();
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
