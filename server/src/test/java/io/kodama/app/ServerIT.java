package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.ProblemException;
import io.kodama.client.http.Session;
import io.kodama.client.raw.RawConnection;
import io.kodama.platform.runtime.StartupException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests starting and stopping an embedded server. */
@Tag("system")
class ServerIT {

  private static final String PASSWORD = "correct horse battery";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir private static Path sharedFolder;
  private static Server shared;

  @TempDir private Path folder;
  private final List<Server> toStop = new ArrayList<>();

  @BeforeAll
  static void start() throws Exception {
    shared = TestServers.start(sharedFolder);
    TestServers.api(shared).register("admin", PASSWORD, null);
  }

  @AfterAll
  static void stop() {
    shared.close();
  }

  @AfterEach
  void stopRemainingServers() {
    toStop.forEach(Server::close);
  }

  private Server started(Path dataFolder) throws Exception {
    Server server = TestServers.start(dataFolder);
    toStop.add(server);
    return server;
  }

  @Test
  void shouldKeepDataAcrossRestart() throws Exception {
    UUID clientId = UUID.randomUUID();
    Server first = started(folder);
    KodamaApi before = registered(first);
    String room = before.createChannel("general").roomId();
    before.send(room, clientId, "やまびこ");
    first.close();
    first.close();

    KodamaApi after = loggedIn(started(folder));
    after.send(room, clientId, "やまびこ");

    assertThat(after.messages(room, null, null, null).messages())
        .singleElement()
        .satisfies(message -> assertThat(message.content()).isEqualTo("やまびこ"));
  }

  @Test
  void shouldKeepMessagesAcceptedDuringShutdown() throws Exception {
    Queue<String> accepted = new ConcurrentLinkedQueue<>();
    Server stopping = started(folder);
    KodamaApi sender = registered(stopping);
    String room = sender.createChannel("general").roomId();
    List<Thread> senders = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      senders.add(Thread.startVirtualThread(() -> sendUntilRejected(sender, room, accepted)));
    }
    await().until(() -> accepted.size() > 20);
    stopping.close();
    for (Thread thread : senders) {
      assertThat(thread.join(TIMEOUT)).isTrue();
    }

