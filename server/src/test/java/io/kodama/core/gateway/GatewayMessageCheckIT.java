package io.kodama.core.gateway;

import static io.kodama.core.gateway.GatewayFixture.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import io.kodama.app.api.ApiFixture;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ErrorCode;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.frame.ServerFrame.Refusal;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.rules.BackendSettings;
import io.kodama.core.rules.BackendSettings.CheckFailure;
import io.kodama.core.rules.BackendSettings.Receiver;
import io.kodama.core.rules.MessageCheck;
import io.kodama.core.rules.SendingRules;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.outbound.StandardWebhook;
import io.kodama.platform.outbound.TestWebhookReceiver;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the check before sending with several messages in flight on one connection. */
class GatewayMessageCheckIT {
  private static final String PATH = "/check";
  private static final String ALLOW = "{\"allow\":true}";

  @AutoClose private static final GatewayFixture FIXTURE = new GatewayFixture();
  @AutoClose private final TestWebhookReceiver backend = new TestWebhookReceiver();
  @AutoClose private final SendingRules rules = FIXTURE.rules;
  @AutoClose private RawConnection connection;

  private final UserId ann = FIXTURE.user();
  private final UserId bob = FIXTURE.user();
  private final RoomId ordinary = FIXTURE.group(List.of(ann));
  private final RoomId managed = new RoomId(FIXTURE.ids.incrementAndGet());

  @BeforeEach
  void connect() throws IOException {
    FIXTURE.rooms.create(
        new NewRoom(
            managed, RoomType.GROUP, "order", ann, List.of(bob), Instant.now(), false, true, null));
    Receiver receiver = new Receiver(backend.url(PATH), StandardWebhook.newSecret());
    rules.configure(
        new BackendSettings(
            List.of("shop.paid"),
            Optional.empty(),
            Optional.of(receiver),
            TIMEOUT,
            CheckFailure.BUSY),
        ApiFixture.LOOPBACK);
    connection = FIXTURE.connect(ann);
  }

  private static void respond(HttpExchange call, String body) throws IOException {
    call.sendResponseHeaders(200, 0);
    call.getResponseBody().write(body.getBytes(UTF_8));
  }

  /** Sends a message whose check is held, and one behind it that is allowed at once. */
  private void sendTwo(String firstResponse) throws IOException {
    CountDownLatch isHeld = new CountDownLatch(1);
    backend.handle(
        PATH,
        call -> {
          backend.handle(PATH, next -> respond(next, ALLOW));
          isHeld.countDown();
          backend.awaitRelease();
          respond(call, firstResponse);
        });
    connection.send(GatewayFixture.send(managed, "first"));
    await().until(() -> isHeld.getCount() == 0);
    connection.send(GatewayFixture.send(managed, "second"));
    await().until(() -> backend.requests(PATH).size() == 2);
  }

  private List<String> stored(RoomId room) {
    return FIXTURE.messages.readRange(room, 1, 500, 500).stream().map(Message::content).toList();
  }

  @Test
  void shouldKeepTheOrderAndNotDelayAnotherRoom() throws IOException {
    sendTwo(ALLOW);
    connection.send(GatewayFixture.send(ordinary, "elsewhere"));
    connection.await(ServerFrame.Ack.class, TIMEOUT);
    assertThat(stored(ordinary)).containsExactly("elsewhere");
    assertThat(stored(managed)).isEmpty();

    backend.release();
    connection.await(ServerFrame.Ack.class, TIMEOUT);
    connection.await(ServerFrame.Ack.class, TIMEOUT);
    assertThat(stored(managed)).containsExactly("first", "second");
    assertThat(backend.requests(PATH)).hasSize(2);
  }

  @Test
  void shouldNotLetAMessageOvertakeOneThatMustBeSentAgain() throws IOException {
    sendTwo("broken");
    backend.release();

    assertThat(connection.await(Refusal.class, TIMEOUT).code()).isEqualTo(ErrorCode.BUSY);
    assertThat(connection.await(Refusal.class, TIMEOUT).code()).isEqualTo(ErrorCode.BUSY);
    connection.send(GatewayFixture.send(managed, "third"));
    connection.await(ServerFrame.Ack.class, TIMEOUT);
    assertThat(stored(managed)).containsExactly("third");
  }

  private void holdChecks() {
    backend.handle(
        PATH,
        call -> {
          backend.awaitRelease();
          respond(call, ALLOW);
        });
  }

  private List<String> sendNumbered(int count, String padding) throws IOException {
    List<String> contents = IntStream.range(0, count).mapToObj(i -> i + padding).toList();
    for (String content : contents) {
      connection.send(GatewayFixture.send(managed, content));
    }
    return contents;
  }

  /** Returns when the gateway has handled all earlier frames of the connection. */
  private void sendElsewhere() throws IOException {
    ClientFrame.Send send = GatewayFixture.send(ordinary, "elsewhere");
    connection.send(send);
    connection.await(
        frame -> frame instanceof ServerFrame.Ack ack && ack.clientId().equals(send.clientId()),
        TIMEOUT);
  }

  private void assertThatAnotherMemberCanSend() throws IOException {
    await().until(() -> backend.requests(PATH).size() == MessageCheck.MAX_CALLS_PER_SENDER);
    backend.handle(PATH, call -> respond(call, ALLOW));
    try (RawConnection other = FIXTURE.connect(bob)) {
      other.send(GatewayFixture.send(managed, "other"));
      other.await(ServerFrame.Ack.class, TIMEOUT);
    }
  }

