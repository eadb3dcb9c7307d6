package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.LocalhostCertificate;
import io.kodama.local.KodamaProcess;
import io.kodama.local.ServerProgram;
import io.kodama.platform.runtime.StartupException;
import io.kodama.testing.TestSettings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests TLS on the server's own port, with generated certificates. */
@Tag("system")
class TlsIT {

  private static LocalhostCertificate certificate;
  private static LocalhostCertificate renewed;

  @TempDir private Path folder;

  @BeforeAll
  static void createCertificates(@TempDir Path keyStores) throws Exception {
    certificate = LocalhostCertificate.create(keyStores.resolve("keys.p12"));
    renewed = LocalhostCertificate.create(keyStores.resolve("new.p12"));
  }

  @BeforeEach
  void installCertificate() throws Exception {
    install(certificate);
  }

  @Test
  void shouldServeHttpAndWebSocketsOverTls() throws Exception {
    try (Server server = server();
        HttpClient http = trusting(certificate)) {
      assertThat(server.url()).startsWith("https://localhost:");

      HttpResponse<String> response = get(http, server.url());
      assertThat(response.body()).isEqualTo("live\n");
      assertThat(response.headers().firstValue("Strict-Transport-Security")).isPresent();

      CompletableFuture<String> closed = new CompletableFuture<>();
      WebSocket socket = connect(http, server.url(), closed);
      assertThat(socket.getSubprotocol()).isEqualTo("kodama.v1");
      sayHelloWithABadToken(socket);
      assertThat(closed.get(60, TimeUnit.SECONDS)).startsWith("4401");
    }
  }

  @Test
  void shouldServeRenewedCertificateWithoutClosingConnections() throws Exception {
    try (Server server = server();
        HttpClient before = trusting(certificate);
        HttpClient after = trusting(renewed)) {
      CompletableFuture<String> closed = new CompletableFuture<>();
      WebSocket socket = connect(before, server.url(), closed);
      assertThatThrownBy(() -> get(after, server.url())).isInstanceOf(SSLHandshakeException.class);

      install(renewed);
      server.reload();

      assertThat(get(after, server.url()).body()).isEqualTo("live\n");
      CompletableFuture<String> closedAfter = new CompletableFuture<>();
      sayHelloWithABadToken(connect(after, server.url(), closedAfter));
      assertThat(closedAfter.get(60, TimeUnit.SECONDS)).startsWith("4401");
      assertThat(closed).isNotDone();
      sayHelloWithABadToken(socket);
      assertThat(closed.get(60, TimeUnit.SECONDS)).startsWith("4401");

      Files.writeString(folder.resolve("server.key"), certificate.keyPem());
      server.reload();
      assertThat(get(after, server.url()).body()).isEqualTo("live\n");
    }
  }

  @Test
  void shouldReloadCertificateOnSighup() throws Exception {
    TestServers.initDataDirectory(Files.createDirectory(folder.resolve("data")));
    try (KodamaProcess server =
            KodamaProcess.embedded(
                folder, ServerProgram.underTest(), TestSettings.with(settings()));
        HttpClient after = trusting(renewed)) {
      HangUpSignal.runUnignored(server::launch);
      await().until(() -> server.tail(100).contains("is ready at https://"));

      install(renewed);
      hangUp(server);

      await().until(() -> server.tail(100).contains("server.crt, valid until"));
      assertThat(get(after, "https://localhost:" + server.port()).body()).isEqualTo("live\n");
    }
  }

  @Test
  void shouldReportAllUnusableFilesBeforeStartup() throws Exception {
    Path data = Files.createDirectory(folder.resolve("data"));
    Path apple = folder.resolve("apple.p8");
    Map<String, String> settings =
        Map.of(
            "http.tls-certificate",
            folder.resolve("server.crt").toString(),
            "http.tls-key",
            folder.resolve("none.key").toString(),
            "push.apns-key-file",
            apple.toString(),
            "push.apns-key-id",
            "A",
            "push.apns-team-id",
            "B",
            "push.apns-topic",
            "c");

    assertThatThrownBy(() -> Server.start(TestServers.config(data, settings)).close())
        .isInstanceOf(StartupException.class)
        .hasMessage(
            "http.tls-key: file not found: %s%npush.apns-key-file: file not found: %s"
                .formatted(folder.resolve("none.key"), apple));
    assertThat(data).isEmptyDirectory();
  }

  private Map<String, String> settings() {
    return Map.of(
        "http.tls-certificate", folder.resolve("server.crt").toString(),
        "http.tls-key", folder.resolve("server.key").toString());
  }

  private void install(LocalhostCertificate generated) throws Exception {
    generated.write(folder.resolve("server.crt"), folder.resolve("server.key"));
  }

  private Server server() throws IOException, StartupException {
    Path data = TestServers.initDataDirectory(Files.createDirectory(folder.resolve("data")));
    return Server.start(TestServers.config(data, settings()));
  }

  private static HttpClient trusting(LocalhostCertificate generated) throws Exception {
    return HttpClient.newBuilder().sslContext(generated.clientContext()).build();
  }

  private static HttpResponse<String> get(HttpClient http, String url) throws Exception {
    return http.send(
        HttpRequest.newBuilder(URI.create(url + "/health/live")).build(), BodyHandlers.ofString());
  }

  private static WebSocket connect(HttpClient http, String url, CompletableFuture<String> closed)
      throws Exception {
    return http.newWebSocketBuilder()
        .subprotocols("kodama.v1")
        .buildAsync(URI.create(url.replace("https", "wss") + "/ws"), new Closing(closed))
        .get(60, TimeUnit.SECONDS);
  }

  private static void sayHelloWithABadToken(WebSocket socket) {
    socket.sendText("{\"type\":\"hello\",\"token\":\"x\",\"device_id\":\"x\"}", true);
  }

  private static void hangUp(KodamaProcess server) throws Exception {
    String pid = String.valueOf(server.pid().orElseThrow());
    assertThat(new ProcessBuilder("sh", "-c", "kill -HUP " + pid).start().waitFor()).isZero();
  }

  private record Closing(CompletableFuture<String> closed) implements WebSocket.Listener {

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
      closed.complete(code + " " + reason);
      return null;
    }
  }
}
