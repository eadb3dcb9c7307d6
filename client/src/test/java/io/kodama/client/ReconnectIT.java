package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.ConnectionState.Reason;
import io.kodama.client.ConnectionState.Waiting;
import io.kodama.client.fake.Behaviour;
import io.kodama.client.fake.FakeConnection;
import io.kodama.client.fake.FakeServer;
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
class ReconnectIT extends LiveClientFixture {

  @ParameterizedTest
  @ValueSource(ints = {1000, 1001, 1006, 1009, 1011, 1012, 1013, 4408, 4429, 4999})
  void shouldComeBackAfter(int code) {
    KodamaClient client = online(builder());
    if (code == CloseCode.ABNORMAL) {
      server.connection().drop();
    } else {
      server.connection().close(code);
    }
    awaitConnections(2);

    done(client.send("a", "back"));
    assertThat(heard.states(Waiting.class))
        .singleElement()
        .satisfies(waiting -> assertThat(waiting.closeCode()).isEqualTo(code));
  }

  @Test
  void shouldSayWhyItIsNotWelcomeAndTryAgain() {
    AtomicInteger hellos = new AtomicInteger();
    behave(
        new Behaviour() {
          @Override
          public boolean hello(FakeConnection connection, ClientFrame.Hello hello) {
            if (hellos.incrementAndGet() > 1) {
              return true;
            }
            connection.say(
                FakeConnection.frame("error")
                    .put("code", "rate_limited")
                    .put("message", "at most 20 devices can be connected"));
            connection.close(1013);
            return false;
          }
        });
    KodamaClient client = online(builder());
    server.connection().close(1013);
    awaitConnections(3);
    done(client.online());

    assertThat(heard.states(Waiting.class))
        .extracting(Waiting::cause)
        .containsExactly("at most 20 devices can be connected", "the test wants it");
  }

  @Test
  void shouldNeverComeBackWhenReplaced() {
    behave(swallowing());
    KodamaClient client = online(builder());
    CompletionStage<Ack> ack = client.send("a", "x");
    server.connection().close(CloseCode.REPLACED);

    assertThat(awaitStopped(client).reason()).isEqualTo(Reason.REPLACED);
    assertThat(failure(ack)).isInstanceOf(ClosedException.class);
    assertThat(failure(client.send("a", "y"))).isInstanceOf(ClosedException.class);
    assertThat(failure(client.history("a", 0, 1))).isInstanceOf(ClosedException.class);
    assertThat(failure(client.online())).isInstanceOf(ClosedException.class);
    assertThat(server.upgrades()).isEqualTo(1);
  }

