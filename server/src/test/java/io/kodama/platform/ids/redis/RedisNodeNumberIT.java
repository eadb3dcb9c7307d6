package io.kodama.platform.ids.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.local.RedisServer;
import io.kodama.platform.ids.NodeNumber;
import io.kodama.platform.redis.ManualTime;
import io.kodama.platform.redis.RedisClients;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Requires(Program.REDIS)
class RedisNodeNumberIT {

  private static final String SINCE = "kodama:ids:since";

  private static final ManualTime TIME = new ManualTime();

  @TempDir private static Path folder;
  private static RedisServer server;
  private static RedisClients redis;

  private final List<AutoCloseable> open = new ArrayList<>();
  private final SteppedClock clock = new SteppedClock();

  @BeforeAll
  static void start() {
    server = RedisServer.temporary(folder);
    server.start();
    redis = TIME.connect(server.uri());
  }

  @AfterAll
  static void stop() {
    redis.close();
    server.close();
  }

  /** The monotonic clock and the wall clock of a process. Only the test advances them. */
  private static final class SteppedClock {
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong millis = new AtomicLong();

    void advance(Duration time) {
      nanos.addAndGet(time.toNanos());
      millis.addAndGet(time.toMillis());
    }

    long nanoTime() {
      return nanos.get();
    }

    Instant instant() {
      return Instant.ofEpochMilli(millis.get());
    }
  }

  /** Simulates a Redis that was last flushed long ago. */
  @BeforeEach
  void settle() {
    TIME.runUntil(redis::isReady);
    flush();
    set(SINCE, "0");
  }

  @AfterEach
  void close() throws Exception {
    server.resume();
    for (AutoCloseable one : open) {
      one.close();
    }
    TIME.awaitReplies();
  }

  @Test
  void shouldAssignUniqueNumbersImmediately() {
    Set<Integer> numbers = new HashSet<>();
    for (int i = 0; i < 20; i++) {
      numbers.add(startNode("process-" + i).current().number());
    }

    assertThat(numbers).hasSize(20).allMatch(n -> n >= 0 && n <= NodeNumber.MAX);
  }

  @Test
  void shouldQuarantineNumberFromEmptyRedis() {
    flush();
    RedisNodeNumber node = startNode("first", Duration.ZERO);

    confirmTwice();
    assertThat(node.isReady()).isFalse();
    assertThatThrownBy(node::current).isInstanceOf(IllegalStateException.class);
    clock.advance(Duration.ofSeconds(5));

    TIME.runUntil(node::isReady);
  }

  @Test
  void shouldRestartClaimWhenEntryIsLostBeforeUse() {
    flush();
    RedisNodeNumber node = startNode("first");
    awaitClaim();
    Map<String, String> first = entries();
    flush();
    clock.advance(Duration.ofSeconds(5));

    awaitClaim();
    assertThat(entries()).isNotEqualTo(first);
    confirmTwice();
    assertThat(node.isReady()).isFalse();
  }

  @Test
  void shouldKeepNumberWhenRedisIsFlushed() {
    RedisNodeNumber one = startNode("one");
    RedisNodeNumber other = startNode("other");
    NodeNumber.Lease ones = one.current();
    NodeNumber.Lease others = other.current();

    flush();
    // Placeholders keep the new process from picking one of the two numbers at random.
    set(key(ones), "placeholder");
    set(key(others), "placeholder");
    RedisNodeNumber late = startNode("late");
    redis.send(commands -> commands.del(key(ones), key(others))).join();

    TIME.runUntil(() -> entries().size() == 3);
    assertThat(one.current()).isSameAs(ones);
    assertThat(other.current()).isSameAs(others);
    assertThat(entries().get(key(ones))).startsWith("one ");
    assertThat(entries().get(key(others))).startsWith("other ");
    clock.advance(Duration.ofSeconds(5));
    TIME.runUntil(late::isReady);
    assertThat(late.current().number()).isNotIn(ones.number(), others.number());
  }

  @Test
  void shouldYieldNumberClaimedByAnotherAfterFlush() {
    RedisNodeNumber node = startNode("one");
    NodeNumber.Lease before = node.current();
    String key = key(before);

    set(key, "another 1");

    TIME.runUntil(() -> !before.isHeld());
    TIME.runUntil(node::isReady);
    assertThat(node.current().number()).isNotEqualTo(before.number());
    assertThat(entries().get(key)).isEqualTo("another 1");
  }

  @Test
  void shouldKeepNumberDuringRedisOutageUntilLeaseExpires() {
    RedisNodeNumber node = startNode("one", Duration.ZERO);
    TIME.runUntil(node::isReady);
    NodeNumber.Lease before = node.current();
    TIME.whileKilled(
        server,
        () -> {
          TIME.runOnce();

          clock.advance(Duration.ofMinutes(29));
          assertThat(node.current()).isSameAs(before);
          clock.advance(Duration.ofMinutes(2));

          assertThat(node.isReady()).isFalse();
          assertThatThrownBy(node::current)
              .isInstanceOf(IllegalStateException.class)
              .hasMessageContaining("no node number");
        });

    awaitClaim();
    assertThat(node.isReady()).as("a Redis that was just emptied").isFalse();
    clock.advance(Duration.ofSeconds(5));
    TIME.runUntil(node::isReady);
    assertThat(before.isHeld()).isFalse();
  }

