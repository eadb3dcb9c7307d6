package io.kodama.core.gateway;

import static io.kodama.core.gateway.GatewayFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ErrorCode;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.frame.ServerFrame.Refusal;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.intake.StubIngestLog;
import io.kodama.core.store.Actor;
import io.kodama.feature.moderation.BlockStore;
import io.kodama.feature.rooms.RoomAdminStore;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the sending rules over WebSocket connections. */
class SendingRulesGatewayIT {
  private static GatewayFixture fixture;
  private final UserId owner = fixture.user();
  private final UserId ann = fixture.user();
  private final RoomId room = fixture.group(List.of(owner, ann));

  @BeforeAll
  static void start() {
    fixture = new GatewayFixture();
    fixture.rules.store().setBlockedWords(List.of("plonk"), Actor.OPERATOR, Instant.now());
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  @BeforeEach
  void enableSlowMode() {
    new RoomAdminStore(fixture.database).setSlowMode(room, 3_600);
    fixture.rules.refresh();
  }

  private static <T extends ServerFrame> T exchange(
      RawConnection connection, ClientFrame.Send send, Class<T> expected) throws IOException {
    connection.send(send);
    ServerFrame response =
        connection.await(
            frame -> frame instanceof ServerFrame.Ack || frame instanceof Refusal, TIMEOUT);
    assertThat(response).isInstanceOf(expected);
    return expected.cast(response);
  }

  private static Refusal refusal(RawConnection connection, RoomId room, String content)
      throws IOException {
    return exchange(connection, GatewayFixture.send(room, content), Refusal.class);
  }

  @Test
  void shouldAcceptWithoutTheStoreAndRememberAcrossReconnectsAndNodes() throws IOException {
    ClientFrame.Send first = GatewayFixture.send(room, "first");
    try (RawConnection connection = fixture.connect(ann)) {
      assertThat(refusal(connection, room, "Plonk!").code()).isEqualTo(ErrorCode.BAD_REQUEST);
      fixture.gatewayMessages.setUnavailable(true);
      fixture.gatewayRooms.setUnavailable(true);
      exchange(connection, first, ServerFrame.Ack.class);
    } finally {
      fixture.gatewayMessages.setUnavailable(false);
      fixture.gatewayRooms.setUnavailable(false);
    }
    try (GatewayFixture other = fixture.another(GatewayFixture.defaults())) {
      other.rules.refresh();
      for (GatewayFixture node : List.of(fixture, other)) {
        try (RawConnection connection = node.connect(ann)) {
          Refusal second = refusal(connection, room, "second");
          assertThat(second.code()).isEqualTo(ErrorCode.NOT_ALLOWED);
          assertThat(second.retryAfterMs()).isBetween(3_000_000L, 3_600_000L);
          exchange(connection, first, ServerFrame.Ack.class);
        }
      }
    }
  }

  @Test
  void shouldRejectMessagesAndLiveEventsInBlockedDirectRoom() throws IOException {
    RoomId direct = new RoomId(fixture.ids.incrementAndGet());
    fixture.rooms.getOrCreateDirect(direct, owner, ann, Instant.now());
    try (RawConnection connection = fixture.connect(ann)) {
      new BlockStore(fixture.database).set(owner, ann, true, Actor.OPERATOR, Instant.now());
      fixture.rules.refresh();

      assertThat(refusal(connection, direct, "hello"))
          .returns(ErrorCode.NOT_ALLOWED, Refusal::code)
          .returns(null, Refusal::retryAfterMs);
      connection.sendText(
          "{\"type\":\"event\",\"room_id\":\"" + direct + "\",\"name\":\"a\",\"data\":1}");
      assertThat(connection.await(Refusal.class, TIMEOUT).code()).isEqualTo(ErrorCode.NOT_ALLOWED);
    }
  }

  @Test
  void shouldApplyLastKnownRulesWithoutTheDatabase() throws IOException {
    try (GatewayFixture own = new GatewayFixture();
        GatewayFixture node =
            own.another(
                GatewayFixture.defaults(),
                _ ->
                    new StubIngestLog(
                        _ -> CompletableFuture.completedStage(new Receipt.Durable())))) {
      List<UserId> users = node.users(2);
      RoomId slow = node.group(users);
      new RoomAdminStore(node.database).setSlowMode(slow, 3_600);
      node.rules.store().setBlockedWords(List.of("plonk"), Actor.OPERATOR, Instant.now());
      node.rules.refresh();
      try (RawConnection connection = node.connect(users.getLast())) {
        node.database.close();
        node.rules.refresh();

        ClientFrame.Send first = GatewayFixture.send(slow, "first");
        assertThat(refusal(connection, slow, "plonk").code()).isEqualTo(ErrorCode.BAD_REQUEST);
        exchange(connection, first, ServerFrame.Ack.class);
        assertThat(refusal(connection, slow, "second").code()).isEqualTo(ErrorCode.NOT_ALLOWED);
        exchange(connection, first, ServerFrame.Ack.class);
      }
    }
  }
}
