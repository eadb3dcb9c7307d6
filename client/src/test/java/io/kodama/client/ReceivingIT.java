package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.fake.Behaviour;
import io.kodama.client.fake.FakeConnection;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.FrameException;
import io.kodama.client.frame.Message;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Verifies that each message of each room is delivered once and in order. */
class ReceivingIT extends LiveClientFixture {

  @Test
  void shouldFillAGapFromHistory() {
    online(builder());
    server.postUntold("a", 450);
    server.post("a", "after the gap");

    await().untilAsserted(() -> assertThat(heard.seqs("a")).hasSize(451));
    assertThat(heard.seqs("a")).isEqualTo(LongStream.rangeClosed(1, 451).boxed().toList());
    assertThat(server.heard(ClientFrame.Sync.class)).hasSize(3);
  }

  @Test
  void shouldCatchUpAfterAReconnect() {
    online(builder());
    server.post("a", "1");
    await().untilAsserted(() -> assertThat(heard.messages).hasSize(1));
    server.postUntold("a", 5);
    server.postUntold("b", 3);
    server.connection().drop();

    await().untilAsserted(() -> assertThat(heard.messages).hasSize(9));
    assertThat(heard.seqs("a")).isEqualTo(List.of(1L, 2L, 3L, 4L, 5L, 6L));
    assertThat(heard.seqs("b")).isEqualTo(List.of(1L, 2L, 3L));
  }

  @Test
  void shouldGoOnWhereTheHistoryEndsThatABackupBroughtBack() {
    online(builder());
    for (int seq = 1; seq <= 5; seq++) {
      server.post("a", "from before");
    }
    await().untilAsserted(() -> assertThat(heard.messages).hasSize(5));
    server.restore("a", 3);
    server.connection().drop();
    await().untilAsserted(() -> assertThat(heard.restored).containsExactly(Map.entry("a", 3L)));
    server.post("a", "new");
    server.connection().drop();
    awaitConnections(3);
    server.post("a", "newer");

    await()
        .untilAsserted(
            () -> assertThat(heard.seqs("a")).containsExactly(1L, 2L, 3L, 4L, 5L, 4L, 5L));
    assertThat(heard.restored).hasSize(1);
    assertThat(heard.errors).isEmpty();
  }

  @Test
  void shouldBeginWithTheFirstMessageWhenWanted() {
    server.postUntold("a", 201);
    online(builder().start(Start.FIRST));

    await().untilAsserted(() -> assertThat(heard.seqs("a")).hasSize(201));
    assertThat(heard.seqs("a").getFirst()).isEqualTo(1);
  }

  @Test
  void shouldFindTheRoomsThatTheWelcomeHasNoPlaceFor() {
    for (int i = 0; i < 25; i++) {
      server.room("room" + i).postUntold("room" + i, 2);
    }
    server.pages(3, 10);
    online(builder().start(Start.FIRST));

    await().untilAsserted(() -> assertThat(heard.messages).hasSize(50));
    for (int i = 0; i < 25; i++) {
      assertThat(heard.seqs("room" + i)).containsExactly(1L, 2L);
    }
  }

  @Test
  void shouldHearOfRoomsThatComeAndGo() {
    online(builder());
    server.room("new").postUntold("new", 4);
    server
        .connection()
        .say(
            FakeConnection.frame("room")
                .put("room_id", "new")
                .put("change", "added")
                .put("last_seq", 4));
    server.post("new", "5");
    await().untilAsserted(() -> assertThat(heard.seqs("new")).containsExactly(5L));

    server
        .connection()
        .say(FakeConnection.frame("room").put("room_id", "new").put("change", "removed"));
    await().untilAsserted(() -> assertThat(heard.others).hasSize(2));
    assertThat(server.heard(ClientFrame.Sync.class)).isEmpty();
  }

  @Test
  void shouldSkipNothingWhenHistoryHasAHole() {
    AtomicInteger syncs = new AtomicInteger();
    behave(
        new Behaviour() {
          @Override
          public boolean frame(FakeConnection connection, ClientFrame frame) {
            if (frame instanceof ClientFrame.Sync sync && syncs.incrementAndGet() == 1) {
              server.sync(
                  connection,
                  new ClientFrame.Sync(sync.roomId(), sync.afterSeq() + 1, sync.limit()));
              return false;
            }
            return true;
          }
        });
    server.postUntold("a", 3);
    online(builder().start(Start.FIRST));

    await().untilAsserted(() -> assertThat(heard.seqs("a")).containsExactly(1L, 2L, 3L));
    assertThat(heard.errors).singleElement().isInstanceOf(FrameException.class);
    assertThat(server.connections()).hasSize(2);
  }

