package io.kodama.core.gateway;

import static io.kodama.core.gateway.GatewayFixture.send;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ErrorCode;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.intake.StubIngestLog;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.config.Rate;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests timeouts, rate limits and draining, each on a gateway with tight limits. */
class GatewayLimitsIT {

  private static final Duration TIMEOUT = ofSeconds(60);

  private static GatewayFixture shared;

  @BeforeAll
  static void start() {
    shared = new GatewayFixture();
  }

  @AfterAll
  static void stop() {
    shared.close();
  }

  @Test
  void shouldCloseConnectionWithoutHello() throws IOException {
    try (GatewayFixture fixture =
            shared.polling(
                GatewayFixture.config(
                    ofMillis(1), Rate.perSecond(100, 500), GatewayFixture.NEVER));
        RawConnection silent = fixture.open()) {
      assertThat(silent.awaitClose(TIMEOUT)).isEqualTo(4401);
    }
  }

  @Test
  void shouldCloseIdleConnectionButKeepOneThatAnswersPings() throws IOException {
    UserId user = shared.user();
    try (GatewayFixture fixture = shared.another(GatewayFixture.defaults());
        RawConnection answering = fixture.connect(user);
        RawConnection silent = fixture.connect(fixture.user())) {
      silent.pauseReading();
      // A paused client may still answer one ping. Three ticks without a pong close it.
      for (int i = 0; i < 8; i++) {
        fixture.tick();
        // The client has answered the tick's ping by the time it receives this later frame.
        fixture.announcedGroup(List.of(user));
        answering.await(ServerFrame.RoomChange.class, TIMEOUT);
      }
      assertThat(answering.isClosed()).isFalse();
      silent.awaitClose(TIMEOUT);
      await().until(() -> fixture.metrics.scrape().contains("kodama_gateway_connections 1.0"));
      answering.send(new ClientFrame.Ping());
      answering.await(ServerFrame.Pong.class, TIMEOUT);
    }
  }

  @Test
  void shouldRateLimitMessages() throws IOException {
    try (GatewayFixture fixture = shared.another(GatewayFixture.config(Rate.perDay(1, 5)))) {
      UserId alice = fixture.user();
      RoomId room = fixture.group(List.of(alice));
      try (RawConnection connection = fixture.connect(alice)) {
        for (int i = 0; i < 6; i++) {
          connection.send(send(room, "m" + i));
        }
        ServerFrame.Refusal error = connection.await(ServerFrame.Refusal.class, TIMEOUT);
        assertThat(error.code()).isEqualTo(ErrorCode.RATE_LIMITED);
        assertThat(error.clientId()).isNotNull();
        assertThat(error.retryAfterMs())
            .isBetween(Duration.ofHours(23).toMillis(), Duration.ofDays(1).toMillis());
      }
    }
  }

  @Test
  void shouldNotCountReadMarkersAgainstMessageLimit() throws IOException {
    try (GatewayFixture fixture = shared.another(GatewayFixture.config(Rate.perDay(5, 5)))) {
      UserId alice = fixture.user();
      RoomId room = fixture.group(List.of(alice));
      try (RawConnection connection = fixture.connect(alice)) {
        for (int i = 0; i < 5; i++) {
          connection.send(new ClientFrame.Read(room.toString(), 0));
        }
        for (int i = 0; i < 5; i++) {
          connection.send(send(room, "m" + i));
          connection.await(ServerFrame.Ack.class, TIMEOUT);
        }
      }
    }
  }

  @Test
  void shouldRejectConnectionsAboveLimit() throws IOException {
    List<RawConnection> open = new ArrayList<>();
    try (GatewayFixture fixture = shared.another(GatewayFixture.defaults())) {
      for (int i = 0; i < 50; i++) {
        open.add(fixture.open());
      }
      assertThatThrownBy(fixture::open).isInstanceOf(IOException.class).hasMessageContaining("503");
      open.removeLast().close();
      await().ignoreExceptions().until(() -> open.add(fixture.open()));
    } finally {
      open.forEach(RawConnection::close);
    }
  }

  @Test
  void shouldKeepAUserWhileAnonymousClientsFillTheBuffersWithIncompleteFrames() throws IOException {
    byte[] incomplete = new byte[60_000];
    System.arraycopy(
        new byte[] {(byte) 0x81, (byte) 0xFE, (byte) 0xFF, (byte) 0xFF}, 0, incomplete, 0, 4);
    int count = HeapShare.CONNECTION_BUFFERS.count(incomplete.length) * 3 / 2;
    List<RawConnection> anonymous = new ArrayList<>();
    try (GatewayFixture fixture = shared.another(GatewayFixture.withMaxConnections(count + 1));
        RawConnection user = fixture.connect(fixture.user())) {
      while (anonymous.size() < count) {
        anonymous.add(fixture.open());
        anonymous.getLast().sendBytes(incomplete);
      }
      fixture.tick();

      await().until(() -> anonymous.stream().filter(RawConnection::isClosed).count() > count / 4);
      user.send(new ClientFrame.Ping());
      user.await(ServerFrame.Pong.class, TIMEOUT);
    } finally {
      anonymous.forEach(RawConnection::close);
    }
  }

