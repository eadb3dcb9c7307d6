package io.kodama.core.live.redis;

import static io.kodama.core.delivery.Soon.soon;
import static io.kodama.core.live.Events.ROOM;
import static io.kodama.core.live.Events.event;
import static io.kodama.core.live.Events.last;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.live.Events;
import io.kodama.core.live.Keep;
import io.kodama.core.live.LiveBus;
import io.kodama.core.live.LiveBusContractTest;
import io.kodama.core.live.Watching;
import io.kodama.local.RedisServer;
import io.kodama.platform.redis.ManualTime;
import io.kodama.platform.redis.RedisClients;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Requires(Program.REDIS)
class RedisLiveBusIT extends LiveBusContractTest {

  private static final ManualTime TIME = new ManualTime();

  @TempDir private static Path folder;
  private static RedisServer server;

  /** Connected as the Redis user that the servers use. */
  private static RedisClients redis;

  private static RedisClients admin;

  private RedisLiveBus bus;
  private RedisLiveBus other;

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
    bus = new RedisLiveBus(redis, "here", MOST_NAMES, MOST_BYTES);
    other = new RedisLiveBus(redis, "there", MOST_NAMES, MOST_BYTES);
  }

  @AfterEach
  void close() {
    bus.close();
    other.close();
    TIME.awaitReplies();
  }

  @Override
  protected LiveBus bus() {
    return bus;
  }

  @Test
  void shouldTellOtherServersAndCountWhoWatchesThere() {
    Watching there = new Watching();
    other.open(there);
    other.watch(ROOM, 3);
    soon().until(() -> there.heard().contains("state [] 0"));
    Watching here = new Watching();
    bus.open(here);
    bus.watch(ROOM, 2);
    soon().until(() -> here.heard().contains("state [] 3"));
    bus.count(ROOM, 5);
    TIME.awaitReplies();
    bus.publish(List.of(event("heart", "1")));
    soon()
        .untilAsserted(
            () -> assertThat(there.heard()).containsExactly("state [] 0", "watchers 5", "heart=1"));
    bus.unwatch(ROOM);
    soon().until(() -> there.heard().contains("watchers 0"));
  }

  @Test
  void shouldSayAnewHowARoomStandsWhenRedisWasAway() {
    Watching watching = new Watching();
    bus.open(watching);
    bus.watch(ROOM, 1);
    soon().until(() -> watching.heard().size() == 1);
    TIME.whileKilled(server, () -> {});
    TIME.runUntil(() -> watching.heard().size() >= 2);
    TIME.awaitReplies();
    bus.publish(List.of(last("price", "1")));
    soon().until(() -> watching.heard().contains("price=1"));
  }

  @Test
  void shouldSayAnewHowARoomStandsWhenRedisWasEmptied() {
    Watching watching = new Watching();
    bus.open(watching);
    bus.watch(ROOM, 1);
    soon().until(() -> watching.heard().size() == 1);
    bus.publish(List.of(last("price", "1")));
    soon().until(() -> watching.heard().contains("price=1"));
    admin.send(commands -> commands.flushall()).join();
    // Set by the other server, so that this one finds the key present and containing a value it has
    // not seen.
    other.publish(List.of(last("other", "2"))).toCompletableFuture().join();
    TIME.runUntil(() -> watching.heard().contains("state [other=2] 0"));
  }

  @Test
  void shouldTakeAwayWhatConnectionsLeftWhoseServerIsGone() {
    other.open(new Watching());
    other
        .publish(
            List.of(Events.event(ROOM, "cursor", "1", Keep.HERE, "there:1"), last("price", "2")))
        .toCompletableFuture()
        .join();
    admin.send(commands -> commands.del("kodama:live:server:there")).join();
    Watching watching = new Watching();
    bus.open(watching);
    bus.watch(ROOM, 1);
    soon().until(() -> watching.heard().contains("state [price=2] 0"));
  }

  @Test
  void shouldKeepTheOrderOfAPublisherWhenRedisHasForgottenEveryScript() {
    Watching watching = new Watching();
    bus.open(watching);
    bus.watch(ROOM, 1);
    soon().until(() -> watching.heard().size() == 1);
    admin.send(commands -> commands.scriptFlush()).join();
    bus.publish(List.of(last("price", "1")));
    bus.publish(List.of(event("heart", "2")));
    soon().until(() -> watching.heard().size() == 3);
    assertThat(watching.heard()).endsWith("price=1", "heart=2");
  }

  @Test
  void shouldKeepWhatAConnectionPublishesRightAfterRedisWasEmptied() {
    other.open(new Watching());
    TIME.awaitReplies();
    admin.send(commands -> commands.flushall()).join();
    other
        .publish(List.of(Events.event(ROOM, "cursor", "1", Keep.HERE, "there:1")))
        .toCompletableFuture()
        .join();
    Watching watching = new Watching();
    bus.open(watching);
    bus.watch(ROOM, 1);
    soon().until(() -> watching.heard().size() == 1);
    assertThat(watching.heard()).containsExactly("state [cursor=1] 0");
  }
}
