package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.client.ConnectionState.Reason;
import io.kodama.client.ConnectionState.Stopped;
import io.kodama.client.ConnectionState.Waiting;
import io.kodama.client.fake.FakeConnection;
import io.kodama.client.fake.FakeServerBehaviour;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.Message;
import io.kodama.client.frame.ServerFrame;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Tests closing the client in every state, and builder validation. */
class ClientCloseIT extends ClientFixture {

  @Test
  void shouldCloseGracefullyAndFailPendingRequests() {
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public boolean onFrame(FakeConnection connection, ClientFrame frame) {
            return frame instanceof ClientFrame.Hello;
          }
        });
    KodamaClient client = connectAndAwaitOnline(builder());
    CompletionStage<Ack> ack = client.send("a", "x");
    CompletionStage<ServerFrame.SyncPage> page = client.history("a", 0, 1);
    client.close();
    client.close();

    assertThat(client.state()).isEqualTo(new Stopped(Reason.CLOSED, "closed by the application"));
    assertThat(awaitFailure(ack)).isInstanceOf(ClosedException.class);
    assertThat(awaitFailure(page)).isInstanceOf(DisconnectedException.class);
    assertThat(server.connection().closeCode()).isEqualTo(CloseCode.NORMAL);
    assertThat(recorder.states.getLast()).isInstanceOf(Stopped.class);
    client.read("a", 1);
    client.typing("a", true);
  }

  @Test
  void shouldCloseWhileUpgradeIsUnanswered() {
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public int onUpgrade(int connection) {
            return 0;
          }
        });
    KodamaClient client = connect(builder());
    await().untilAsserted(() -> assertThat(server.upgrades()).isEqualTo(1));
    client.close();

    assertThat(awaitStopped(client).reason()).isEqualTo(Reason.CLOSED);
  }

  @Test
  void shouldCloseDuringBackoff() {
    server.close();
    KodamaClient client =
        connect(builder().backoff(new Backoff(Duration.ofHours(1), Duration.ofHours(1))));
    await().untilAsserted(() -> assertThat(client.state()).isInstanceOf(Waiting.class));
    client.close();

    assertThat(awaitStopped(client).reason()).isEqualTo(Reason.CLOSED);
  }

  @Test
  void shouldCloseWhileTokenSupplierBlocks() {
    CountDownLatch called = new CountDownLatch(1);
    KodamaClient client =
        connect(
            builder(
                need -> {
                  called.countDown();
                  new CountDownLatch(1).await();
                  return new AccessToken("t", null);
                }));
    await().untilAsserted(() -> assertThat(called.getCount()).isZero());
    client.close();

    assertThat(awaitStopped(client).reason()).isEqualTo(Reason.CLOSED);
  }

  @Test
  void shouldCloseFromListener() {
    CompletableFuture<KodamaClient> self = new CompletableFuture<>();
    RecordingListener closing =
        new RecordingListener() {
          @Override
          public void onMessage(Message message) {
            super.onMessage(message);
            self.join().close();
          }
        };
    KodamaClient client = connectAndAwaitOnline(builder().listener(closing));
    self.complete(client);
    server.post("a", "bye");

    assertThat(awaitStopped(client).reason()).isEqualTo(Reason.CLOSED);
    assertThat(closing.seqs("a")).containsExactly(1L);
  }

  @Test
  void shouldStopOnInternalError() {
    Cursors broken =
        new Cursors() {
          @Override
          public Map<String, Long> load() {
            return Map.of();
          }

          @Override
          public void put(String roomId, long seq) {
            throw new OutOfMemoryError("not really");
          }

          @Override
          public void close() {}
        };
    KodamaClient client = connect(builder().cursors(broken));

    assertThat(awaitStopped(client).reason()).isEqualTo(Reason.FAILED);
    assertThat(awaitFailure(client.send("a", "x"))).isInstanceOf(ClosedException.class);
    await().untilAsserted(() -> assertThat(server.connection().isOpen()).isFalse());
  }

  @Test
  void shouldConnectFromConfiguredLocalAddress() throws IOException {
    InetAddress from = InetAddress.getByAddress(new byte[] {127, 0, 0, 2});
    connectAndAwaitOnline(builder().localAddress(from));

    assertThat(server.connection().clientAddress()).isEqualTo("127.0.0.2");
  }

  @Test
  void shouldRejectInvalidSettings() {
    TokenSupplier tokens = TokenSupplier.fixed("t");
    assertThatThrownBy(() -> KodamaClient.builder(server.uri(), tokens, "a device"))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> builder().maxPending(0)).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> builder().servers(List.of()).connect())
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> builder().servers(List.of(URI.create("ftp://host"))).connect())
        .isInstanceOf(IllegalArgumentException.class);
  }
}
