package io.kodama.core.delivery.redis;

import static io.kodama.core.delivery.Polling.eventually;
import static io.kodama.core.delivery.TestHints.COMMITTED;
import static io.kodama.core.delivery.TestHints.OTHER_ROOM;
import static io.kodama.core.delivery.TestHints.ROOM;
import static io.kodama.core.delivery.TestHints.USER;
import static io.kodama.core.delivery.TestHints.message;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.delivery.ChangedMessage;
import io.kodama.core.delivery.RecordingReceiver;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.core.store.MessageChangeStore.OwnReaction;
import io.kodama.model.Message;
import io.kodama.model.Reaction;
import io.kodama.model.Revision;
import io.kodama.model.ThreadSummary;
import io.kodama.platform.redis.RedisCalls;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts the Redis commands and store reads of hints, with too many gateways to broadcast every
 * message.
 */
@Tag("system")
@Requires(Program.REDIS)
class RedisDeliveryCostIT {
  private static final int GATEWAYS = 8;
  private static final Duration TICK = Duration.ofMillis(500);
  private static final RoomSignal TYPING = new RoomSignal.Typing(ROOM, USER, true);
  private static final RoomSignal READ = new RoomSignal.ReadMoved(ROOM, USER, 5);

  private static TestRedis redis;

  /** The first one is in the publisher's process. */
  private final List<RecordingReceiver> receivers = new ArrayList<>();

  private final AtomicInteger storeReads = new AtomicInteger();
  private volatile Optional<ChangedMessage> stored = Optional.empty();
  private RedisDelivery delivery;

  @BeforeAll
  static void start(@TempDir Path folder) {
    redis = new TestRedis(folder);
  }

  @AfterAll
  static void stop() {
    redis.close();
  }

  @BeforeEach
  void connect() {
    delivery =
        redis.closeAfterTest(
            new RedisDelivery(
                redis.adminClients,
                (_, _) -> {
                  storeReads.incrementAndGet();
                  return Optional.of(stored.orElseThrow());
                }));
    eventually().until(delivery::receivesReplies);
    for (int i = 0; i < GATEWAYS; i++) {
      RedisDeliveryInbox inbox = redis.inbox(redis.adminClients, "gateway-" + i);
      receivers.add(new RecordingReceiver());
      redis.open(inbox, receivers.getLast());
      inbox.subscribe(List.of(ROOM)).toCompletableFuture().join();
      if (i == 0) {
        delivery.setLocalInbox(inbox);
      }
    }
    // An idle gateway does not wait for a tick.
    delivery.publishActivity(List.of(TYPING));
    assertAllReceived(List.of(TYPING));
    RedisCalls.reset(redis.adminClients);
  }

  @AfterEach
  void reset() throws Exception {
    redis.reset();
  }

  @Test
  void shouldDeliverActivityLocallyAtOnceAndToOthersInOnePublishPerTick() {
    List<RoomSignal> signals =
        LongStream.rangeClosed(1, 200)
            .mapToObj(seq -> RoomSignal.read(ROOM, USER, seq, true))
            .toList();
    signals.forEach(signal -> delivery.publishActivity(List.of(signal)));
    eventually().until(() -> receivers.getFirst().received.size() == signals.size());
    assertThat(calls("publish")).isZero();

    redis.time.advance(TICK);

    assertThat(calls("publish")).isEqualTo(1);
    assertThat(calls("smembers")).isZero();
    assertAllReceived(signals);
  }

  @Test
  void shouldNotHoldMoreThanAFullBatch() {
    List<RoomSignal> signals = Collections.nCopies(ActivityBatcher.MAX_SIGNALS, TYPING);
    delivery.publishActivity(signals);
    assertAllReceived(signals);
  }

  @Test
  void shouldNotUndoMarkAsUnreadWithADelayedReadMarker() {
    RoomSignal unread = new RoomSignal.MarkedUnread(ROOM, USER, 2, 3);
    delivery.publishActivity(List.of(READ));
    delivery.publishSignal(unread);

    eventually().until(() -> receivers.getLast().received.size() == 3);
    assertThat(receivers.getLast().received).endsWith(unread).contains(READ);
  }