  @Test
  void shouldComeBackWithAFreshTokenWhenTheOldOneIsRefused() {
    List<TokenSupplier.Need> needs = new CopyOnWriteArrayList<>();
    behave(
        new Behaviour() {
          @Override
          public boolean hello(FakeConnection connection, ClientFrame.Hello hello) {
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
    online(builder(tokens));

    assertThat(needs).containsExactly(TokenSupplier.Need.CONNECT, TokenSupplier.Need.FRESH);
  }

  @Test
  void shouldStopWhenThereIsNoOtherToken() {
    behave(
        new Behaviour() {
          @Override
          public boolean hello(FakeConnection connection, ClientFrame.Hello hello) {
            connection.say(
                FakeConnection.frame("error").put("code", "bad_request").put("message", "bad"));
            connection.close(CloseCode.UNAUTHENTICATED);
            return false;
          }
        });
    KodamaClient client = connect(builder());
    CompletionStage<Ack> ack = client.send("a", "x");

    assertThat(awaitStopped(client).reason()).isEqualTo(Reason.UNAUTHENTICATED);
    assertThat(failure(ack)).isInstanceOf(UnauthenticatedException.class);
    assertThat(failure(client.online())).isInstanceOf(UnauthenticatedException.class);
    assertThat(heard.errors).hasSize(1);
  }

  @Test
  void shouldTryAgainWhenTheSupplierFails() {
    AtomicInteger calls = new AtomicInteger();
    online(
        builder(
            need -> {
              if (calls.incrementAndGet() < 3) {
                throw new IOException("no network");
              }
              return new AccessToken("t", null);
            }));

    assertThat(heard.states(Waiting.class))
        .hasSize(2)
        .allSatisfy(waiting -> assertThat(waiting.cause()).contains("no network"));
  }

  @Test
  void shouldNotWaitForeverForTheSupplier() {
    Duration answerTimeout = Duration.ofMillis(40);
    time.expireNext(answerTimeout);
    online(
        builder(
                need -> {
                  if (heard.states(Waiting.class).isEmpty()) {
                    new CountDownLatch(1).await();
                  }
                  return new AccessToken("t", null);
                })
            .answerTimeout(answerTimeout));

    assertThat(heard.states(Waiting.class)).hasSize(1);
  }

  @Test
  void shouldLeaveTheServerInPeaceForAsLongAsItAsks() {
    server.retryAfter("700");
    behave(
        new Behaviour() {
          @Override
          public int upgrade(int connection) {
            return 503;
          }
        });
    connect(builder());

    await().untilAsserted(() -> assertThat(heard.states(Waiting.class)).hasSize(1));
    Waiting waiting = heard.states(Waiting.class).getFirst();
    assertThat(waiting.delay()).isBetween(Duration.ofSeconds(700), Duration.ofSeconds(701));
    assertThat(waiting.cause()).contains("503");
  }

  @Test
  void shouldGoToTheNextServerWhenOneIsSilent() {
    Duration connectTimeout = Duration.ofMillis(100);
    Duration answerTimeout = Duration.ofMillis(40);
    time.expireNext(connectTimeout);
    behave(
        new Behaviour() {
          @Override
          public int upgrade(int connection) {
            return 0;
          }
        });
    try (FakeServer deaf = new FakeServer();
        FakeServer good = new FakeServer()) {
      deaf.behaving(
          new Behaviour() {
            @Override
            public int upgrade(int connection) {
              time.expireNext(answerTimeout);
              return 101;
            }

            @Override
            public boolean hello(FakeConnection connection, ClientFrame.Hello hello) {
              return false;
            }
          });
      online(
          builder()
              .servers(List.of(server.uri(), deaf.uri(), good.uri()))
              .connectTimeout(connectTimeout)
              .answerTimeout(answerTimeout));

      assertThat(good.connections()).hasSize(1);
      assertThat(heard.states(ConnectionState.Connecting.class))
          .extracting(ConnectionState.Connecting::uri)
          .containsExactly(server.uri(), deaf.uri(), good.uri());
    }
  }

  @Test
  void shouldReconnectWhenTheServerAsksAndServeUntilThen() {
    server.heartbeat(40);
    KodamaClient client = online(builder().backoff(new Backoff(SOON, SOON)));
    FakeConnection first = server.connection();
    first.say(FakeConnection.frame("reconnect").put("after_ms", 600));
    done(client.send("a", "still here"));
    assertThat(server.connections()).hasSize(1);

    time.advance(Duration.ofMillis(600));

    awaitConnections(2);

    assertThat(first.closeCode()).isEqualTo(CloseCode.NORMAL);
    assertThat(heard.states(Waiting.class))
        .singleElement()
        .satisfies(waiting -> assertThat(waiting.delay()).isLessThan(Duration.ofMillis(600)));
    done(client.send("a", "again"));
  }

  @Test
  void shouldNotWaitBetweenTheMovesOfAnUpgradeButBetweenThoseWithoutEnd() {
    online(builder().backoff(new Backoff(Duration.ofHours(1), Duration.ofHours(1))));
    for (int moves = 1; moves <= 4; moves++) {
      int so = moves;
      await()
          .untilAsserted(() -> assertThat(heard.states(ConnectionState.Online.class)).hasSize(so));
      server.connection().say(FakeConnection.frame("reconnect").put("after_ms", 0));
      await().untilAsserted(() -> assertThat(heard.states(Waiting.class)).hasSize(so));
    }

    assertThat(heard.states(Waiting.class).subList(0, 3))
        .extracting(Waiting::delay)
        .containsOnly(Duration.ZERO);
    assertThat(heard.states(Waiting.class).getLast().delay()).isPositive();
  }

  @Test
  void shouldKeepToTheMomentThatTheServerChoseWhenItClosesEarlier() {
    KodamaClient client =
        online(builder().backoff(new Backoff(Duration.ofMillis(1), Duration.ofMillis(1))));
    server.connection().say(FakeConnection.frame("reconnect").put("after_ms", 3_000));
    done(client.send("a", "acknowledged after the reconnect frame"));
    time.advance(Duration.ofSeconds(1));
    server.connection().close(CloseCode.RESTARTING);
    await().untilAsserted(() -> assertThat(heard.states(Waiting.class)).hasSize(1));

    Waiting waiting = heard.states(Waiting.class).getFirst();
    assertThat(waiting.closeCode()).isEqualTo(CloseCode.RESTARTING);
    assertThat(waiting.delay()).isEqualTo(Duration.ofSeconds(2));
  }

  @Test
  void shouldGiveUpAnOpenConnectionWhoseGoodbyeIsNotAnswered() {
    KodamaClient client = online(builder());
    FakeConnection first = server.connection();
    behave(deaf());
    first.ignoreClose();
    first.say(FakeConnection.frame("reconnect").put("after_ms", 0));
    await().untilAsserted(() -> assertThat(first.closeCode()).isEqualTo(CloseCode.NORMAL));
    behave(new Behaviour() {});
    time.advance(Duration.ofSeconds(2));
    try {
      first.ping("wakes the writer");
    } catch (UncheckedIOException e) {
      // The writer has already checked the clock and closed the socket.
    }

    awaitConnections(2);
    done(client.send("a", "back"));
  }
}
