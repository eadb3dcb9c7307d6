package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.ConnectionState.Reason;
import io.kodama.client.ConnectionState.Waiting;
import io.kodama.client.fake.FakeConnection;
import io.kodama.client.fake.FakeServer;
import io.kodama.client.fake.FakeServerBehaviour;
import io.kodama.client.frame.ClientFrame;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests whether and when the client reconnects. */
class ReconnectIT extends ClientFixture {

  @ParameterizedTest
  @ValueSource(ints = {1000, 1001, 1006, 1009, 1011, 1012, 1013, 4408, 4429, 4999})
  void shouldReconnectAfterCloseCode(int code) {
    KodamaClient client = connectAndAwaitOnline(builder());
    if (code == CloseCode.ABNORMAL) {
      server.connection().drop();
    } else {
      server.connection().close(code);
    }
    awaitConnections(2);

    awaitResult(client.send("a", "back"));
    assertThat(recorder.states(Waiting.class))
        .singleElement()
        .satisfies(waiting -> assertThat(waiting.closeCode()).isEqualTo(code));
  }

  @Test
  void shouldReportRejectionReasonAndRetry() {
    AtomicInteger hellos = new AtomicInteger();
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public boolean onHello(FakeConnection connection, ClientFrame.Hello hello) {
            if (hellos.incrementAndGet() > 1) {
              return true;
            }
            connection.send(
                FakeConnection.frame("error")
                    .put("code", "rate_limited")
                    .put("message", "at most 20 devices can be connected"));
            connection.close(1013);
            return false;
          }
        });
    KodamaClient client = connectAndAwaitOnline(builder());
    server.connection().close(1013);
    awaitConnections(3);
    awaitResult(client.online());

    assertThat(recorder.states(Waiting.class))
        .extracting(Waiting::cause)
        .containsExactly("at most 20 devices can be connected", "the test wants it");
  }

  @Test
  void shouldNotReconnectWhenReplaced() {
    setBehaviour(ignoringSends());
    KodamaClient client = connectAndAwaitOnline(builder());
    CompletionStage<Ack> ack = client.send("a", "x");
    server.connection().close(CloseCode.REPLACED);

    assertThat(awaitStopped(client).reason()).isEqualTo(Reason.REPLACED);
    assertThat(awaitFailure(ack)).isInstanceOf(ClosedException.class);
    assertThat(awaitFailure(client.send("a", "y"))).isInstanceOf(ClosedException.class);
    assertThat(awaitFailure(client.history("a", 0, 1))).isInstanceOf(ClosedException.class);
    assertThat(awaitFailure(client.online())).isInstanceOf(ClosedException.class);
    assertThat(server.upgrades()).isEqualTo(1);
  }

  @Test
  void shouldReconnectOnceWhenReplacedAfterUnansweredHello() {
    AtomicInteger hellos = new AtomicInteger();
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public boolean onHello(FakeConnection connection, ClientFrame.Hello hello) {
            if (hellos.incrementAndGet() == 1) {
              connection.drop();
            } else {
              connection.close(CloseCode.REPLACED);
            }
            return false;
          }
        });
    KodamaClient client = connect(builder());

    assertThat(awaitStopped(client).reason()).isEqualTo(Reason.REPLACED);
    assertThat(recorder.states(Waiting.class))
        .extracting(Waiting::closeCode)
        .containsExactly(CloseCode.ABNORMAL, CloseCode.REPLACED);
  }

  @Test
  void shouldReconnectWithFreshTokenWhenRejected() {
    List<TokenSupplier.Need> needs = new CopyOnWriteArrayList<>();
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public boolean onHello(FakeConnection connection, ClientFrame.Hello hello) {
            if (hello.token().equals("FRESH")) {
              return true;
            }
            connection.close(CloseCode.UNAUTHENTICATED);
            return false;
          }
        });
    TokenSupplier tokens =
        need -> {
          needs.add(need);
          return new AccessToken(need.name(), null);
        };
    connectAndAwaitOnline(builder(tokens));

    assertThat(needs).containsExactly(TokenSupplier.Need.CONNECT, TokenSupplier.Need.FRESH);
  }

  @Test
  void shouldStopWhenNoOtherTokenIsAvailable() {
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public boolean onHello(FakeConnection connection, ClientFrame.Hello hello) {
            connection.send(
                FakeConnection.frame("error").put("code", "bad_request").put("message", "bad"));
            connection.close(CloseCode.UNAUTHENTICATED);
            return false;
          }
        });
    KodamaClient client = connect(builder());
    CompletionStage<Ack> ack = client.send("a", "x");

    assertThat(awaitStopped(client).reason()).isEqualTo(Reason.UNAUTHENTICATED);
    assertThat(awaitFailure(ack)).isInstanceOf(UnauthenticatedException.class);
    assertThat(awaitFailure(client.online())).isInstanceOf(UnauthenticatedException.class);
    assertThat(recorder.errors).hasSize(1);
  }

  @Test
  void shouldRetryWhenTokenSupplierFails() {
    AtomicInteger calls = new AtomicInteger();
    connectAndAwaitOnline(
        builder(
            need -> {
              if (calls.incrementAndGet() < 3) {
                throw new IOException("no network");
              }
              return new AccessToken("t", null);
            }));

    assertThat(recorder.states(Waiting.class))
        .hasSize(2)
        .allSatisfy(waiting -> assertThat(waiting.cause()).contains("no network"));
  }

  @Test
  void shouldTimeOutBlockedTokenSupplier() {
    Duration answerTimeout = Duration.ofMillis(40);
    time.expireNext(answerTimeout);
    connectAndAwaitOnline(
        builder(
                need -> {
                  if (recorder.states(Waiting.class).isEmpty()) {
                    new CountDownLatch(1).await();
                  }
                  return new AccessToken("t", null);
                })
            .answerTimeout(answerTimeout));

    assertThat(recorder.states(Waiting.class)).hasSize(1);
  }

  @Test
  void shouldHonorRetryAfter() {
    server.retryAfter("700");
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public int onUpgrade(int connection) {
            return 503;
          }
        });
    connect(builder());

    await().untilAsserted(() -> assertThat(recorder.states(Waiting.class)).hasSize(1));
    Waiting waiting = recorder.states(Waiting.class).getFirst();
    assertThat(waiting.delay()).isBetween(Duration.ofSeconds(700), Duration.ofSeconds(701));
    assertThat(waiting.cause()).contains("503");
  }

  @Test
  void shouldTryNextServerWhenOneIsUnresponsive() {
    Duration connectTimeout = Duration.ofMillis(100);
    Duration answerTimeout = Duration.ofMillis(40);
    time.expireNext(connectTimeout);
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public int onUpgrade(int connection) {
            return 0;
          }
        });
    try (FakeServer unresponsiveServer = new FakeServer();
        FakeServer good = new FakeServer()) {
      unresponsiveServer.withBehaviour(
          new FakeServerBehaviour() {
            @Override
            public int onUpgrade(int connection) {
              time.expireNext(answerTimeout);
              return 101;
            }

            @Override
            public boolean onHello(FakeConnection connection, ClientFrame.Hello hello) {
              return false;
            }
          });
      connectAndAwaitOnline(
          builder()
              .servers(List.of(server.uri(), unresponsiveServer.uri(), good.uri()))
              .connectTimeout(connectTimeout)
              .answerTimeout(answerTimeout));

      assertThat(good.connections()).hasSize(1);
      assertThat(recorder.states(ConnectionState.Connecting.class))
          .extracting(ConnectionState.Connecting::uri)
          .containsExactly(server.uri(), unresponsiveServer.uri(), good.uri());
    }
  }

  @Test
  void shouldKeepWorkingUntilRequestedReconnect() {
    server.heartbeat(40);
    KodamaClient client = connectAndAwaitOnline(builder().backoff(new Backoff(TIMEOUT, TIMEOUT)));
    FakeConnection first = server.connection();
    first.send(FakeConnection.frame("reconnect").put("after_ms", 600));
    awaitResult(client.send("a", "still here"));
    assertThat(server.connections()).hasSize(1);

    time.advance(Duration.ofMillis(600));

    awaitConnections(2);

    assertThat(first.closeCode()).isEqualTo(CloseCode.NORMAL);
    assertThat(recorder.states(Waiting.class))
        .singleElement()
        .satisfies(waiting -> assertThat(waiting.delay()).isLessThan(Duration.ofMillis(600)));
    awaitResult(client.send("a", "again"));
  }

  @Test
  void shouldBackOffOnlyAfterRepeatedRequestedReconnects() {
    connectAndAwaitOnline(builder().backoff(new Backoff(Duration.ofHours(1), Duration.ofHours(1))));
    for (int reconnects = 1; reconnects <= 4; reconnects++) {
      int expected = reconnects;
      await()
          .untilAsserted(
              () -> assertThat(recorder.states(ConnectionState.Online.class)).hasSize(expected));
      server.connection().send(FakeConnection.frame("reconnect").put("after_ms", 0));
      await().untilAsserted(() -> assertThat(recorder.states(Waiting.class)).hasSize(expected));
    }

    assertThat(recorder.states(Waiting.class).subList(0, 3))
        .extracting(Waiting::delay)
        .containsOnly(Duration.ZERO);
    assertThat(recorder.states(Waiting.class).getLast().delay()).isPositive();
  }

  @Test
  void shouldKeepRequestedReconnectTimeWhenServerClosesEarly() {
    KodamaClient client =
        connectAndAwaitOnline(
            builder().backoff(new Backoff(Duration.ofMillis(1), Duration.ofMillis(1))));
    server.connection().send(FakeConnection.frame("reconnect").put("after_ms", 3_000));
    awaitResult(client.send("a", "acknowledged after the reconnect frame"));
    time.advance(Duration.ofSeconds(1));
    server.connection().close(CloseCode.RESTARTING);
    await().untilAsserted(() -> assertThat(recorder.states(Waiting.class)).hasSize(1));

    Waiting waiting = recorder.states(Waiting.class).getFirst();
    assertThat(waiting.closeCode()).isEqualTo(CloseCode.RESTARTING);
    assertThat(waiting.delay()).isEqualTo(Duration.ofSeconds(2));
  }

  @Test
  void shouldAbortConnectionWhenCloseFrameIsUnanswered() {
    KodamaClient client = connectAndAwaitOnline(builder());
    FakeConnection first = server.connection();
    setBehaviour(unresponsive());
    first.ignoreClose();
    first.send(FakeConnection.frame("reconnect").put("after_ms", 0));
    await().untilAsserted(() -> assertThat(first.closeCode()).isEqualTo(CloseCode.NORMAL));
    setBehaviour(new FakeServerBehaviour() {});
    time.advance(Duration.ofSeconds(2));
    try {
      first.ping("wakes the writer");
    } catch (UncheckedIOException e) {
      // The writer has already checked the clock and closed the socket.
    }

    awaitConnections(2);
    awaitResult(client.send("a", "back"));
  }
}
