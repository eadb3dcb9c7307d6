package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.fake.Behaviour;
import io.kodama.client.fake.FakeConnection;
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
class SendingIT extends LiveClientFixture {

  @Test
  void shouldSendAndHearWhatItSent() {
    KodamaClient client = online(builder());
    Ack ack = done(client.send("a", "木霊 🌲"));

    await().untilAsserted(() -> assertThat(heard.messages).hasSize(1));
    Message message = heard.messages.getFirst();
    assertThat(message.clientId()).isEqualTo(ack.clientId().toString());
    assertThat(message.content()).isEqualTo("木霊 🌲");
    assertThat(ack.timestamp()).isEqualTo(message.timestamp());
    assertThat(client.pending()).isZero();
    assertThat(heard.errors).isEmpty();
  }

  @Test
  void shouldSendTheSameMessageUntilItIsAcked() {
    AtomicInteger sends = new AtomicInteger();
    behave(
        new Behaviour() {
          @Override
          public Fate send(FakeConnection connection, ClientFrame.Send send) {
            return switch (sends.incrementAndGet()) {
              case 1 -> Fate.STORE_AND_DROP;
              case 2 -> Fate.DROP;
              case 3 -> Fate.INTERNAL;
              case 4 -> Fate.BUSY;
              default -> Fate.ACK_TWICE;
            };
          }
        });
    KodamaClient client = online(builder().random(SHORTEST_BACKOFF));

    Ack ack = done(client.send("a", "once"));

    assertThat(server.log("a")).hasSize(1);
    assertThat(server.heard(ClientFrame.Send.class))
        .hasSize(5)
        .allMatch(send -> send.clientId().equals(ack.clientId().toString()));
    assertThat(server.connections()).hasSize(3);
  }

  @Test
  void shouldSendWhatWasWrittenWithoutAConnection() {
    behave(
        new Behaviour() {
          @Override
          public int upgrade(int connection) {
            return connection < 4 ? 503 : 101;
          }
        });
    KodamaClient client = connect(builder());
    List<CompletionStage<Ack>> acks = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      acks.add(client.send("a", "" + i));
    }
    acks.forEach(LiveClientFixture::done);

