package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.kodama.client.fake.FakeConnection;
import io.kodama.client.fake.FakeServerBehaviour;
import io.kodama.client.fake.WireJson;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.Head;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests the focus feature. An acked message proves that earlier focus frames have arrived. */
class FocusIT extends ClientFixture {

  @Test
  void shouldBeOptIn() {
    KodamaClient client = connectAndAwaitOnline(builder());

    assertThat(server.connection().requestedFeatures()).isEmpty();
    assertThatIllegalStateException().isThrownBy(() -> client.focus(List.of("a")));
  }

  @Test
  void shouldSendEachChangedListOnce() {
    KodamaClient client = connectAndAwaitOnline(builder().focus());
    for (List<String> rooms :
        List.<List<String>>of(List.of("a", "b"), List.of("a", "b"), List.of())) {
      client.focus(rooms);
      awaitResult(client.send("a", "marker"));
    }

    assertThat(server.connection().requestedFeatures()).containsExactly("focus");
    assertThat(sentLists()).containsExactly(List.of("a", "b"), List.of());
  }

  @Test
  void shouldSendOnEachConnectionThatAcceptsTheFeature() {
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public boolean supports(FakeConnection connection, String feature) {
            return connection.number() != 2;
          }
        });
    KodamaClient client = connect(builder().focus());
    client.focus(List.of("a"));
    awaitResult(client.send("a", "marker"));
    assertThat(sentLists()).containsExactly(List.of("a"));

    reconnect(client, 2);
    assertThat(sentLists()).isEmpty();

    reconnect(client, 3);
    assertThat(sentLists()).containsExactly(List.of("a"));
  }

  @Test
  void shouldReportAHeadAndFetchTheMissingMessages() {
    CompletableFuture<Head> received = new CompletableFuture<>();
    KodamaListener heads =
        new KodamaListener() {
          @Override
          public void onHead(Head head) {
            received.complete(head);
          }
        };
    KodamaClient client = connect(builder().head().listener(heads));
    awaitResult(client.send("a", "marker"));
    Head head = new Head("a", 9, 0, 0, "77", List.of(new Head.ReadMarker("2", 9)));

    server.connection().send(WireJson.typed("head", head));

    assertThat(awaitResult(received)).isEqualTo(head);
    assertThat(server.connection().requestedFeatures()).containsExactly("focus", "head");
    await().until(() -> !server.connection().receivedFrames(ClientFrame.Sync.class).isEmpty());
  }

  @Test
  void shouldResendAfterRateLimit() {
    KodamaClient client = connectAndAwaitOnline(builder().focus());
    client.focus(List.of("a"));
    awaitResult(client.send("a", "marker"));

    server.connection().sendError("rate_limited", 20);

    await()
        .untilAsserted(() -> assertThat(sentLists()).containsExactly(List.of("a"), List.of("a")));
  }

  @Test
  void shouldRejectMoreThanTenRooms() {
    KodamaClient client = connect(builder().focus());

    client.focus(Collections.nCopies(10, "a"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> client.focus(Collections.nCopies(11, "a")));
  }

  private void reconnect(KodamaClient client, int number) {
    server.connection().drop();
    awaitConnections(number);
    awaitResult(client.send("a", "marker"));
  }

  private List<List<String>> sentLists() {
    return server.connection().receivedFrames(ClientFrame.Focus.class).stream()
        .map(ClientFrame.Focus::roomIds)
        .toList();
  }
}
