package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.ConnectionState.Waiting;
import io.kodama.client.fake.FakeConnection;
import io.kodama.client.fake.FakeServerBehaviour;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.Message;
import io.kodama.client.frame.ServerFrame;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Verifies that the client distinguishes a dead server from an idle one and from a slow listener.
 */
class HeartbeatIT extends ClientFixture {

  private static final Duration HEARTBEAT = Duration.ofMillis(40);

  private int pings() {
    return server.receivedFrames(ClientFrame.Ping.class).size();
  }

  /** Advances the clock by one heartbeat at a time, and waits for the ping that each one causes. */
  private void advanceHeartbeats(int count) {
    for (int i = 0; i < count; i++) {
      int before = pings();
      time.advance(HEARTBEAT);
      await().until(() -> pings() > before);
    }
  }

  @Test
  void shouldReconnectWhenServerIsSilentForTwoHeartbeats() {
    server.heartbeat(HEARTBEAT.toMillis());
    time.expireNext(HEARTBEAT.multipliedBy(2), () -> pings() > 0);
    connectAndAwaitOnline(builder());
    setBehaviour(unresponsive());
    time.advance(HEARTBEAT);
    awaitConnections(2);

    assertThat(server.connections().getFirst().receivedFrames(ClientFrame.Ping.class)).isNotEmpty();
    assertThat(recorder.states(Waiting.class).getFirst().cause())
        .contains("no data from the server");
  }

  @Test
  void shouldKeepIdleConnectionOpen() {
    server.heartbeat(HEARTBEAT.toMillis());
    connectAndAwaitOnline(builder());

    advanceHeartbeats(5);
    assertThat(server.connections()).hasSize(1);
  }

  @Test
  void shouldRespondToPings() {
    connectAndAwaitOnline(builder());
    server.connection().ping("payload");

    await().untilAsserted(() -> assertThat(server.connection().pongs()).hasSize(1));
    assertThat(server.connection().pongs().getFirst().payload())
        .isEqualTo("payload".getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void shouldNotTimeOutBecauseOfSlowListener() throws InterruptedException {
    server.heartbeat(HEARTBEAT.toMillis());
    CountDownLatch entered = new CountDownLatch(1);
    CountDownLatch release = new CountDownLatch(1);
    RecordingListener slow =
        new RecordingListener() {
          @Override
          public void onMessage(Message message) {
            entered.countDown();
            try {
              assertThat(release.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
            super.onMessage(message);
          }
        };
    KodamaClient client =
        connectAndAwaitOnline(builder().listener(slow).answerTimeout(HEARTBEAT.multipliedBy(2)));
    server.post("a", "slow to take");
    assertThat(entered.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    CompletionStage<Ack> ack = client.send("b", "its ack lies unread");
    await().until(() -> !server.receivedFrames(ClientFrame.Send.class).isEmpty());
    // Five heartbeats exceed the response timeout. The client must keep sending pings.
    advanceHeartbeats(5);
    // Once this marker arrives, no write that began before the last advance is still in progress.
    client.typing("b", true);
    await().until(() -> !server.receivedFrames(ClientFrame.Typing.class).isEmpty());
    release.countDown();

    awaitResult(ack);
    assertThat(server.connections()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldReconnectWhenServerStopsReading(boolean talking) throws InterruptedException {
    CountDownLatch finished = new CountDownLatch(1);
    server.heartbeat(300);
    server.withBehaviour(
        new FakeServerBehaviour() {
          @Override
          public SendOutcome onSend(FakeConnection connection, ClientFrame.Send send) {
            while (connection.number() == 1 && finished.getCount() > 0) {
              try {
                if (!finished.await(50, TimeUnit.MILLISECONDS) && talking) {
                  connection.send(new ServerFrame.Typing("a", "other", true));
                }
              } catch (InterruptedException | UncheckedIOException e) {
                return SendOutcome.DROP;
              }
            }
            return SendOutcome.ACK;
          }
        });
    Duration answerTimeout = Duration.ofSeconds(30);
    // Time that passes inside the listener counts against a blocked write, but not against an ack.
    RecordingListener listener =
        new RecordingListener() {
          @Override
          public void onTyping(ServerFrame.Typing typing) {
            time.advance(answerTimeout);
          }
        };
    AtomicBoolean queued = new AtomicBoolean();
    if (!talking) {
      time.expireNext(Duration.ofMillis(2 * 300), queued::get);
    }
    KodamaClient client =
        connectAndAwaitOnline(
            builder().listener(listener).maxInFlight(1_000).answerTimeout(answerTimeout));
    List<CompletionStage<Ack>> acks = new ArrayList<>();
    for (int i = 0; i < 450; i++) {
      acks.add(
          client.send("room" + i, "🌲".repeat(4_000))); // 7 MB, more than the socket buffers hold
    }
    queued.set(true);

    awaitConnections(2);
    finished.countDown();

    acks.forEach(ClientFixture::awaitResult);
    assertThat(listener.states(Waiting.class).getFirst().cause())
        .contains(talking ? "write timed out" : "no data from the server");
  }

  @Test
  void shouldReconnectWhenAckTimesOut() {
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public SendOutcome onSend(FakeConnection connection, ClientFrame.Send send) {
            return connection.number() == 1 ? SendOutcome.SWALLOW : SendOutcome.ACK;
          }
        });
    Duration answerTimeout = Duration.ofMillis(40);
    KodamaClient client = connectAndAwaitOnline(builder().answerTimeout(answerTimeout));
    CompletionStage<Ack> ack = client.send("a", "x");

    time.advanceUntil(answerTimeout.dividedBy(2), () -> !recorder.states(Waiting.class).isEmpty());

    awaitConnections(2);
    awaitResult(ack);
    assertThat(recorder.states(Waiting.class).getFirst().cause()).contains("ack timed out");
  }
}
