package io.kodama.core.balance.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.balance.WorkerRegistry;
import io.kodama.core.balance.WorkerRegistryContractTest;
import io.kodama.local.RedisServer;
import io.kodama.platform.redis.ManualTime;
import io.kodama.platform.redis.RedisClients;
import io.kodama.platform.redis.RedisDeadlines;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Requires(Program.REDIS)
class RedisWorkerRegistryIT extends WorkerRegistryContractTest {

  /** Long enough that no entry expires in real time. */
  private static final Duration HEARTBEAT = Duration.ofHours(1);

  private static RedisServer server;

  private final ManualTime time = new ManualTime();
  private final List<Node> nodes = new ArrayList<>();

  /** A simulated process with its own Redis clients and worker registry. */
  private record Node(RedisClients redis, RedisWorkerRegistry roster) {

    Set<String> live() {
      return Set.copyOf(roster.liveWorkers().orElse(List.of()));
    }

    void close() {
      roster.close();
      redis.close();
    }
  }

  RedisWorkerRegistryIT() {
    node("one").redis().send(commands -> commands.flushall()).join();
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
    nodes.forEach(Node::close);
  }

  @Override
  protected WorkerRegistry roster() {
    return nodes.getFirst().roster();
  }

  private Node node(String name) {
    RedisClients redis = time.connect(server.uri());
    Node node = new Node(redis, new RedisWorkerRegistry(redis, "workers", name, HEARTBEAT));
    nodes.add(node);
    return node;
  }

  private Node joined(String name) {
    Node node = node(name);
    node.roster().join();
    time.awaitReplies();
    return node;
  }

  /** Lets one heartbeat period elapse, in Redis and in the workers. */
  private void heartbeat() {
    RedisDeadlines.elapse(nodes.getFirst().redis(), "kodama:workers", HEARTBEAT);
    time.advance(HEARTBEAT);
    time.awaitReplies();
  }

  @Test
  void shouldListNoWorkersBeforeJoining() {
    assertThat(roster().liveWorkers()).isEmpty();
    assertThat(roster().isReady()).isFalse();
  }

  @Test
  void shouldDetectWorkersJoiningAndLeaving() {
    Node two = joined("two");
    Node three = joined("three");
    heartbeat();
    assertThat(two.live()).containsExactlyInAnyOrder("two", "three");

    three.close();
    heartbeat();

    assertThat(two.live()).as("removed before the heartbeat times out").containsExactly("two");
  }

  @Test
  void shouldDropDeadWorkerAfterThreeHeartbeats() {
    Node two = joined("two");
    Node three = joined("three");
    heartbeat();
    assertThat(two.live()).containsExactlyInAnyOrder("two", "three");

    three.redis().close();

    heartbeat();
    heartbeat();
    assertThat(two.live()).contains("three");
    heartbeat();
    assertThat(two.live()).containsExactly("two");
  }

  @Test
  void shouldKeepLastKnownWorkersWhileRedisIsDown() {
    Node two = joined("two");
    Node three = joined("three");
    heartbeat();
    assertThat(two.live()).containsExactlyInAnyOrder("two", "three");

    time.whileKilled(
        server,
        () -> {
          for (int i = 0; i < 5; i++) {
            time.advance(HEARTBEAT);
            time.awaitReplies();
            assertThat(two.live()).containsExactlyInAnyOrder("two", "three");
          }
          assertThat(two.roster().isReady()).isFalse();
        });

    for (int i = 0; i < 8; i++) {
      heartbeat();
      assertThat(two.live()).containsExactlyInAnyOrder("two", "three");
      assertThat(three.live()).containsExactlyInAnyOrder("two", "three");
    }
    assertThat(two.roster().isReady()).isTrue();
  }

  @Test
  void shouldKeepWorkersTemporarilyAfterRedisLosesData() {
    Node two = joined("two");
    Node three = joined("three");
    heartbeat();
    assertThat(two.live()).containsExactlyInAnyOrder("two", "three");

    assertThat(three.live()).containsExactlyInAnyOrder("two", "three");
    Node four = joined("four");
    heartbeat();
    Set<String> all = Set.of("two", "three", "four");
    assertThat(two.live()).isEqualTo(all);
    assertThat(four.live()).isEqualTo(all);
    four.redis().close();

    two.redis().send(commands -> commands.flushall()).join();

    // The first heartbeat detects the loss, and the old list is kept for three more.
    for (int i = 0; i < 4; i++) {
      heartbeat();
      assertThat(two.live()).isEqualTo(all);
    }
    heartbeat();
    assertThat(two.live()).containsExactlyInAnyOrder("two", "three");
  }

  @Test
  void shouldCloseWhileRedisIsPaused() {
    Node two = joined("two");
    assertThat(two.roster().liveWorkers()).isPresent();

    time.whilePaused(
        server,
        () ->
            assertThat(CompletableFuture.runAsync(two.roster()::close))
                .succeedsWithin(Duration.ofSeconds(60)));
  }

  @Test
  @Tag("long")
  void shouldCloseWithinFourSecondsWhileRedisIsPaused() {
    RedisClients redis = RedisClients.connect(server.uri());
    Node two =
        new Node(redis, new RedisWorkerRegistry(redis, "workers", "two", Duration.ofMillis(200)));
    nodes.add(two);
    two.roster().join();
    await().until(() -> two.roster().liveWorkers().isPresent());
    server.pause();
    try {
      long start = System.nanoTime();
      two.roster().close();
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(4));
    } finally {
      server.resume();
    }
  }
}
