package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.kodama.local.ClusterComponent;
import io.kodama.local.NginxServer;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how {@code deploy/nginx/nginx.conf} chooses among servers that return their number. */
@Tag("system")
@Requires(Program.NGINX)
class RoomAffinityIT {

  private static final String HISTORY = "/rooms/7/messages";

  private final List<HttpServer> servers = new ArrayList<>();
  private final Set<Integer> busy = ConcurrentHashMap.newKeySet();

  @AutoClose
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private NginxServer nginx;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    for (int i = 0; i < 3; i++) {
      int number = i;
      HttpServer server =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      server.createContext(
          "/",
          exchange -> {
            exchange.getResponseHeaders().add("Number", Integer.toString(number));
            exchange.getResponseHeaders().add("Target", exchange.getRequestURI().toString());
            exchange.sendResponseHeaders(busy.contains(number) ? 503 : 200, -1);
            exchange.close();
          });
      server.start();
      servers.add(server);
    }
    List<Integer> ports = servers.stream().map(server -> server.getAddress().getPort()).toList();
    nginx =
        new NginxServer(
            "nginx",
            folder,
            ClusterComponent.freePort(),
            ClusterComponent.freePort(),
            ports,
            ports);
    nginx.start();
  }

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
    nginx.close();
  }

  private HttpResponse<String> call(String method, String path) {
    URI uri = URI.create(nginx.url().orElseThrow() + "/api/v1" + path);
    return http.sendAsync(
            HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.noBody()).build(),
            HttpResponse.BodyHandlers.ofString())
        .join();
  }

  private int serverOf(String method, String path) {
    HttpResponse<String> response = call(method, path);
    int number = Integer.parseInt(response.headers().firstValue("Number").orElseThrow());
    assertThat(response.statusCode()).isEqualTo(busy.contains(number) ? 503 : 200);
    assertThat(response.headers().firstValue("Target")).hasValue("/api/v1" + path);
    return number;
  }

  private List<Integer> serversOf(String method, String path) {
    return Stream.generate(() -> serverOf(method, path)).limit(6).distinct().toList();
  }

  @Test
  void shouldRouteOnlyCachedReadsByRoom() {
    int owner = serverOf("GET", HISTORY);
    for (String path : List.of("", "/messages?before_seq=5", "/members", "/pins", "/events")) {
      assertThat(serversOf("GET", "/rooms/7" + path)).containsExactly(owner);
    }
    assertThat(IntStream.range(1, 100).map(room -> serverOf("GET", "/rooms/" + room)))
        .contains(0, 1, 2);
    assertThat(serversOf("POST", HISTORY)).hasSize(3);
    assertThat(serversOf("POST", "/rooms/7/files")).hasSize(3);
    assertThat(serversOf("GET", "/rooms")).hasSize(3);
  }

  @Test
  void shouldSpreadAHotRoom() throws IOException {
    // With a lower rate, the test does not depend on the speed of the machine.
    Path config = nginx.folder().resolve("nginx.conf");
    Files.writeString(config, Files.readString(config).replace("rate=100r/s", "rate=1r/m"));
    new ProcessBuilder("sh", "-c", "kill -HUP " + nginx.pid().orElseThrow())
        .start()
        .onExit()
        .join();

    await()
        .pollInterval(Duration.ofMillis(1))
        .ignoreExceptionsInstanceOf(CompletionException.class)
        .until(() -> serversOf("GET", HISTORY).size() == 3);
    assertThat(serversOf("GET", "/rooms/8/messages")).hasSize(1);
  }

  @Test
  void shouldRetryElsewhereWithoutMarkingBusyServersAsDown() {
    busy.add(serverOf("GET", HISTORY));
    assertThat(serversOf("GET", HISTORY)).hasSize(3);

    busy.addAll(List.of(0, 1, 2));
    assertThat(serversOf("GET", HISTORY)).hasSize(3);
    assertThat(serversOf("POST", HISTORY)).hasSize(3);
  }

  @Test
  void shouldFailOver() {
    int owner = serverOf("GET", HISTORY);
    servers.get(owner).stop(0);
    assertThat(serversOf("GET", HISTORY)).doesNotContain(owner);

    servers.forEach(server -> server.stop(0));
    HttpResponse<String> response = call("GET", HISTORY);
    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.body()).contains("No server is available");
  }
}
