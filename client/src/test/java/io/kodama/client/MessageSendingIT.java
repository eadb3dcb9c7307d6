package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.kodama.client.fake.FakeConnection;
import io.kodama.client.fake.FakeServerBehaviour;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ErrorCode;
import io.kodama.client.frame.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests sending messages until they are acked, under various failures. */
class MessageSendingIT extends ClientFixture {

  @Test
  void shouldSendAndReceiveOwnMessage() {
    KodamaClient client = connectAndAwaitOnline(builder());
    Ack ack = awaitResult(client.send("a", "木霊 🌲"));

    await().untilAsserted(() -> assertThat(recorder.messages).hasSize(1));
    Message message = recorder.messages.getFirst();
    assertThat(message.clientId()).isEqualTo(ack.clientId().toString());
    assertThat(message.content()).isEqualTo("木霊 🌲");
    assertThat(ack.timestamp()).isEqualTo(message.timestamp());
    assertThat(client.pending()).isZero();
    assertThat(recorder.errors).isEmpty();
  }

  @Test
  void shouldRetryWithSameIdUntilAcked() {
    AtomicInteger sends = new AtomicInteger();
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public SendOutcome onSend(FakeConnection connection, ClientFrame.Send send) {
            return switch (sends.incrementAndGet()) {
              case 1 -> SendOutcome.STORE_AND_DROP;
              case 2 -> SendOutcome.DROP;
              case 3 -> SendOutcome.INTERNAL;
              case 4 -> SendOutcome.BUSY;
              default -> SendOutcome.ACK_TWICE;
            };
          }
        });
    KodamaClient client = connectAndAwaitOnline(builder().random(SHORTEST_BACKOFF));

    Ack ack = awaitResult(client.send("a", "once"));

    assertThat(server.log("a")).hasSize(1);
    assertThat(server.receivedFrames(ClientFrame.Send.class))
        .hasSize(5)
        .allMatch(send -> send.clientId().equals(ack.clientId().toString()));
    assertThat(server.connections()).hasSize(3);
  }

  @Test
  void shouldSendMessagesQueuedWhileOffline() {
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public int onUpgrade(int connection) {
            return connection < 4 ? 503 : 101;
          }
        });
    KodamaClient client = connect(builder());
    List<CompletionStage<Ack>> acks = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      acks.add(client.send("a", "" + i));
    }
    acks.forEach(ClientFixture::awaitResult);

    assertThat(server.log("a"))
        .extracting(Message::content)
        .containsExactlyElementsOf(LongStream.range(0, 20).mapToObj(Long::toString).toList());
  }

  @Test
  void shouldNotLetLaterMessageOvertakeBusyOne() {
    AtomicInteger rejections = new AtomicInteger();
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public SendOutcome onSend(FakeConnection connection, ClientFrame.Send send) {
            boolean rejected = send.content().equals("1") && rejections.getAndIncrement() < 3;
            return rejected ? SendOutcome.BUSY : SendOutcome.ACK;
          }
        });
    KodamaClient client = connectAndAwaitOnline(builder());
    CompletionStage<Ack> first = client.send("a", "1");
    CompletionStage<Ack> second = client.send("a", "2");
    CompletionStage<Ack> other = client.send("b", "3");

    awaitResult(other);
    awaitResult(second);
    assertThat(first.toCompletableFuture()).isDone();
    assertThat(server.log("a")).extracting(Message::content).containsExactly("1", "2");
    assertThat(server.connections()).hasSize(1);
  }

  @Test
  void shouldRetryWhenRateLimited() {
    AtomicInteger rejections = new AtomicInteger();
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public SendOutcome onSend(FakeConnection connection, ClientFrame.Send send) {
            return rejections.getAndIncrement() < 2 ? SendOutcome.RATE_LIMITED : SendOutcome.ACK;
          }
        });
    KodamaClient client = connectAndAwaitOnline(builder());

    awaitResult(client.send("a", "1"));
    awaitResult(client.send("b", "2"));
    assertThat(server.connections()).hasSize(1);
  }

  @Test
  void shouldReportTheReasonOfARejection() {
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public SendOutcome onSend(FakeConnection connection, ClientFrame.Send send) {
            connection.send(
                JsonNodeFactory.instance
                    .objectNode()
                    .put("type", "error")
                    .put("code", "bad_request")
                    .put("reason", "archived")
                    .put("message", "no")
                    .put("client_id", send.clientId()));
            return SendOutcome.SWALLOW;
          }
        });

    assertThat(awaitFailure(connectAndAwaitOnline(builder()).send("a", "x")))
        .isInstanceOfSatisfying(
            RefusedException.class, e -> assertThat(e.reason()).isEqualTo("archived"));
  }

  @Test
  void shouldReportPermanentRejectionAndSendNext() {
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public SendOutcome onSend(FakeConnection connection, ClientFrame.Send send) {
            return send.content().equals("no") ? SendOutcome.NOT_MEMBER : SendOutcome.ACK;
          }
        });
    KodamaClient client = connectAndAwaitOnline(builder());
    CompletionStage<Ack> rejected = client.send("a", "no");
    awaitResult(client.send("a", "yes"));

    assertThat(awaitFailure(rejected))
        .isInstanceOfSatisfying(
            RefusedException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.NOT_MEMBER));
    assertThat(client.pending()).isZero();
  }

  @Test
  void shouldRejectOversizedOrInvalidMessagesLocally() {
    KodamaClient client = connectAndAwaitOnline(builder());

    assertThat(awaitFailure(client.send("a", "🌲".repeat(4001)))).hasMessageContaining("TOO_LARGE");
    assertThat(awaitFailure(client.send("a", "half \ud83c"))).hasMessageContaining("BAD_REQUEST");
    assertThat(awaitFailure(client.send("r".repeat(65), "x"))).isInstanceOf(RefusedException.class);
    awaitResult(client.send("a", "🌲".repeat(4000)));
  }

  @Test
  void shouldRejectWhenOutboxIsFull() {
    setBehaviour(ignoringSends());
    KodamaClient client = connectAndAwaitOnline(builder().maxPending(3));
    for (int i = 0; i < 3; i++) {
      assertThat(client.send("a", "" + i).toCompletableFuture()).isNotDone();
    }

    assertThat(awaitFailure(client.send("a", "one too many")))
        .isInstanceOf(OutboxFullException.class);
    assertThat(client.pending()).isEqualTo(3);
  }

  @Test
  void shouldTreatSameIdAsSameMessage() {
    KodamaClient client = connect(builder());
    UUID id = UUID.randomUUID();
    CompletionStage<Ack> one = client.send(id, "a", "x", "text");
    CompletionStage<Ack> two = client.send(id, "a", "x", "text");

    assertThat(awaitResult(one)).isEqualTo(awaitResult(two));
    assertThat(server.log("a")).hasSize(1);
  }

  @Test
  void shouldRespectInFlightLimits() {
    setBehaviour(ignoringSends());
    KodamaClient client = connectAndAwaitOnline(builder().maxInFlight(3).maxInFlightPerRoom(2));
    for (int i = 0; i < 5; i++) {
      client.send("a", "a" + i);
      client.send("b", "b" + i);
    }
    // The first marker can overtake messages in its batch. The second one follows that batch.
    client.read("a", 1);
    await().until(() -> !server.receivedFrames(ClientFrame.Read.class).isEmpty());
    client.typing("a", true);
    await().until(() -> !server.receivedFrames(ClientFrame.Typing.class).isEmpty());

    assertThat(server.receivedFrames(ClientFrame.Send.class))
        .extracting(ClientFrame.Send::content)
        .containsExactly("a0", "b0", "a1");
  }

  @Test
  void shouldReportStoreFailuresAndContinue() {
    AtomicInteger added = new AtomicInteger();
    OutboxStore failing =
        new StoreStub() {
          @Override
          public void add(Pending message) {
            if (added.getAndIncrement() == 0) {
              throw new IllegalStateException("the disk is full");
            }
          }

          @Override
          public void remove(UUID clientId) {
            throw new IllegalStateException("the disk is gone");
          }
        };
    KodamaClient client = connectAndAwaitOnline(builder().outbox(failing));

    assertThat(awaitFailure(client.send("a", "lost"))).hasMessage("the disk is full");
    awaitResult(client.send("a", "kept"));
    await()
        .untilAsserted(
            () ->
                assertThat(recorder.errors)
                    .singleElement()
                    .satisfies(e -> assertThat(e).hasMessage("the disk is gone")));
    assertThat(server.log("a")).hasSize(1);
  }

  @Test
  void shouldSendStoredMessagesAndReportTheirRejection() {
    OutboxStore.Pending kept = new OutboxStore.Pending(UUID.randomUUID(), "a", "old", "text");
    OutboxStore.Pending bad = new OutboxStore.Pending(UUID.randomUUID(), "a", "no", "text");
    List<UUID> removed = new CopyOnWriteArrayList<>();
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public SendOutcome onSend(FakeConnection connection, ClientFrame.Send send) {
            return send.content().equals("no") ? SendOutcome.NOT_MEMBER : SendOutcome.ACK;
          }
        });
    OutboxStore store =
        new StoreStub() {
          @Override
          public List<Pending> load() {
            return List.of(bad, kept);
          }

          @Override
          public void remove(UUID clientId) {
            removed.add(clientId);
          }
        };
    connect(builder().outbox(store));

    await()
        .untilAsserted(() -> assertThat(removed).containsExactly(bad.clientId(), kept.clientId()));
    assertThat(server.log("a")).extracting(Message::content).containsExactly("old");
    await().untilAsserted(() -> assertThat(recorder.errors).hasSize(1));
    assertThat(recorder.errors.getFirst()).isInstanceOf(RefusedException.class);
  }

  private static class StoreStub implements OutboxStore {
    @Override
    public List<Pending> load() {
      return List.of();
    }

    @Override
    public void add(Pending message) {}

    @Override
    public void remove(UUID clientId) {}

    @Override
    public void close() {}
  }
}