  @Test
  void shouldNotReregisterNumberAfterLeaseExpired() {
    RedisNodeNumber node = startNode("one");
    NodeNumber.Lease before = node.current();
    server.pause();
    flushAsync();
    clock.advance(Duration.ofMinutes(31));
    server.resume();

    awaitClaim();
    confirmTwice();
    assertThat(node.isReady()).isFalse();
    assertThat(before.isHeld()).isFalse();
  }

  @Test
  void shouldRegainNumberWithNewLeaseAfterLongPause() {
    RedisNodeNumber node = startNode("one");
    NodeNumber.Lease before = node.current();

    clock.advance(Duration.ofMinutes(31));

    assertThat(before.isHeld()).isFalse();
    TIME.runUntil(node::isReady);
    assertThat(node.current()).isNotSameAs(before);
    assertThat(node.current().number())
        .as("its entry remained, so no other process had the number")
        .isEqualTo(before.number());
    assertThat(before.isHeld()).isFalse();
  }

  @Test
  void shouldExpireLeaseByWallClockAfterSuspend() {
    NodeNumber.Lease before = startNode("one").current();

    clock.millis.addAndGet(Duration.ofMinutes(31).toMillis());

    assertThat(before.isHeld()).isFalse();
  }

  @Test
  void shouldFailWhenAllNumbersAreTakenUntilOneIsFree() {
    Map<String, byte[]> all = new HashMap<>();
    for (int number = 0; number <= NodeNumber.MAX; number++) {
      all.put("kodama:ids:node:" + number, bytes("other"));
    }
    redis.send(commands -> commands.mset(all)).join();
    RedisNodeNumber node = startNode("one", Duration.ZERO);

    assertThatThrownBy(node::current)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("1024");
    assertThat(node.isReady()).isFalse();
    redis.send(commands -> commands.del("kodama:ids:node:700")).join();

    TIME.runUntil(node::isReady);
    assertThat(node.current().number()).isEqualTo(700);
  }

  @Test
  void shouldReserveReleasedNumberForCooldown() {
    RedisNodeNumber node = startNode("one");
    NodeNumber.Lease lease = node.current();
    TIME.runUntil(() -> millisLeft(key(lease)) > 3_000_000);

    node.close();

    assertThat(lease.isHeld()).isFalse();
    assertThatThrownBy(node::current).isInstanceOf(IllegalStateException.class);
    TIME.runUntil(() -> millisLeft(key(lease)) <= 60_000);
    assertThat(millisLeft(key(lease))).isGreaterThan(50_000);
  }

  @Test
  void shouldWakeWaitersOnClose() {
    flush();
    RedisNodeNumber node = startNode("one", Duration.ofHours(1));
    CompletableFuture<NodeNumber.Lease> waiting = new CompletableFuture<>();
    Thread waiter =
        Thread.ofPlatform()
            .daemon()
            .start(
                () -> {
                  try {
                    waiting.complete(node.current());
                  } catch (IllegalStateException e) {
                    waiting.completeExceptionally(e);
                  }
                });
    awaitClaim();
    await().until(() -> waiter.getState() == Thread.State.TIMED_WAITING);

    node.close();

    TIME.runUntil(waiting::isCompletedExceptionally);
  }

  private RedisNodeNumber startNode(String owner) {
    return startNode(owner, Duration.ofSeconds(60));
  }

  /** Starts a process with the usual timing, except for how long {@code current()} waits. */
  private RedisNodeNumber startNode(String owner, Duration timeout) {
    RedisNodeNumber.Timing defaults = RedisNodeNumber.Timing.DEFAULT;
    RedisNodeNumber.Timing timing =
        new RedisNodeNumber.Timing(
            defaults.validity(),
            defaults.entryTtl(),
            defaults.reservationTtl(),
            defaults.settleTime(),
            defaults.quarantine(),
            timeout);
    RedisNodeNumber node =
        register(new RedisNodeNumber(redis, owner, timing, clock::nanoTime, clock::instant));
    TIME.awaitReplies();
    return node;
  }

  private void awaitClaim() {
    TIME.runUntil(() -> !entries().isEmpty());
    TIME.awaitReplies();
  }

  private static void confirmTwice() {
    for (int i = 0; i < 2; i++) {
      TIME.runOnce();
      TIME.awaitReplies();
    }
  }

  private RedisNodeNumber register(RedisNodeNumber node) {
    open.add(node);
    return node;
  }

  private void flush() {
    redis.send(commands -> commands.flushall()).join();
  }

  /** Sends a flush without waiting. It reaches Redis before any later command. */
  private void flushAsync() {
    redis.send(commands -> commands.flushall());
  }

  private void set(String key, String value) {
    redis.send(commands -> commands.set(key, bytes(value))).join();
  }

  private long millisLeft(String key) {
    return redis.send(commands -> commands.pttl(key)).join();
  }

  private Map<String, String> entries() {
    Map<String, String> entries = new HashMap<>();
    for (String key : redis.send(commands -> commands.keys("kodama:ids:node:*")).join()) {
      byte[] value = redis.send(commands -> commands.get(key)).join();
      if (value != null) {
        entries.put(key, RedisClients.text(value));
      }
    }
    return entries;
  }

  private static String key(NodeNumber.Lease lease) {
    return "kodama:ids:node:" + lease.number();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
