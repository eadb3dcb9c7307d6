package io.kodama.core.live.redis;

import static io.kodama.core.delivery.Polling.eventually;
import static io.kodama.core.live.TestLiveEvents.ROOM;
import static io.kodama.core.live.TestLiveEvents.event;
import static io.kodama.core.live.TestLiveEvents.last;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.live.LiveBusContractTest;
import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.LiveEventBus;
import io.kodama.core.live.RecordingLiveReceiver;
import io.kodama.core.live.RetainMode;
import io.kodama.core.live.TestLiveEvents;
import io.kodama.local.RedisServer;
import io.kodama.platform.redis.ManualTime;
import io.kodama.platform.redis.RedisClients;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import io.lettuce.core.AclSetuserArgs;
import io.lettuce.core.protocol.CommandType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Requires(Program.REDIS)
class RedisLiveBusIT extends LiveBusContractTest {

  private static final ManualTime TIME = new ManualTime();

  @TempDir private static Path folder;
  private static RedisServer server;

  /** Connected as the Redis user that the servers use. */
  private static RedisClients redis;

  private static RedisClients admin;

  private RedisLiveEventBus bus;
  private RedisLiveEventBus other;

  @BeforeAll
  static void start() {
    server = RedisServer.temporary(folder);
    server.start();
    redis = TIME.connect(server.uri().replace("//admin:", "//kodama:"));
    admin = TIME.connect(server.uri());
  }

  @AfterAll
  static void stop() {
    redis.close();
    admin.close();
    server.close();
  }

  @BeforeEach
  void open() {
    admin.send(commands -> commands.flushall()).join();
    bus = new RedisLiveEventBus(redis, "here", MAX_NAMES, MAX_BYTES);
    other = new RedisLiveEventBus(redis, "there", MAX_NAMES, MAX_BYTES);
  }

  @AfterEach
  void close() {
    bus.close();
    other.close();
    TIME.awaitReplies();
  }

  @Override
  protected LiveEventBus bus() {
    return bus;
  }

  @Test
  void shouldDeliverToOtherServersAndCountRemoteWatchers() {
    RecordingLiveReceiver there = new RecordingLiveReceiver();
    other.open(there);
    other.watch(ROOM, 3);
    eventually().until(() -> there.received().contains("state [] 0"));
    RecordingLiveReceiver here = new RecordingLiveReceiver();
    bus.open(here);
    bus.watch(ROOM, 2);
    eventually().until(() -> here.received().contains("state [] 3"));
    bus.setSubscriberCount(ROOM, 5);
    TIME.awaitReplies();
    bus.publish(List.of(event("heart", "1")));
    eventually()
        .untilAsserted(
            () ->
                assertThat(there.received())
                    .containsExactly("state [] 0", "watchers 5", "heart=1"));
    bus.unwatch(ROOM);
    eventually().until(() -> there.received().contains("watchers 0"));
  }

  @Test
  void shouldResendSnapshotAfterRedisOutage() {
    RecordingLiveReceiver receiver = new RecordingLiveReceiver();
    bus.open(receiver);
    bus.watch(ROOM, 1);
    eventually().until(() -> receiver.received().size() == 1);
    TIME.whileKilled(server, () -> {});
    TIME.runUntil(() -> receiver.received().size() >= 2);
    TIME.awaitReplies();
    bus.publish(List.of(last("price", "1")));
    eventually().until(() -> receiver.received().contains("price=1"));
  }

  @Test
  void shouldRetryFailedSubscriptionAlthoughRedisKeptItsData() {
    RecordingLiveReceiver receiver = new RecordingLiveReceiver();
    bus.open(receiver);
    TIME.awaitReplies();
    admin.send(commands -> commands.aclLogReset()).join();
    setPermissions(AclSetuserArgs.Builder.removeCommand(CommandType.SUBSCRIBE));
    bus.watch(ROOM, 1);
    eventually().until(() -> !admin.send(commands -> commands.aclLog()).join().isEmpty());

    setPermissions(AclSetuserArgs.Builder.addCommand(CommandType.SUBSCRIBE));

    TIME.runUntil(() -> receiver.received().contains("state [] 0"));
  }

  private static void setPermissions(AclSetuserArgs change) {
    admin.send(commands -> commands.aclSetuser("kodama", change)).join();
  }

  @Test
  void shouldResendSnapshotAfterRedisFlush() {
    RecordingLiveReceiver receiver = new RecordingLiveReceiver();
    bus.open(receiver);
    bus.watch(ROOM, 1);
    eventually().until(() -> receiver.received().size() == 1);
    bus.publish(List.of(last("price", "1")));
    eventually().until(() -> receiver.received().contains("price=1"));
    admin.send(commands -> commands.flushall()).join();
    // Set by the other server, so that this one finds the key present and containing a value it has
    // not seen.
    other.publish(List.of(last("other", "2"))).toCompletableFuture().join();
    TIME.runUntil(() -> receiver.received().contains("state [other=2] 0"));
  }

  @Test
  void shouldRemoveConnectionValuesOfDeadServer() {
    other.open(new RecordingLiveReceiver());
    other
        .publish(
            List.of(
                TestLiveEvents.event(ROOM, "cursor", "1", RetainMode.HERE, "there:1"),
                last("price", "2")))
        .toCompletableFuture()
        .join();
    admin.send(commands -> commands.del("kodama:live:server:there")).join();
    RecordingLiveReceiver receiver = new RecordingLiveReceiver();
    bus.open(receiver);
    bus.watch(ROOM, 1);
    eventually().until(() -> receiver.received().contains("state [price=2] 0"));
  }