  @Test
  void shouldStoreABurstInOrderWithoutDelayingOtherRoomsOrMembers() throws IOException {
    holdChecks();
    List<String> burst = sendNumbered(300, "");
    sendElsewhere();
    assertThatAnotherMemberCanSend();

    backend.release();
    await().until(() -> stored(managed).size() == 301);
    assertThat(stored(managed).subList(1, 301)).isEqualTo(burst);
  }

  @Test
  void shouldStoreABurstInOrderOverLongPolling() throws IOException {
    holdChecks();
    List<String> burst = IntStream.range(0, 300).mapToObj(String::valueOf).toList();
    try (PollingClient client = new PollingClient(FIXTURE, ann)) {
      for (int from = 0; from < burst.size(); from += 100) {
        client.send(managed, burst.subList(from, from + 100));
      }
      client.send(ordinary, List.of("elsewhere"));
      client.receive("ack");
      assertThatAnotherMemberCanSend();

      backend.release();
      await().until(() -> stored(managed).size() == 301);
      assertThat(stored(managed).subList(1, 301)).isEqualTo(burst);
    }
  }

  @Test
  void shouldHoldBackAPollingClientUntilItHasConfirmedTheError() {
    backend.respondWith(PATH, 500);
    try (PollingClient client = new PollingClient(FIXTURE, ann)) {
      String before = rejections();
      client.send(managed, List.of("failed"));
      await().until(() -> !rejections().equals(before));
      backend.handle(PATH, call -> respond(call, ALLOW));
      client.send(managed, List.of("in transit"));

      client.receive("error");
      client.send(managed, List.of("new"));
      await().until(() -> stored(managed).contains("new"));
      assertThat(stored(managed)).containsExactly("new");
    }
  }

  @Test
  void shouldRejectTheRestOfABurstThatExceedsTheShareOfItsSender() throws IOException {
    holdChecks();
    int count = HeapShare.PENDING_SENDS.count(8 * 1024) / 4 + 10;
    sendNumbered(count, "x".repeat(3_900));
    assertThat(connection.await(Refusal.class, TIMEOUT).code()).isEqualTo(ErrorCode.BUSY);
    connection.send(GatewayFixture.send(managed, "short enough for the share"));
    sendElsewhere();
    assertThatAnotherMemberCanSend();

    assertThat(String.join("", connection.texts()).split("check_unavailable", -1))
        .as("the parts around nine errors for the burst and one for the short message")
        .hasSize(11);
  }

  @Test
  void shouldRejectMessagesThatWereSentBeforeTheErrorArrived() throws IOException {
    backend.respondWith(PATH, 500);
    connection.pauseReading();
    // The client reads at most one more frame, so the pong keeps it from reading the error.
    connection.send(new ClientFrame.Ping());
    ClientFrame.Send first = GatewayFixture.send(managed, "first");
    ClientFrame.Send second = GatewayFixture.send(managed, "second");
    String before = rejections();
    connection.send(first);
    await().until(() -> !rejections().equals(before));
    backend.handle(PATH, call -> respond(call, ALLOW));

    connection.send(second);
    connection.send(first);
    connection.send(second);
    await().until(() -> stored(managed).size() == 2);
    assertThat(stored(managed)).containsExactly("first", "second");
    assertThat(backend.requests(PATH)).hasSize(3);
  }

  private static String rejections() {
    return FIXTURE
        .metrics
        .scrape()
        .lines()
        .filter(line -> line.contains("reason=\"busy\""))
        .collect(joining());
  }

  @Test
  void shouldEndTheChecksOfAClientThatHasLeft() throws IOException {
    holdChecks();
    sendNumbered(20, "");
    sendElsewhere();
    await().until(() -> backend.requests(PATH).size() == MessageCheck.MAX_CALLS_PER_SENDER);
    backend.handle(PATH, call -> respond(call, ALLOW));
    connection.close();

    // Running checks would use up the sender's share until their timeout.
    try (RawConnection again = FIXTURE.connect(ann, "device-2")) {
      ClientFrame.Send send = GatewayFixture.send(managed, "again");
      await()
          .until(
              () -> {
                again.send(send);
                return again.await(
                        frame -> frame instanceof ServerFrame.Ack || frame instanceof Refusal,
                        TIMEOUT)
                    instanceof ServerFrame.Ack;
              });
    }
    assertThat(stored(managed)).containsExactly("again");
  }

  @Test
  void shouldRejectOnlyTheDeniedMessage() throws IOException {
    sendTwo("{\"allow\":false,\"reason\":\"No phone numbers.\"}");
    backend.release();

    await().until(() -> stored(managed).equals(List.of("second")));
    assertThat(connection.await(Refusal.class, TIMEOUT).code()).isEqualTo(ErrorCode.NOT_ALLOWED);
    assertThat(connection.texts())
        .anyMatch(text -> text.contains("check_rejected") && text.contains("No phone numbers."));
  }

  @Test
  void shouldRejectATypeOfTheBackend() throws IOException {
    connection.sendText(
        "{\"type\":\"send\",\"room_id\":\"%s\",\"client_id\":\"%s\",\"content\":\"Paid\",\"message_type\":\"shop.paid\"}"
            .formatted(ordinary, UUID.randomUUID()));

    assertThat(connection.await(Refusal.class, TIMEOUT).code()).isEqualTo(ErrorCode.NOT_ALLOWED);
  }
}