  @Test
  void shouldPublishTheStateChangesOfATickOnce() {
    StateChange change = new StateChange(USER, StateChange.Topic.SAVED, null);
    delivery.publishStateChange(change);
    delivery.publishStateChange(change);
    assertThat(calls("publish")).isZero();

    redis.time.advance(Duration.ofMillis(200));

    assertThat(calls("publish")).isEqualTo(1);
    assertThat(calls("evalsha")).isZero();
    assertAllReceived(List.of(change, change));
  }

  @Test
  void shouldBroadcastASmallRoundAndRouteALargeOne() {
    List<Message> small = List.of(message(ROOM, 1));
    List<Message> large =
        List.of(message(ROOM, 2, "x".repeat(RedisHintPublisher.MAX_BROADCAST_BYTES / GATEWAYS)));
    Message unheld = message(OTHER_ROOM, 1);

    delivery
        .publishMessages(List.of(small.getFirst(), unheld), COMMITTED)
        .toCompletableFuture()
        .join();
    assertThat(List.of(calls("publish"), calls("smembers"))).containsExactly(1L, 0L);
    delivery
        .publishMessages(List.of(large.getFirst(), unheld), COMMITTED)
        .toCompletableFuture()
        .join();
    assertThat(List.of(calls("publish"), calls("smembers"))).containsExactly(1L + GATEWAYS, 2L);

    assertAllReceived(
        List.of(
            new RecordingReceiver.MessageBatch(small, COMMITTED),
            new RecordingReceiver.MessageBatch(large, COMMITTED)));
  }

  @Test
  void shouldReadAChangeOnceForAllGateways() {
    Revision revision =
        new Revision(
            7,
            COMMITTED,
            COMMITTED.plusSeconds(1),
            List.of(new Reaction("👍", 4, List.of(USER))),
            new ThreadSummary(2, 9, COMMITTED.plusSeconds(2), List.of(USER)));
    ChangedMessage change =
        new ChangedMessage(
            message(ROOM, 3).with(revision), List.of(new OwnReaction(3, "👍", USER, true)));
    stored = Optional.of(change);

    delivery.publishSignal(new RoomSignal.MessagesChanged(ROOM, 7));

    assertAllReceived(List.of(new RoomSignal.MessagesChanged(ROOM, 7, change)));
    assertThat(storeReads).hasValue(1);
  }

  @Test
  void shouldPublishTheRevisionIfItsChangeCannotBeRead() {
    for (int rev = 1; rev <= 3; rev++) {
      RoomSignal signal = new RoomSignal.MessagesChanged(ROOM, rev);
      delivery.publishSignal(signal);
      assertAllReceived(List.of(signal));
    }
    assertThat(storeReads).hasValue(3);
  }

  @Test
  void shouldRunElevenScriptsPerIdleGatewayInFiveSeconds() {
    for (int i = 0; i < 10; i++) {
      redis.time.advance(TICK);
      redis.time.awaitReplies();
    }
    assertThat(calls("evalsha")).isLessThanOrEqualTo(11L * GATEWAYS);
    assertThat(calls("publish")).isZero();
  }

  private static long calls(String command) {
    redis.time.awaitReplies();
    return RedisCalls.of(redis.adminClients, command);
  }

  /** Asserts that each gateway has received exactly these hints since the last call. */
  private void assertAllReceived(List<?> hints) {
    eventually()
        .until(() -> receivers.stream().allMatch(one -> one.received.size() >= hints.size()));
    RoomChange marker = new RoomChange.Deleted(OTHER_ROOM);
    delivery.publishChange(marker).toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join();
    for (RecordingReceiver receiver : receivers) {
      receiver.received.remove(marker);
      assertThat(receiver.received).isEqualTo(hints);
      assertThat(receiver.losses).hasValue(0);
      receiver.received.clear();
    }
  }
}