  @Test
  void shouldPreservePublisherOrderAfterScriptFlush() {
    RecordingLiveReceiver receiver = new RecordingLiveReceiver();
    bus.open(receiver);
    bus.watch(ROOM, 1);
    eventually().until(() -> receiver.received().size() == 1);
    admin.send(commands -> commands.scriptFlush()).join();
    bus.publish(List.of(last("price", "1")));
    bus.publish(List.of(event("heart", "2")));
    eventually().until(() -> receiver.received().size() == 3);
    assertThat(receiver.received()).endsWith("price=1", "heart=2");
  }

  @Test
  void shouldRetainValuePublishedRightAfterRedisFlush() {
    other.open(new RecordingLiveReceiver());
    TIME.awaitReplies();
    admin.send(commands -> commands.flushall()).join();
    other
        .publish(List.of(TestLiveEvents.event(ROOM, "cursor", "1", RetainMode.HERE, "there:1")))
        .toCompletableFuture()
        .join();
    RecordingLiveReceiver receiver = new RecordingLiveReceiver();
    bus.open(receiver);
    bus.watch(ROOM, 1);
    eventually().until(() -> receiver.received().size() == 1);
    assertThat(receiver.received()).containsExactly("state [cursor=1] 0");
  }

  @Test
  void shouldRestoreConnectionValuesAfterLeaseExpired() {
    other.open(new RecordingLiveReceiver());
    other.publish(List.of(cursor("1"), last("price", "2"))).toCompletableFuture().join();
    admin.send(commands -> commands.del("kodama:live:server:there")).join();
    RecordingLiveReceiver receiver = watchUntil("state [price=2] 0");

    runHeartbeats();

    assertThat(eventsUpToMarker(receiver)).containsExactly("cursor=1");
    bus.watch(ROOM, 1);
    eventually().until(() -> receiver.received().contains("state [price=2, cursor=1] 0"));
  }

  @Test
  void shouldRestoreConnectionValuesIfReplyToRenewalWasLost() {
    other.open(new RecordingLiveReceiver());
    other.publish(List.of(cursor("1"))).toCompletableFuture().join();
    admin.send(commands -> commands.del("kodama:live:server:there")).join();
    RecordingLiveReceiver receiver = watchUntil("state [] 0");
    TIME.whilePaused(
        server,
        () -> {
          TIME.advance(Duration.ofSeconds(5));
          TIME.awaitReplies();
        });

    TIME.runUntil(() -> receiver.received().toString().contains("cursor=1"));
  }

  @Test
  void shouldNotRestoreRemovedConnectionValue() {
    other.open(new RecordingLiveReceiver());
    other.publish(List.of(cursor("1"), cursor("null"))).toCompletableFuture().join();
    admin.send(commands -> commands.del("kodama:live:server:there")).join();
    RecordingLiveReceiver receiver = watchUntil("state [] 0");

    runHeartbeats();

    assertThat(eventsUpToMarker(receiver)).isEmpty();
  }

  @Test
  void shouldRetryFailedRemovalOnce() {
    other.open(new RecordingLiveReceiver());
    other.publish(List.of(cursor("1"))).toCompletableFuture().join();
    RecordingLiveReceiver receiver = watchUntil("state [cursor=1] 0");
    publishWhileRejected(cursor("null"));

    runHeartbeats();

    eventually().until(() -> receiver.received().contains("cursor=null"));
    assertThat(eventsUpToMarker(receiver)).containsExactly("cursor=null");
  }

  @Test
  void shouldRetryLatestFailedConnectionValueBeforeLaterEvents() {
    other.open(new RecordingLiveReceiver());
    RecordingLiveReceiver receiver = watchUntil("state [] 0");
    publishWhileRejected(cursor("1"), event("heart", "2"), last("price", "3"), cursor("4"));

    assertThat(eventsUpToMarker(receiver)).containsExactly("cursor=4");
  }

  private static LiveEvent cursor(String data) {
    return event(ROOM, "cursor", data, RetainMode.HERE, "there:1");
  }

  private RecordingLiveReceiver watchUntil(String state) {
    RecordingLiveReceiver receiver = new RecordingLiveReceiver();
    bus.open(receiver);
    bus.watch(ROOM, 1);
    eventually().until(() -> receiver.received().contains(state));
    return receiver;
  }

  /** The second round would reveal an event that is published again without a reason. */
  private static void runHeartbeats() {
    for (int round = 0; round < 2; round++) {
      TIME.runOnce();
      TIME.awaitReplies();
    }
  }

  private void publishWhileRejected(LiveEvent... events) {
    setPermissions(AclSetuserArgs.Builder.removeCommand(CommandType.EVAL));
    CompletionStage<Void> published = other.publish(List.of(events));
    TIME.awaitReplies();
    setPermissions(AclSetuserArgs.Builder.addCommand(CommandType.EVAL));
    assertThat(published).isCompletedExceptionally();
  }

  private List<String> eventsUpToMarker(RecordingLiveReceiver receiver) {
    other.publish(List.of(event("marker", "0")));
    eventually().until(() -> receiver.received().contains("marker=0"));
    return receiver.received().stream()
        .takeWhile(text -> !text.equals("marker=0"))
        .filter(text -> !text.startsWith("state"))
        .toList();
  }
}