    assertThat(allClientIds(loggedIn(started(folder)), room)).containsAll(accepted);
  }

  private static KodamaApi registered(Server server) {
    KodamaApi open = TestServers.api(server);
    return open.as(open.register("aiko", PASSWORD, null).accessToken());
  }

  private static KodamaApi loggedIn(Server server) {
    KodamaApi open = TestServers.api(server);
    return open.as(open.login("aiko", PASSWORD).accessToken());
  }

  private static void sendUntilRejected(KodamaApi api, String room, Queue<String> accepted) {
    try {
      while (true) {
        UUID id = UUID.randomUUID();
        api.send(room, id, "one of many");
        accepted.add(id.toString());
      }
    } catch (ProblemException | java.io.UncheckedIOException end) {
      // Rejected, or the port is closed. In both cases the message is not known to be stored.
    }
  }

  private static List<String> allClientIds(KodamaApi api, String room) {
    List<String> all = new ArrayList<>();
    long after = 0;
    while (true) {
      var page = api.messages(room, after, null, 200);
      page.messages().forEach(message -> all.add(message.clientId()));
      if (!page.hasMore()) {
        return all;
      }
      after = page.messages().getLast().seq();
    }
  }

  @Test
  void shouldAskClientsToReconnectOnShutdown() throws Exception {
    try (Server server = TestServers.start(folder)) {
      registered(server);
      Session session = TestServers.api(server).login("aiko", PASSWORD, "laptop");
      try (RawConnection connection = RawConnection.open(URI.create(server.url()))) {
        connection.hello(session.accessToken(), "laptop");
        Thread closing = Thread.startVirtualThread(server::close);

        connection.await(ServerFrame.Reconnect.class, TIMEOUT);

        assertThat(connection.awaitClose(TIMEOUT)).isEqualTo(1012);
        assertThat(closing.join(TIMEOUT)).isTrue();
      }
    }
  }

  @Test
  void shouldRunAlongsideServerWithSeparateData() throws Exception {
    TestServers.api(shared).register("only-here", PASSWORD, null);
    try (Server other = TestServers.start(folder)) {
      assertThat(other.port()).isNotEqualTo(shared.port());
      assertThatThrownBy(() -> TestServers.api(other).login("only-here", PASSWORD))
          .isInstanceOf(ProblemException.class);
    }
    assertThat(TestServers.api(shared).ready()).isTrue();
  }

  @Test
  void shouldCloseConnectionWhenRequestNeverCompletes() throws Exception {
    Path data = TestServers.initDataDirectory(folder);
    try (Server server = Server.start(TestServers.config(data, Map.of("http.idle-timeout", "1s")));
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      String answered = "GET /health/live HTTP/1.1\r\nHost: x\r\n\r\n";
      String endless = "GET /ws HTTP/1.1\r\nHost: x\r\nX-Long: ";
      socket.getOutputStream().write((answered + endless).getBytes(StandardCharsets.US_ASCII));
      assertThat(new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII))
          .isEqualTo("HTTP/1.1 200");

      // Write one byte per poll so that the connection is never idle.
      await()
          .pollInterval(Duration.ofMillis(100))
          .until(
              () -> {
                try {
                  socket.getOutputStream().write('x');
                  return false;
                } catch (IOException closed) {
                  return true;
                }
              });
    }
  }

  @Test
  void shouldSuggestFixWhenPortIsInUse() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String port = String.valueOf(taken.getLocalPort());

      assertThatThrownBy(() -> Server.start(TestServers.config(folder, Map.of("http.port", port))))
          .isInstanceOf(StartupException.class)
          .hasMessage(
              "Port %s is in use by another program. Choose another port with --port.", port);
    }
  }

  @Test
  void shouldSuggestFixWhenDataDirectoryIsInUse() {
    assertThatThrownBy(() -> TestServers.start(sharedFolder))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining(
            "in use by another Kodama server. Stop that server, or choose another directory with"
                + " --data");
    assertThat(TestServers.api(shared).ready()).isTrue();
  }

  @Test
  void shouldRejectChangedPartitionCount() throws Exception {
    TestServers.start(folder).close();

    assertThatThrownBy(
            () -> Server.start(TestServers.config(folder, Map.of("ingest.partitions", "4"))))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining("set it back to 8");

    TestServers.start(folder).close();
  }

  @Test
  void shouldListDependenciesInReadinessResponse() throws Exception {
    assertThat(get("/health/ready"))
        .contains("\"status\":\"ready\"")
        .contains("\"database\":true")
        .contains("\"ingest\":true")
        .contains("\"delivery\":true")
        .contains("\"presence\":true");
  }

  @Test
  void shouldExportMetricsForEveryStage() throws Exception {
    KodamaApi open = TestServers.api(shared);
    Session session = open.login("admin", PASSWORD, "laptop");
    KodamaApi user = open.as(session.accessToken());
    String room = user.createChannel("measured").roomId();
    try (RawConnection connection = RawConnection.open(URI.create(shared.url()))) {
      connection.hello(session.accessToken(), "laptop");
      connection.send(new ClientFrame.Send(UUID.randomUUID().toString(), room, "hello", "text"));
      connection.await(ServerFrame.Live.class, TIMEOUT);

      await()
          .untilAsserted(
              () ->
                  assertThat(get("/metrics"))
                      .contains("kodama_gateway_connections 1.0")
                      .contains("kodama_worker_partitions 8.0")
                      .contains("kodama_ingest_window_drafts")
                      .contains("kodama_ingest_queue_age_seconds")
                      .contains("kodama_mail_letters_total{outcome=\"sent\"} 0.0")
                      .contains("kodama_message_to_push_seconds_count")
                      .containsPattern("kodama_messages_stored_total [1-9]")
                      .containsPattern("kodama_messages_delivered_total [1-9]"));
    }
  }

  @Test
  void shouldReportConnectionCountToAdmins() throws Exception {
    KodamaApi open = TestServers.api(shared);
    Session admin = open.login("admin", PASSWORD, "phone");
    try (RawConnection connection = RawConnection.open(URI.create(shared.url()))) {
      connection.hello(admin.accessToken(), "phone");

      assertThat(open.as(admin.accessToken()).stats().connections()).isPositive();
    }
    await().until(() -> open.as(admin.accessToken()).stats().connections() == 0);
  }

  private static String get(String path) throws IOException, InterruptedException {
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(
              HttpRequest.newBuilder(URI.create(shared.url() + path)).build(),
              BodyHandlers.ofString())
          .body();
    }
  }

  @Test
  void shouldServeNewNameImmediatelyAfterRename() throws Exception {
    String admin = TestServers.api(shared).login("admin", PASSWORD).accessToken();
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpRequest rename =
          HttpRequest.newBuilder(URI.create(shared.url() + "/api/v1/admin/settings"))
              .header("Authorization", "Bearer " + admin)
              .method("PATCH", BodyPublishers.ofString("{\"name\":\"木霊の会\"}"))
              .build();
      assertThat(http.send(rename, BodyHandlers.ofString()).statusCode()).isEqualTo(200);

      HttpRequest page = HttpRequest.newBuilder(URI.create(shared.url())).build();
      assertThat(http.send(page, BodyHandlers.ofString()).body()).contains("content=\"木霊の会\"");
    }
  }
}
