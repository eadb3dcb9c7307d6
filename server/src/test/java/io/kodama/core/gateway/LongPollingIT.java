package io.kodama.core.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.HeapShare;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LongPollingIT {

  private static final String ORIGIN = "https://chat.example";

  private final GatewayFixture fixture = new GatewayFixture();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @AfterAll
  void stop() {
    http.shutdownNow();
    fixture.close();
  }

  private HttpResponse<String> call(GatewayFixture to, String method, String origin, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(
                to.url.resolve("/ws?polling=" + (body.isEmpty() ? "open" : "session")))
            .header("Origin", origin)
            .timeout(GatewayFixture.TIMEOUT)
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
  }

  private HttpResponse<String> put(String body) {
    return call(fixture, "PUT", ORIGIN, body);
  }

  private String open() {
    return put("").body().substring("open ".length());
  }

  private String connect(String token) {
    String id = open();
    put(
        "send 1 %s\n{\"type\":\"hello\",\"token\":\"%s\",\"device_id\":\"d\"}"
            .formatted(id, token));
    assertThat(put("wait 0 " + id).body()).startsWith("frames 1\n{\"type\":\"welcome\"");
    return id;
  }

  @Test
  void shouldCloseWhenTheUserSignsOut() {
    var user = fixture.user();
    String id = connect(fixture.signIn(user));
    fixture.signOut(user);
    fixture.tick();
    assertThat(put("wait 1 " + id).body()).startsWith("closed 4401");
  }

  @Test
  void shouldCloseOnlyASessionThatStopsPolling() {
    String active = connect(fixture.token(fixture.user()));
    String abandoned = connect(fixture.token(fixture.user()));
    for (int i = 0; i < 4; i++) {
      fixture.tick();
      assertThat(put("read 1 " + active).body()).isEqualTo("frames 1");
    }
    assertThat(put("wait 1 " + abandoned).body()).startsWith("closed 4408");
  }

  @Test
  void shouldRejectMalformedAndOversizedRequests() {
    String id = open();
    assertThat(put("wait " + id).statusCode()).isEqualTo(400);
    assertThat(put("x".repeat(200_000)).statusCode()).isEqualTo(413);
    assertThat(put("wait 0 " + "0".repeat(32) + id.substring(32)).body()).startsWith("closed 1006");
    put("send 1 " + id + "\n" + "x".repeat(70_000));
    assertThat(put("wait 0 " + id).body()).startsWith("closed 1009");
  }

  /** Starts a request whose last byte is missing. */
  private Socket startRequest(String body) throws IOException {
    Socket socket = RawConnection.openSocket(fixture.url);
    socket.setSoTimeout((int) GatewayFixture.TIMEOUT.toMillis());
    String head = "PUT /ws?polling=session HTTP/1.1\r\nHost: a\r\nConnection: close\r\n";
    socket
        .getOutputStream()
        .write(
            (head + "Content-Length: " + (body.length() + 1) + "\r\n\r\n" + body).getBytes(UTF_8));
    return socket;
  }

  @Test
  void shouldServeSessionsWhileAnonymousBodiesStall() throws IOException {
    String id = connect(fixture.token(fixture.user()));
    String stalledBody = "x".repeat(50_000);
    List<Socket> stalled = new ArrayList<>();
    try (Socket slow =
        startRequest("send 2 " + id + "\n{\"type\":\"ping\"}" + " ".repeat(60_000))) {
      while (stalled.size() < HeapShare.POLLING_BODIES.count(stalledBody.length()) * 3 / 2) {
        stalled.add(startRequest(stalledBody));
      }
      assertThat(isDisconnected(stalled.getFirst())).isTrue();

      assertThat(put("read 1 " + id).body()).isEqualTo("frames 1");
      slow.getOutputStream().write(' ');
      assertThat(new String(slow.getInputStream().readAllBytes(), UTF_8)).endsWith("sent 2");
    } finally {
      for (Socket socket : stalled) {
        socket.close();
      }
    }
  }

  private static boolean isDisconnected(Socket socket) throws IOException {
    try {
      return socket.getInputStream().read() < 0;
    } catch (SocketException reset) {
      return true;
    }
  }

  @Test
  void shouldDeliverMoreThanAWindowOfLongMessagesInOrder() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    String id = connect(fixture.token(users.getFirst()));
    List<String> sent = IntStream.range(0, 24).mapToObj(i -> i + "木".repeat(3_900)).toList();
    try (RawConnection sender = fixture.connect(users.getLast())) {
      for (String content : sent) {
        sender.send(GatewayFixture.send(room, content));
        sender.await(ServerFrame.Live.class, GatewayFixture.TIMEOUT);
      }
    }

    List<String> received = new ArrayList<>();
    while (received.size() < sent.size()) {
      List<String> lines = put("wait " + (1 + received.size()) + " " + id).body().lines().toList();
      assertThat(lines.getFirst()).isEqualTo("frames " + (received.size() + lines.size()));
      received.addAll(lines.subList(1, lines.size()));
    }
    assertThat(received)
        .zipSatisfy(sent, (frame, content) -> assertThat(frame).contains('"' + content + '"'));
  }

  @Test
  void shouldCheckTheOrigin() {
    assertThat(call(fixture, "PUT", "https://other.example", "").statusCode()).isEqualTo(403);
    var preflight = call(fixture, "OPTIONS", ORIGIN, "").headers();
    assertThat(preflight.firstValue("Access-Control-Allow-Origin")).contains(ORIGIN);
    assertThat(preflight.firstValue("Access-Control-Allow-Methods")).contains("PUT");
  }

  @Test
  void shouldCountTowardsTheConnectionLimit() {
    try (GatewayFixture small = fixture.another(GatewayFixture.withMaxConnections(1))) {
      String opened = call(small, "PUT", ORIGIN, "").body();
      assertThat(call(small, "PUT", ORIGIN, "").statusCode()).isEqualTo(503);
      call(small, "PUT", ORIGIN, opened.replace("open", "close 0"));
      small.tick();
      assertThat(call(small, "PUT", ORIGIN, "").statusCode()).isEqualTo(200);
    }
  }
}
