package io.kodama.platform.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.local.RedisServer;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import io.lettuce.core.RedisCommandTimeoutException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Requires(Program.REDIS)
class RedisClientsIT {

  private static final LuaScript ECHO = LuaScript.load("test_echo");

  private final ManualTime time = new ManualTime();
  private final RedisServer server;
  private final RedisClients redis;

  RedisClientsIT(@TempDir Path folder) {
    server = RedisServer.temporary(folder);
    server.start();
    redis = time.connect(server.uri());
  }

  @BeforeEach
  void assertReady() {
    assertThat(redis.isReady()).isTrue();
  }

  @AfterEach
  void stop() {
    redis.close();
    server.close();
  }

  @Test
  void shouldRunUncachedScript() {
    List<Object> reply = redis.run(ECHO, List.of(), List.of("木霊", 2)).join();

    assertThat(RedisClients.text(reply.getFirst())).isEqualTo("木霊");
    assertThat(reply.get(1)).isEqualTo(2L);
  }

  @Test
  void shouldFailFastWhileRedisIsDownAndRecover() {
    server.kill();
    await().until(() -> redis.run(ECHO, List.of(), List.of("a")).isCompletedExceptionally());
    await().until(() -> !redis.isReady());

    server.start();

    await().until(redis::isReady);
    assertThat(redis.run(ECHO, List.of(), List.of("a")).join()).hasSize(2);
  }

  @Test
  void shouldTimeOutWhileRedisIsPaused() {
    time.whilePaused(
        server,
        () -> {
          CompletableFuture<List<Object>> pending = redis.run(ECHO, List.of(), List.of("a"));
          await().until(pending::isDone);
          assertThatThrownBy(pending::join).hasCauseInstanceOf(RedisCommandTimeoutException.class);
          assertThat(redis.isReady()).isTrue();

          time.advance(Duration.ofSeconds(3));

          assertThat(redis.isReady()).isFalse();
        });

    time.runUntil(redis::isReady);
  }

  @Test
  @Tag("long")
  void shouldTimeOutWithinFiveSecondsWhileRedisIsPaused() {
    try (RedisClients real = RedisClients.connect(server.uri())) {
      server.pause();
      try {
        CompletableFuture<List<Object>> pending = real.run(ECHO, List.of(), List.of("a"));

        await().atMost(5, TimeUnit.SECONDS).until(pending::isCompletedExceptionally);
        await().atMost(5, TimeUnit.SECONDS).until(() -> !real.isReady());
      } finally {
        server.resume();
      }

      await().atMost(10, TimeUnit.SECONDS).until(real::isReady);
    }
  }

  @Test
  void shouldRunPeriodicTasksOnTheIoThreadAndStopIt() throws Exception {
    CompletableFuture<Thread> timer = new CompletableFuture<>();
    CompletableFuture<Thread> io = new CompletableFuture<>();
    try (RedisClients real = RedisClients.connect(server.uri())) {
      real.every(
          Duration.ofMillis(10),
          () -> {
            timer.complete(Thread.currentThread());
            real.send(commands -> commands.ping())
                .thenRun(() -> io.complete(Thread.currentThread()));
          });
      assertThat(io.get(60, TimeUnit.SECONDS)).isSameAs(timer.join());
    }
    await().until(() -> !io.join().isAlive());
  }

  @Test
  void shouldCompleteAfterClose() {
    redis.close();

    assertThat(redis.run(ECHO, List.of(), List.of("a"))).isCompletedExceptionally();
    assertThat(redis.isReady()).isFalse();
  }

  /** Otherwise a subscription to a vanished host would hang for two hours. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void shouldEnableTcpKeepAlive() {
    try (var subscription = redis.openPubSubConnection()) {
      String port = ":%04X".formatted(server.port());
      List<String[]> sockets =
          Stream.of("/proc/net/tcp", "/proc/net/tcp6")
              .flatMap(RedisClientsIT::lines)
              .map(line -> line.trim().split("\\s+", -1))
              .filter(fields -> fields[2].endsWith(port))
              .toList();

      // The sixth field holds the active timer (2 for keep-alive) and its remaining time in
      // hundredths of a second.
      assertThat(sockets).hasSizeGreaterThanOrEqualTo(2);
      assertThat(sockets)
          .anySatisfy(
              fields -> {
                assertThat(fields[5]).startsWith("02:");
                assertThat(Long.parseLong(fields[5].substring(3), 16)).isLessThan(600);
              });
      assertThat(subscription.isOpen()).isTrue();
    }
  }

  private static Stream<String> lines(String file) {
    try {
      return Files.readAllLines(Path.of(file)).stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
