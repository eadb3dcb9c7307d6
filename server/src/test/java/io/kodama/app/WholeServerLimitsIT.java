package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.releases.PlainApiClient;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests limits and metrics that depend on the real HTTP port and wiring. The tests share one
 * server.
 */
@SuppressWarnings("NullAway.Init")
@Tag("system")
class WholeServerLimitsIT {

  private static Server server;
  private static HttpClient http;
  private static PlainApiClient calls;
  private static String admin;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    server = TestServers.start(folder);
    http = HttpClient.newHttpClient();
    calls = new PlainApiClient(http, URI.create(server.url()));
    Map<String, String> account = Map.of("username", "ann", "password", "correct horse");
    admin = calls.call("POST", "/auth/register", null, account).text("access_token");
  }

  @AfterAll
  static void stop() {
    http.close();
    server.close();
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private static HttpRequest request(String method, String path) {
    return HttpRequest.newBuilder(URI.create(server.url() + path))
        .method(method, HttpRequest.BodyPublishers.noBody())
        .build();
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "桜", "𠮷"})
  void shouldSearchForAThousandCharactersOfAnyScript(String character) {
    calls.call("POST", "/rooms", admin, Map.of("room_type", "group")).requireSuccess();

    assertThat(calls.get("/search?q=" + encoded(character.repeat(1000)), admin).status())
        .isEqualTo(200);
    PlainApiClient.Response tooLong =
        calls.get("/search?q=" + encoded(character.repeat(1001)), admin);
    assertThat(tooLong.status()).isEqualTo(422);
    assertThat(tooLong.body().get("detail").textValue()).contains("1000");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "桜"})
  void shouldAcceptAnImportNameOfTheDocumentedLength(String character) {
    String path = "/admin/imports?dry_run=true&name=" + encoded(character.repeat(256));

    String status = "/admin/imports/" + calls.call("POST", path, admin, Map.of()).text("import_id");

    await().until(() -> !calls.get(status, admin).text("state").equals("running"));
  }

  @Test
  void shouldRejectImportLargerThanDiskBeforeReadingBody() throws Exception {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      String head =
          "POST /api/v1/admin/imports HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\nContent-Length: %d\r\n\r\n"
              .formatted(admin, 1L << 60);
      socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
      BufferedReader response =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));

      assertThat(response.readLine()).startsWith("HTTP/1.1 413");
    }
  }

  @Test
  void shouldServeExportLinkOnceForConcurrentRequests() throws Exception {
    for (int round = 0; round < 5; round++) {
      String url = calls.call("POST", "/admin/exports", admin, null).text("url");
      http.send(request("HEAD", url), BodyHandlers.discarding()); // Must not consume the link.

      List<CompletableFuture<HttpResponse<Void>>> downloads =
          Stream.generate(() -> http.sendAsync(request("GET", url), BodyHandlers.discarding()))
              .limit(4)
              .toList();

      assertThat(downloads.stream().map(download -> download.join().statusCode()))
          .containsOnlyOnce(200)
          .isSubsetOf(200, 403, 503);
    }
  }

  @Test
  void shouldExportAFailureCounterForEachBackgroundJob() throws Exception {
    String metrics = http.send(request("GET", "/metrics"), BodyHandlers.ofString()).body();

    for (String job :
        List.of(
            "revocations",
            "expiry",
            "file-remover",
            "upload-remover",
            "search-index",
            "callout",
            "store-sweeper",
            "reconciler",
            "balancer",
            "push-decider",
            "connection-timers",
            "import")) {
      assertThat(metrics).contains("kodama_job_failures_total{job_name=\"" + job + "\"} 0.0");
    }
  }
}