  @Test
  void shouldAskAgainWhenHistoryIsRefused() {
    AtomicInteger syncs = new AtomicInteger();
    behave(
        new Behaviour() {
          @Override
          public boolean frame(FakeConnection connection, ClientFrame frame) {
            if (frame instanceof ClientFrame.Sync && syncs.incrementAndGet() <= 4) {
              connection.error("busy", 1);
              return false;
            }
            return true;
          }
        });
    server.postUntold("a", 3);
    online(builder().start(Start.FIRST).random(SHORTEST_BACKOFF));

    await().untilAsserted(() -> assertThat(heard.seqs("a")).containsExactly(1L, 2L, 3L));
    assertThat(server.connections()).hasSize(1);
    assertThat(heard.errors).isEmpty();
  }

  @Test
  void shouldTellWhenARoomHasNoHistory() {
    behave(
        new Behaviour() {
          @Override
          public boolean frame(FakeConnection connection, ClientFrame frame) {
            if (frame instanceof ClientFrame.Sync) {
              connection.error("not_member", 0);
              return false;
            }
            return true;
          }
        });
    server.postUntold("a", 3);
    online(builder().start(Start.FIRST).random(SHORTEST_BACKOFF));

    await().untilAsserted(() -> assertThat(heard.errors).hasSize(1));
    assertThat(server.heard(ClientFrame.Sync.class)).hasSize(3);
    assertThat(server.connections()).hasSize(1);
  }

  @Test
  void shouldGoOnWhenTheListenerFails() {
    Heard failing =
        new Heard() {
          @Override
          public void onMessage(Message message) {
            super.onMessage(message);
            throw new IllegalStateException("message " + message.seq());
          }

          @Override
          public void onState(ConnectionState state) {
            throw new IllegalStateException("state");
          }
        };
    online(builder().listener(failing));
    server.post("a", "1");
    server.post("a", "2");

    await().untilAsserted(() -> assertThat(failing.seqs("a")).containsExactly(1L, 2L));
    await()
        .untilAsserted(
            () ->
                assertThat(failing.errors).extracting(Throwable::getMessage).contains("message 2"));
  }

  @Test
  void shouldMoveTheCursorOnlyAfterTheListenerHasReturned() {
    List<String> order = new CopyOnWriteArrayList<>();
    Cursors cursors =
        new Cursors() {
          @Override
          public Map<String, Long> load() {
            return Map.of("a", 0L);
          }

          @Override
          public void put(String roomId, long seq) {
            order.add("put " + roomId + seq);
          }

          @Override
          public void close() {
            order.add("closed");
          }
        };
    KodamaListener listener =
        new KodamaListener() {
          @Override
          public void onMessage(Message message) {
            order.add("heard " + message.roomId() + message.seq());
          }
        };
    server.postUntold("a", 1);
    KodamaClient client = online(builder().cursors(cursors).listener(listener));
    server.post("a", "2");

    await().untilAsserted(() -> assertThat(order).contains("put a2"));
    client.close();
    assertThat(order)
        .containsExactly("put b0", "heard a1", "put a1", "heard a2", "put a2", "closed");
  }

  @Test
  void shouldGiveUpAServerThatSpeaksNonsense() {
    online(builder());
    server.connection().say(FakeConnection.frame("ack"));
    awaitConnections(2);

    assertThat(heard.errors).singleElement().isInstanceOf(FrameException.class);
  }

  @Test
  void shouldIgnoreWhatItDoesNotKnow() {
    KodamaClient client = online(builder());
    server.connection().say(FakeConnection.frame("confetti"));
    server
        .connection()
        .say(FakeConnection.frame("ack").put("client_id", UUID.randomUUID().toString()));
    server.connection().say(FakeConnection.frame("ack").put("client_id", "not of ours"));

    done(client.send("a", "x"));
    assertThat(heard.errors).isEmpty();
    assertThat(server.connections()).hasSize(1);
  }
}