  @Test
  void shouldLeaveRoomForSingleMessagesWhileBurstsAreUnacknowledged() throws IOException {
    CompletableFuture<Receipt> receipt = new CompletableFuture<>();
    AtomicInteger appended = new AtomicInteger();
    StubIngestLog log =
        new StubIngestLog(
            _ -> {
              appended.incrementAndGet();
              return receipt;
            });
    String content = "x".repeat(32 * 1024 - 1); // counts as 64 KiB
    int halfBudget = Math.toIntExact(Math.ceilDiv(HeapShare.INGEST_WINDOW.bytes() / 2, 64 * 1024));
    List<UserId> users = shared.users(Math.ceilDiv(halfBudget, 3) + 1);
    RoomId room = shared.group(users);
    List<RawConnection> senders = new ArrayList<>();
    try (GatewayFixture fixture =
        shared.another(GatewayFixture.withMaxConnections(users.size()), _ -> log)) {
      for (int i = 0; i < halfBudget; i++) {
        if (i % 3 == 0) {
          senders.add(fixture.connect(users.get(i / 3)));
        }
        senders
            .getLast()
            .send(
                new ClientFrame.Send(
                    UUID.randomUUID().toString(), room.toString(), content, "data"));
      }
      await().until(() -> appended.get() == halfBudget);
      senders.getFirst().send(send(room, "one more"));
      assertThat(senders.getFirst().await(ServerFrame.Refusal.class, TIMEOUT).code())
          .isEqualTo(ErrorCode.BUSY);

      senders.add(fixture.connect(users.getLast()));
      senders.getLast().send(send(room, "a single message"));
      await().until(() -> appended.get() == halfBudget + 1);
    } finally {
      senders.forEach(RawConnection::close);
    }
  }

  @Test
  void shouldLimitTheTokenRenewalsOfOneUser() throws IOException {
    UserId user = shared.user();
    try (GatewayFixture fixture = shared.another(GatewayFixture.defaults());
        RawConnection connection = fixture.connect(user)) {
      fixture.gatewayRooms.block("listPositions");
      int before = fixture.gatewayRooms.calls("listPositions");
      for (int i = 0; i < 30; i++) {
        connection.send(new ClientFrame.Hello(fixture.token(user), "device-1", true));
      }
      assertThat(connection.await(ServerFrame.Refusal.class, TIMEOUT).code())
          .isEqualTo(ErrorCode.BUSY);
      assertThat(fixture.gatewayRooms.calls("listPositions")).isLessThanOrEqualTo(before + 2);

      fixture.gatewayRooms.release("listPositions");
      connection.await(ServerFrame.Welcome.class, TIMEOUT);
    }
  }

  @Test
  void shouldAckInFlightMessagesAndRequestReconnectOnDrain() throws IOException {
    try (GatewayFixture fixture = shared.another(GatewayFixture.defaults())) {
      UserId alice = fixture.user();
      RoomId room = fixture.group(List.of(alice));
      try (RawConnection connection = fixture.connect(alice)) {
        for (int i = 0; i < 50; i++) {
          connection.send(send(room, "m" + i));
        }
        connection.await(ServerFrame.Ack.class, TIMEOUT);
        fixture.gateway.drain();

        assertThat(connection.awaitClose(TIMEOUT)).isEqualTo(1012);
        String all = String.join("\n", connection.texts());
        assertThat(all.split("\"type\":\"ack\"", -1)).hasSize(51);
        assertThat(all).contains("\"type\":\"reconnect\"");
        assertThatThrownBy(fixture::open).hasMessageContaining("503");
      }
    }
  }

  @Test
  void shouldReuseFeedsAfterReconnect() throws IOException {
    try (GatewayFixture fixture = shared.anotherRetainingFeeds()) {
      UserId user = fixture.user();
      RoomId room = fixture.group(List.of(user));
      fixture.connect(user).close();
      await().until(() -> fixture.metrics.scrape().contains("kodama_gateway_connections 0.0"));
      int reads = fixture.gatewayRooms.calls("listPositions");

      try (RawConnection again = fixture.connect(user)) {
        assertThat(fixture.gatewayRooms.calls("listPositions")).isEqualTo(reads + 1);
        again.send(send(room, "back again"));
        again.await(ServerFrame.Live.class, TIMEOUT);
      }
    }
  }

  @Test
  void shouldReleaseAllStateAfterDisconnect() throws IOException {
    try (GatewayFixture fixture = shared.another(GatewayFixture.defaults())) {
      List<UserId> users = fixture.users(10);
      RoomId kept = fixture.group(users);
      List<RawConnection> open = new ArrayList<>();
      for (UserId user : users) {
        open.add(fixture.connect(user));
      }
      RoomId left = fixture.announcedGroup(users);
      fixture.remove(left, users.getFirst());
      open.getFirst().send(new ClientFrame.WatchPresence(List.of(users.getLast().toString())));
      open.getLast().send(send(kept, "the last word"));
      open.getFirst().await(ServerFrame.Live.class, TIMEOUT);
      assertThat(fixture.metrics.scrape()).contains("kodama_gateway_rooms 2.0");

      open.forEach(RawConnection::close);

      await()
          .untilAsserted(
              () ->
                  assertThat(fixture.metrics.scrape())
                      .contains("kodama_gateway_rooms 0.0", "kodama_gateway_connections 0.0"));
    }
  }

  @Test
  void shouldCountEachMessageOnce() throws IOException {
    try (GatewayFixture fixture = shared.another(GatewayFixture.defaults())) {
      UserId alice = fixture.user();
      RoomId room = fixture.group(List.of(alice));
      try (RawConnection connection = fixture.connect(alice)) {
        for (int i = 0; i < 3; i++) {
          connection.send(send(room, "m" + i));
          connection.await(ServerFrame.Ack.class, TIMEOUT);
        }
        // The last message is counted just after its ack is sent.
        await()
            .untilAsserted(
                () ->
                    assertThat(fixture.metrics.scrape())
                        .contains(
                            "kodama_messages_accepted_total 3.0",
                            "kodama_messages_stored_total 3.0",
                            "kodama_messages_delivered_total 3.0",
                            "kodama_ingest_to_ack_seconds_count 3"));
      }
    }
  }
}