    assertThat(server.log("a"))
        .extracting(Message::content)
        .containsExactlyElementsOf(LongStream.range(0, 20).mapToObj(Long::toString).toList());
  }

  @Test
  void shouldNotLetALaterMessageOvertakeABusyOne() {
    AtomicInteger refusals = new AtomicInteger();
    behave(
        new Behaviour() {
          @Override
          public Fate send(FakeConnection connection, ClientFrame.Send send) {
            boolean refused = send.content().equals("1") && refusals.getAndIncrement() < 3;
            return refused ? Fate.BUSY : Fate.ACK;
          }
        });
    KodamaClient client = online(builder());
    CompletionStage<Ack> first = client.send("a", "1");
    CompletionStage<Ack> second = client.send("a", "2");
    CompletionStage<Ack> other = client.send("b", "3");

    done(other);
    done(second);
    assertThat(first.toCompletableFuture()).isDone();
    assertThat(server.log("a")).extracting(Message::content).containsExactly("1", "2");
    assertThat(server.connections()).hasSize(1);
  }

  @Test
  void shouldWaitWithEverythingWhenItIsTooFast() {
    AtomicInteger refusals = new AtomicInteger();
    behave(
        new Behaviour() {
          @Override
          public Fate send(FakeConnection connection, ClientFrame.Send send) {
            return refusals.getAndIncrement() < 2 ? Fate.RATE_LIMITED : Fate.ACK;
          }
        });
    KodamaClient client = online(builder());

    done(client.send("a", "1"));
    done(client.send("b", "2"));
    assertThat(server.connections()).hasSize(1);
  }

  @Test
  void shouldTellOfARefusalForGoodAndSendTheNext() {
    behave(
        new Behaviour() {
          @Override
          public Fate send(FakeConnection connection, ClientFrame.Send send) {
            return send.content().equals("no") ? Fate.NOT_MEMBER : Fate.ACK;
          }
        });
    KodamaClient client = online(builder());
    CompletionStage<Ack> refused = client.send("a", "no");
    done(client.send("a", "yes"));

    assertThat(failure(refused))
        .isInstanceOfSatisfying(
            RefusedException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.NOT_MEMBER));
    assertThat(client.pending()).isZero();
  }

  @Test
  void shouldRefuseItselfWhatWouldEndTheConnection() {
    KodamaClient client = online(builder());

    assertThat(failure(client.send("a", "🌲".repeat(4001)))).hasMessageContaining("TOO_LARGE");
    assertThat(failure(client.send("a", "half \ud83c"))).hasMessageContaining("BAD_REQUEST");
    assertThat(failure(client.send("r".repeat(65), "x"))).isInstanceOf(RefusedException.class);
    done(client.send("a", "🌲".repeat(4000)));
  }

  @Test
  void shouldRefuseWhenTheOutboxIsFull() {
    behave(swallowing());
    KodamaClient client = online(builder().maxPending(3));
    for (int i = 0; i < 3; i++) {
      assertThat(client.send("a", "" + i).toCompletableFuture()).isNotDone();
    }

    assertThat(failure(client.send("a", "one too many"))).isInstanceOf(OutboxFullException.class);
    assertThat(client.pending()).isEqualTo(3);
  }

  @Test
  void shouldTakeTheSameIdForTheSameMessage() {
    KodamaClient client = connect(builder());
    UUID id = UUID.randomUUID();
    CompletionStage<Ack> one = client.send(id, "a", "x", "text");
    CompletionStage<Ack> two = client.send(id, "a", "x", "text");

    assertThat(done(one)).isEqualTo(done(two));
    assertThat(server.log("a")).hasSize(1);
  }

  @Test
  void shouldKeepTheWindows() {
    behave(swallowing());
    KodamaClient client = online(builder().maxInFlight(3).maxInFlightPerRoom(2));
    for (int i = 0; i < 5; i++) {
      client.send("a", "a" + i);
      client.send("b", "b" + i);
    }
    // The first marker can overtake messages in its batch. The second one follows that batch.
    client.read("a", 1);
    await().until(() -> !server.heard(ClientFrame.Read.class).isEmpty());
    client.typing("a", true);
    await().until(() -> !server.heard(ClientFrame.Typing.class).isEmpty());

    assertThat(server.heard(ClientFrame.Send.class))
        .extracting(ClientFrame.Send::content)
        .containsExactly("a0", "b0", "a1");
  }

  @Test
  void shouldFailWithTheStoreAndGoOn() {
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
    KodamaClient client = online(builder().outbox(failing));

    assertThat(failure(client.send("a", "lost"))).hasMessage("the disk is full");
    done(client.send("a", "kept"));
    await()
        .untilAsserted(
            () ->
                assertThat(heard.errors)
                    .singleElement()
                    .satisfies(e -> assertThat(e).hasMessage("the disk is gone")));
    assertThat(server.log("a")).hasSize(1);
  }

  @Test
  void shouldSendWhatTheStoreHasKeptAndTellOfItsRefusal() {
    OutboxStore.Pending kept = new OutboxStore.Pending(UUID.randomUUID(), "a", "old", "text");
    OutboxStore.Pending bad = new OutboxStore.Pending(UUID.randomUUID(), "a", "no", "text");
    List<UUID> removed = new CopyOnWriteArrayList<>();
    behave(
        new Behaviour() {
          @Override
          public Fate send(FakeConnection connection, ClientFrame.Send send) {
            return send.content().equals("no") ? Fate.NOT_MEMBER : Fate.ACK;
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
    await().untilAsserted(() -> assertThat(heard.errors).hasSize(1));
    assertThat(heard.errors.getFirst()).isInstanceOf(RefusedException.class);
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
