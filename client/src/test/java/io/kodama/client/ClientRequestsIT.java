package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.client.fake.FakeConnection;
import io.kodama.client.fake.FakeServerBehaviour;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.Message;
import io.kodama.client.frame.ServerFrame;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests signals, history requests and token renewal. */
class ClientRequestsIT extends ClientFixture {

  @Test
  void shouldDeliverReadTypingAndPresence() {
    connectAndAwaitOnline(builder());
    server
        .connection()
        .send(
            FakeConnection.frame("read").put("room_id", "a").put("user_id", "u").put("seq", 3),
            FakeConnection.frame("typing")
                .put("room_id", "a")
                .put("user_id", "u")
                .put("is_typing", true),
            FakeConnection.frame("presence").put("user_id", "u").put("status", "online"));

    await().untilAsserted(() -> assertThat(recorder.others).hasSize(3));
    assertThat(recorder.others)
        .containsExactly(
            new ServerFrame.Read("a", "u", 3),
            new ServerFrame.Typing("a", "u", true),
            new ServerFrame.Presence("u", "online", null));
  }

  @Test
  void shouldResendReadMarkersAndPresenceListAfterReconnect() {
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public boolean onFrame(FakeConnection connection, ClientFrame frame) {
            return connection.number() > 1 || !(frame instanceof ClientFrame.Read);
          }
        });
    KodamaClient client = connectAndAwaitOnline(builder());
    client.read("a", 7);
    client.read("a", 5);
    client.watchPresence(List.of("u1", "u2"));
    client.typing("a", true);
    await()
        .untilAsserted(
            () ->
                assertThat(server.connection().receivedFrames(ClientFrame.Typing.class))
                    .hasSize(1));
    server.connection().drop();
    awaitConnections(2);

    await().untilAsserted(() -> assertThat(server.readSeq("a")).isEqualTo(7));
    await()
        .untilAsserted(
            () ->
                assertThat(server.connection().receivedFrames(ClientFrame.WatchPresence.class))
                    .containsExactly(new ClientFrame.WatchPresence(List.of("u1", "u2"))));
    assertThat(server.connection().receivedFrames(ClientFrame.Typing.class)).isEmpty();

    server.connection().drop();
    awaitConnections(3);
    awaitResult(client.send("a", "x"));
    assertThat(server.connection().receivedFrames(ClientFrame.Read.class)).isEmpty();
  }

  @Test
  void shouldDropPresenceListThatIsTooLarge() {
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public boolean onFrame(FakeConnection connection, ClientFrame frame) {
            if (frame instanceof ClientFrame.WatchPresence) {
              connection.close(CloseCode.FRAME_TOO_LARGE);
            }
            return true;
          }
        });
    KodamaClient client = connectAndAwaitOnline(builder());
    client.watchPresence(List.of("u"));
    awaitConnections(2);

    awaitResult(client.send("a", "x"));
    assertThat(recorder.errors).singleElement().isInstanceOf(RefusedException.class);
    assertThat(server.connections()).hasSize(2);
  }

  @Test
  void shouldReadHistory() {
    server.postWithoutPush("a", 12);
    KodamaClient client = connectAndAwaitOnline(builder());
    ServerFrame.SyncPage page = awaitResult(client.history("a", 5, 4));

    assertThat(page.messages()).extracting(Message::seq).containsExactly(6L, 7L, 8L, 9L);
    assertThat(page.hasMore()).isTrue();
    assertThat(recorder.messages).isEmpty();
    assertThatThrownBy(() -> client.history("a", 0, 201))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> client.history("a", -1, 20))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void shouldCompleteEveryHistoryRequest() {
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public boolean onFrame(FakeConnection connection, ClientFrame frame) {
            if (frame instanceof ClientFrame.Sync sync && sync.roomId().equals("secret")) {
              connection.sendError("not_member", 0);
              return false;
            }
            return !(frame instanceof ClientFrame.Sync);
          }
        });
    TokenSupplier unavailable =
        need -> {
          throw new IOException("no network");
        };
    try (KodamaClient alone = KodamaClient.builder(server.uri(), unavailable, "device").connect()) {
      assertThat(awaitFailure(alone.history("a", 0, 10))).isInstanceOf(DisconnectedException.class);
    }
    Duration answerTimeout = Duration.ofMillis(40);
    KodamaClient client = connectAndAwaitOnline(builder().answerTimeout(answerTimeout));

    assertThat(awaitFailure(client.history("secret", 0, 10))).isInstanceOf(RefusedException.class);
    CompletionStage<ServerFrame.SyncPage> unanswered = client.history("a", 0, 10);
    CompletionStage<ServerFrame.SyncPage> unasked = client.history("a", 10, 10);
    time.advanceUntil(answerTimeout.dividedBy(2), unanswered.toCompletableFuture()::isDone);
    assertThat(awaitFailure(unanswered)).isInstanceOf(RequestTimeoutException.class);
    assertThat(awaitFailure(unasked)).isInstanceOf(DisconnectedException.class);
  }

  @Test
  void shouldRetryTemporarilyRejectedHistoryRequest() {
    AtomicInteger syncs = new AtomicInteger();
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public boolean onFrame(FakeConnection connection, ClientFrame frame) {
            if (frame instanceof ClientFrame.Sync && syncs.incrementAndGet() <= 2) {
              connection.sendError("rate_limited", 1);
              return false;
            }
            return true;
          }
        });
    server.postWithoutPush("a", 2);
    KodamaClient client = connectAndAwaitOnline(builder().random(SHORTEST_BACKOFF));

    assertThat(awaitResult(client.history("a", 0, 10)).messages()).hasSize(2);
  }

  @Test
  void shouldLimitPendingHistoryRequests() {
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public boolean onFrame(FakeConnection connection, ClientFrame frame) {
            return !(frame instanceof ClientFrame.Sync);
          }
        });
    KodamaClient client = connectAndAwaitOnline(builder());
    for (int i = 0; i < 256; i++) {
      client.history("a", i, 1);
    }

    assertThat(awaitFailure(client.history("a", 0, 1)))
        .isInstanceOf(TooManyRequestsException.class);
  }

  @Test
  void shouldRetryTokenRenewalUntilAccepted() {
    AtomicInteger tokens = new AtomicInteger();
    List<TokenSupplier.Need> needs = new CopyOnWriteArrayList<>();
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public boolean onHello(FakeConnection connection, ClientFrame.Hello hello) {
            if (connection.receivedFrames(ClientFrame.Hello.class).size() == 2) {
              connection.sendError("rate_limited", 1);
              return false;
            }
            return true;
          }
        });
    Duration answerTimeout = Duration.ofMillis(40);
    TokenSupplier supplier =
        need -> {
          needs.add(need);
          int number = tokens.incrementAndGet();
          if (number == 2) {
            // Only the wait for the response to the rejected hello expires.
            time.expireNext(
                answerTimeout, () -> server.receivedFrames(ClientFrame.Hello.class).size() == 2);
          }
          Instant expiresAt = Instant.now().plusMillis(number == 1 ? 600 : 600_000);
          return new AccessToken("t" + number, expiresAt);
        };
    KodamaClient client = connectAndAwaitOnline(builder(supplier).answerTimeout(answerTimeout));

    await()
        .untilAsserted(
            () ->
                assertThat(server.connection().receivedFrames(ClientFrame.Hello.class)).hasSize(3));
    assertThat(server.connection().receivedFrames(ClientFrame.Hello.class))
        .extracting(ClientFrame.Hello::token)
        .containsExactly("t1", "t2", "t2");
    assertThat(needs).containsExactly(TokenSupplier.Need.CONNECT, TokenSupplier.Need.FRESH);
    awaitResult(client.send("a", "x"));
    assertThat(server.connections()).hasSize(1);
  }
}
