package io.kodama.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.kodama.bench.wire.ClientIdCodec;
import io.kodama.bench.wire.SendTemplate;
import io.kodama.bench.wire.WebSocketConnector;
import io.kodama.client.frame.FrameCodec;
import io.kodama.client.http.KodamaApi;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verifies that reconciliation detects each kind of error. Each test violates one guarantee. */
@Tag("system")
class ReconciliationTest {

  private static final int MESSAGES = 3;

  private final ClientIdCodec ids = new ClientIdCodec(UUID.randomUUID());
  private final MessageLedger ledger = new MessageLedger(ids);
  private final WebSocketConnector sockets = new WebSocketConnector(1, ids);
  private final SimulatedRoom room = new SimulatedRoom(0, "r1", template(), 2);
  private final SimulatedUser alice = member(0);
  private final SimulatedUser bob = member(1);
  private List<Integer> stored = List.of(0, 1, 2);
  private HttpServer history;

  ReconciliationTest() throws IOException {
    history = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  }

  private SendTemplate template() {
    return new SendTemplate(ids, new FrameCodec(), "r1", "x");
  }

  private SimulatedUser member(int number) {
    return new SimulatedUser(number, "u" + number, "token", ledger, sockets, List.of(room), null);
  }

  @BeforeEach
  void serveHistory() {
    history.createContext(
        "/",
        exchange -> {
          byte[] page = page().getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, page.length);
          exchange.getResponseBody().write(page);
          exchange.close();
        });
    history.start();
    for (int i = 0; i < MESSAGES; i++) {
      ledger.register(System.nanoTime(), 0, room);
    }
  }

  @AfterEach
  void stop() {
    history.stop(0);
    sockets.close();
  }

  private String page() {
    return IntStream.range(0, stored.size())
        .mapToObj(
            i ->
                """
                {"room_id":"r1","seq":%d,"message_id":"1","user_id":"u0","client_id":"%s",\
                "content":"x","message_type":"text","timestamp":"2026-01-01T00:00:00.000Z"}\
                """
                    .formatted(i + 1, ids.format(stored.get(i))))
        .collect(Collectors.joining(",", "{\"messages\":[", "],\"has_more\":false}"));
  }

  private void ack(int... messages) {
    IntStream.of(messages).forEach(alice::onAck);
  }

  /** Delivers the messages to a member, starting at seq 1. */
  private void deliver(SimulatedUser member, int... messages) {
    for (int i = 0; i < messages.length; i++) {
      member.onMessage("r1".getBytes(StandardCharsets.UTF_8), 0, 2, i + 1L, messages[i]);
    }
  }

  private Reconciliation reconcile() {
    URI base = URI.create("http://127.0.0.1:" + history.getAddress().getPort());
    return Reconciliation.of(
        ledger, new Population(List.of(alice, bob), List.of(room)), KodamaApi.at(base));
  }

  @Test
  void shouldPassWhenAllSetsMatch() {
    ack(0, 1, 2);
    deliver(alice, 0, 1, 2);
    deliver(bob, 0, 1, 2);

    Reconciliation reconciliation = reconcile();

    assertThat(reconciliation.problems()).isEmpty();
    assertThat(reconciliation.history()).isEqualTo(MESSAGES);
    assertThat(reconciliation.copiesDelivered())
        .isEqualTo(reconciliation.copiesDue())
        .isEqualTo(2 * MESSAGES);
    assertThat(ledger.isDrained()).isTrue();
  }

  @Test
  void shouldDetectMissingAck() {
    ack(0, 2);
    deliver(alice, 0, 1, 2);
    deliver(bob, 0, 1, 2);

    assertThat(reconcile().problems()).containsExactly("1 messages without an ack");
  }

  @Test
  void shouldDetectMessageMissingFromHistory() {
    ack(0, 1, 2);
    deliver(alice, 0, 1, 2);
    deliver(bob, 0, 1, 2);
    stored = List.of(0, 1);

    assertThat(reconcile().problems())
        .containsExactly("the history of room r1 does not match the messages sent to it");
  }

  @Test
  void shouldDetectMessageStoredTwice() {
    ack(0, 1, 2);
    deliver(alice, 0, 1, 2);
    deliver(bob, 0, 1, 2);
    stored = List.of(0, 1, 2, 2);

    assertThat(reconcile().problems()).containsExactly("the history of room r1 is wrong at seq 4");
  }

  @Test
  void shouldDetectOrderDifferingFromHistory() {
    ack(0, 1, 2);
    deliver(alice, 1, 0, 2);
    deliver(bob, 1, 0, 2);

    assertThat(reconcile().problems())
        .contains("room r1 delivered a different message than it stored at seq 1");
  }

  @Test
  void shouldDetectOrderDifferingBetweenMembers() {
    ack(0, 1, 2);
    deliver(alice, 0, 1, 2);
    deliver(bob, 0, 2, 1);

    assertThat(reconcile().problems()).contains("room r1 has two messages at seq 2");
  }

  @Test
  void shouldDetectMissingDelivery() {
    ack(0, 1, 2);
    deliver(alice, 0, 1, 2);
    deliver(bob, 0, 1);

    assertThat(reconcile().problems())
        .containsExactly("user u1 received 2 of 3 messages of room r1");
    assertThat(ledger.isDrained()).isFalse();
  }

  @Test
  void shouldNotCountDuplicateDelivery() {
    ack(0, 1, 2);
    deliver(alice, 0, 1, 2);
    deliver(bob, 0, 1, 2);
    deliver(bob, 0);

    assertThat(reconcile().passed()).isTrue();
    assertThat(ledger.completedDeliveries()).isEqualTo(2 * MESSAGES);
    assertThat(ledger.events()).containsEntry("messages delivered again", 1L);
  }

  @Test
  void shouldDetectMessageThatWasNeverSent() {
    ack(0, 1, 2);
    deliver(alice, 0, 1, 2);
    deliver(bob, 0, 1, 2, 77);

    assertThat(reconcile().problems())
        .contains("room r1 has a message at seq 4 that was not sent to it");
  }
}
