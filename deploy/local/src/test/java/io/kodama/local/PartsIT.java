package io.kodama.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Verifies that each service starts in isolation, can be paused and killed, and leaves no processes
 * behind.
 */
@Tag("system")
@Requires({Program.NGINX, Program.POSTGRESQL, Program.RABBITMQ, Program.REDIS})
class PartsIT {

  @TempDir Path folder;

  @Test
  void shouldRunRedis() {
    livesAndDies(RedisServer.temporary(folder));
  }

  @Test
  void shouldRunPostgres() {
    livesAndDies(PostgresServer.temporary(folder));
  }

  @Test
  void shouldRunRabbit() {
    RabbitNode rabbit = RabbitNode.temporary(folder);
    livesAndDies(
        rabbit,
        () ->
            assertThat(rabbit.control("eval", "rabbit_disk_monitor:get_disk_free_limit().").strip())
                .as("takes messages on a small disk")
                .isEqualTo("50000000"));
  }

  @Test
  void shouldRunNginx() {
    int port = Programs.freePort();
    livesAndDies(
        new NginxServer(
            "nginx",
            folder,
            port,
            Programs.freePort(),
            List.of(Programs.freePort()),
            List.of(Programs.freePort())));
  }

  @Test
  void shouldFindARunningPartAgainThroughItsFolder() {
    try (RedisServer redis = RedisServer.temporary(folder)) {
      redis.start();

      RedisServer again = new RedisServer("redis", folder, redis.port());

      assertThat(again.pid()).isEqualTo(redis.pid());
      again.stop();
      assertThat(redis.isRunning()).isFalse();
    }
  }

  @Test
  void shouldStopEveryProcessOfAPausedPostgres() {
    try (PostgresServer postgres = PostgresServer.temporary(folder)) {
      postgres.start();
      Duration timeout = Duration.ofSeconds(60);
      assertThat(postgres.sql("select 6 * 7", timeout).strip()).isEqualTo("42");
      ProcessHandle parent = ProcessHandle.of(postgres.pid().orElseThrow()).orElseThrow();
      List<Long> family =
          Stream.concat(Stream.of(parent), parent.descendants()).map(ProcessHandle::pid).toList();
      assertThat(family).hasSizeGreaterThan(3);

      postgres.pause();
      await()
          .untilAsserted(
              () ->
                  assertThat(family)
                      .allSatisfy(pid -> assertThat(state(pid)).isIn("T", "Z", "gone")));
      // A paused server never responds, so any timeout expires.
      assertThatThrownBy(() -> postgres.sql("select 1", Duration.ofMillis(300)))
          .isInstanceOf(LocalFailure.class)
          .hasMessageContaining("takes longer");

      postgres.resume();
      assertThat(postgres.sql("select 1", timeout).strip()).isEqualTo("1");

      postgres.kill();
      await()
          .untilAsserted(
              () ->
                  assertThat(family)
                      .noneMatch(
                          pid -> ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isPresent()));
    }
  }

  private static String state(long pid) {
    Path file = Path.of("/proc", String.valueOf(pid), "stat");
    String line;
    try {
      line = Files.readString(file);
    } catch (IOException e) {
      return "gone"; // the backend of the previous query may have just exited
    }
    return line.substring(line.lastIndexOf(')') + 2).substring(0, 1);
  }

  @Test
  void shouldEmptyRedis() {
    try (RedisServer redis = RedisServer.temporary(folder)) {
      redis.start();
      assertThat(redis.ask("SET a 1", 3)).isEqualTo("+OK");
      assertThat(redis.ask("DBSIZE", 2)).isEqualTo(":1");

      redis.flush();

      assertThat(redis.ask("DBSIZE", 2)).isEqualTo(":0");
    }
  }

  @Test
  void shouldKeepNginxAnsweringThroughAReload() {
    int port = Programs.freePort();
    List<Integer> none = List.of(Programs.freePort());
    try (NginxServer nginx =
        new NginxServer("nginx", folder, port, Programs.freePort(), none, none)) {
      nginx.start();
      ProcessHandle parent = ProcessHandle.of(nginx.pid().orElseThrow()).orElseThrow();
      // Nginx listens before it handles signals and starts its workers.
      await().until(() -> parent.children().findAny().isPresent());
      List<Long> before = parent.children().map(ProcessHandle::pid).toList();

      nginx.reload();

      await()
          .untilAsserted(
              () ->
                  assertThat(parent.children().map(ProcessHandle::pid))
                      .isNotEmpty()
                      .doesNotContainAnyElementsOf(before));
      await().until(nginx::ready);
    }
  }

  @Test
  void shouldSayAsTheApiDoesThatNoServerAnswers() throws Exception {
    int port = Programs.freePort();
    List<Integer> none = List.of(Programs.freePort());
    try (HttpClient http = HttpClient.newHttpClient();
        NginxServer nginx =
            new NginxServer("nginx", folder, port, Programs.freePort(), none, none)) {
      nginx.start();

      HttpResponse<String> answer =
          http.send(
              HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/rooms"))
                  .build(),
              HttpResponse.BodyHandlers.ofString());

      assertThat(answer.statusCode()).isEqualTo(503);
      assertThat(answer.headers().firstValue("Retry-After")).contains("2");
      assertThat(answer.headers().firstValue("Content-Type")).contains("application/problem+json");
      assertThat(answer.body()).contains("\"code\":\"busy\"");
    }
  }

  private static void livesAndDies(Part part) {
    livesAndDies(part, () -> {});
  }

  private static void livesAndDies(Part part, Runnable look) {
    try (part) {
      part.start();
      look.run();
      long first = part.pid().orElseThrow();
      await().until(part::ready);

      part.kill();
      assertThat(part.ready()).isFalse();
      assertThat(ProcessHandle.of(first).filter(ProcessHandle::isAlive)).isEmpty();

      part.start();
      assertThat(part.pid()).isNotEqualTo(Optional.of(first));
      long second = part.pid().orElseThrow();
      part.pause();
      part.resume();
      await().until(part::ready);

      part.stop();
      assertThat(ProcessHandle.of(second).filter(ProcessHandle::isAlive)).isEmpty();
      assertThat(part.isRunning()).isFalse();
    }
  }
}
