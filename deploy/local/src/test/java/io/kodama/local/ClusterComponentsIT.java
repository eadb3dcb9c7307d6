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
@Tag("cluster")
@Requires({Program.NGINX, Program.POSTGRESQL, Program.RABBITMQ, Program.REDIS})
class ClusterComponentsIT {

  @TempDir Path folder;

  @Test
  void shouldRunRedis() {
    assertLifecycle(RedisServer.temporary(folder));
  }

  @Test
  void shouldRunPostgres() {
    assertLifecycle(PostgresServer.temporary(folder));
  }

  @Test
  void shouldRunRabbit() {
    RabbitNode rabbit = RabbitNode.temporary(folder);
    assertLifecycle(
        rabbit,
        () ->
            assertThat(
                    rabbit
                        .rabbitmqctl("eval", "rabbit_disk_monitor:get_disk_free_limit().")
                        .strip())
                .as("accepts messages on a small disk")
                .isEqualTo("50000000"));
  }

  @Test
  void shouldRunNginx() {
    int port = SystemPrograms.freePort();
    assertLifecycle(
        new NginxServer(
            "nginx",
            folder,
            port,
            SystemPrograms.freePort(),
            List.of(SystemPrograms.freePort()),
            List.of(SystemPrograms.freePort())));
  }

  @Test
  void shouldFindRunningComponentByDirectory() {
    try (RedisServer redis = RedisServer.temporary(folder)) {
      redis.start();

      RedisServer again = new RedisServer("redis", folder, redis.port());

      assertThat(again.pid()).isEqualTo(redis.pid());
      again.stop();
      assertThat(redis.isRunning()).isFalse();
    }
  }

  @Test
  void shouldSuspendEveryProcessOfPausedPostgres() {
    try (PostgresServer postgres = PostgresServer.temporary(folder)) {
      postgres.start();
      Duration timeout = Duration.ofSeconds(60);
      assertThat(postgres.sql("select 6 * 7", timeout).strip()).isEqualTo("42");
      ProcessHandle parent = ProcessHandle.of(postgres.pid().orElseThrow()).orElseThrow();
      List<Long> processes =
          Stream.concat(Stream.of(parent), parent.descendants()).map(ProcessHandle::pid).toList();
      assertThat(processes).hasSizeGreaterThan(3);

      postgres.pause();
      await()
          .untilAsserted(
              () ->
                  assertThat(processes)
                      .allSatisfy(pid -> assertThat(state(pid)).isIn("T", "Z", "gone")));
      // A paused server never responds, so any timeout expires.
      assertThatThrownBy(() -> postgres.sql("select 1", Duration.ofMillis(300)))
          .isInstanceOf(LocalClusterException.class)
          .hasMessageContaining("timed out after");

      postgres.resume();
      assertThat(postgres.sql("select 1", timeout).strip()).isEqualTo("1");

      postgres.kill();
      await()
          .untilAsserted(
              () ->
                  assertThat(processes)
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
  void shouldFlushRedis() {
    try (RedisServer redis = RedisServer.temporary(folder)) {
      redis.start();
      assertThat(redis.execute("SET a 1", 3)).isEqualTo("+OK");
      assertThat(redis.execute("DBSIZE", 2)).isEqualTo(":1");

      redis.flush();

      assertThat(redis.execute("DBSIZE", 2)).isEqualTo(":0");
    }
  }

  @Test
  void shouldKeepNginxAvailableDuringReload() {
    int port = SystemPrograms.freePort();
    List<Integer> none = List.of(SystemPrograms.freePort());
    try (NginxServer nginx =
        new NginxServer("nginx", folder, port, SystemPrograms.freePort(), none, none)) {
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
      await().until(nginx::isReady);
    }
  }

  @Test
  void shouldReturnProblemDocumentWhenNoUpstreamResponds() throws Exception {
    int port = SystemPrograms.freePort();
    List<Integer> none = List.of(SystemPrograms.freePort());
    try (HttpClient http = HttpClient.newHttpClient();
        NginxServer nginx =
            new NginxServer("nginx", folder, port, SystemPrograms.freePort(), none, none)) {
      nginx.start();

      HttpResponse<String> response =
          http.send(
              HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/rooms"))
                  .build(),
              HttpResponse.BodyHandlers.ofString());

      assertThat(response.statusCode()).isEqualTo(503);
      assertThat(response.headers().firstValue("Retry-After")).contains("2");
      assertThat(response.headers().firstValue("Content-Type"))
          .contains("application/problem+json");
      assertThat(response.body()).contains("\"code\":\"busy\"");
    }
  }

  private static void assertLifecycle(ClusterComponent component) {
    assertLifecycle(component, () -> {});
  }

  private static void assertLifecycle(ClusterComponent component, Runnable look) {
    try (component) {
      component.start();
      look.run();
      long first = component.pid().orElseThrow();
      await().until(component::isReady);

      component.kill();
      assertThat(component.isReady()).isFalse();
      assertThat(ProcessHandle.of(first).filter(ProcessHandle::isAlive)).isEmpty();

      component.start();
      assertThat(component.pid()).isNotEqualTo(Optional.of(first));
      long second = component.pid().orElseThrow();
      component.pause();
      component.resume();
      await().until(component::isReady);

      component.stop();
      assertThat(ProcessHandle.of(second).filter(ProcessHandle::isAlive)).isEmpty();
      assertThat(component.isRunning()).isFalse();
    }
  }
}
