package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.fake.FakeConnection;
import io.kodama.client.fake.FakeServerBehaviour;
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
class MessageReceivingIT extends ClientFixture {

  @Test
  void shouldFillGapFromHistory() {
    connectAndAwaitOnline(builder());
    server.postWithoutPush("a", 450);
    server.post("a", "after the gap");

    await().untilAsserted(() -> assertThat(recorder.seqs("a")).hasSize(451));
    assertThat(recorder.seqs("a")).isEqualTo(LongStream.rangeClosed(1, 451).boxed().toList());
    assertThat(server.receivedFrames(ClientFrame.Sync.class)).hasSize(3);
  }

  @Test
  void shouldCatchUpAfterReconnect() {
    connectAndAwaitOnline(builder());
    server.post("a", "1");
    await().untilAsserted(() -> assertThat(recorder.messages).hasSize(1));
    server.postWithoutPush("a", 5);
    server.postWithoutPush("b", 3);
    server.connection().drop();

    await().untilAsserted(() -> assertThat(recorder.messages).hasSize(9));
    assertThat(recorder.seqs("a")).isEqualTo(List.of(1L, 2L, 3L, 4L, 5L, 6L));
    assertThat(recorder.seqs("b")).isEqualTo(List.of(1L, 2L, 3L));
  }

  @Test
  void shouldContinueFromRestoredPositionAfterBackupRestore() {
    connectAndAwaitOnline(builder());
    for (int seq = 1; seq <= 5; seq++) {
      server.post("a", "from before");
    }
    await().untilAsserted(() -> assertThat(recorder.messages).hasSize(5));
    server.restore("a", 3);
    server.connection().drop();
    await().untilAsserted(() -> assertThat(recorder.restored).containsExactly(Map.entry("a", 3L)));
    server.post("a", "new");
    server.connection().drop();
    awaitConnections(3);
    server.post("a", "newer");

    await()
        .untilAsserted(
            () -> assertThat(recorder.seqs("a")).containsExactly(1L, 2L, 3L, 4L, 5L, 4L, 5L));
    assertThat(recorder.restored).hasSize(1);
    assertThat(recorder.errors).isEmpty();
  }

  @Test
  void shouldStartWithFirstMessageWhenConfigured() {
    server.postWithoutPush("a", 201);
    connectAndAwaitOnline(builder().start(Start.FIRST));

    await().untilAsserted(() -> assertThat(recorder.seqs("a")).hasSize(201));
    assertThat(recorder.seqs("a").getFirst()).isEqualTo(1);
  }

  @Test
  void shouldLoadRoomsMissingFromWelcome() {
    for (int i = 0; i < 25; i++) {
      server.room("room" + i).postWithoutPush("room" + i, 2);
    }
    server.pages(3, 10);
    connectAndAwaitOnline(builder().start(Start.FIRST));

    await().untilAsserted(() -> assertThat(recorder.messages).hasSize(50));
    for (int i = 0; i < 25; i++) {
      assertThat(recorder.seqs("room" + i)).containsExactly(1L, 2L);
    }
  }

  @Test
  void shouldHandleAddedAndRemovedRooms() {
    connectAndAwaitOnline(builder());
    server.room("new").postWithoutPush("new", 4);
    server
        .connection()
        .send(
            FakeConnection.frame("room")
                .put("room_id", "new")
                .put("change", "added")
                .put("last_seq", 4));
    server.post("new", "5");
    await().untilAsserted(() -> assertThat(recorder.seqs("new")).containsExactly(5L));

    server
        .connection()
        .send(FakeConnection.frame("room").put("room_id", "new").put("change", "removed"));
    await().untilAsserted(() -> assertThat(recorder.others).hasSize(2));
    assertThat(server.receivedFrames(ClientFrame.Sync.class)).isEmpty();
  }

  @Test
  void shouldNotSkipMessagesWhenHistoryPageHasGap() {
    AtomicInteger syncs = new AtomicInteger();
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public boolean onFrame(FakeConnection connection, ClientFrame frame) {
            if (frame instanceof ClientFrame.Sync sync && syncs.incrementAndGet() == 1) {
              server.sync(
                  connection,
                  new ClientFrame.Sync(sync.roomId(), sync.afterSeq() + 1, sync.limit()));
              return false;
            }
            return true;
          }
        });
    server.postWithoutPush("a", 3);
    connectAndAwaitOnline(builder().start(Start.FIRST));

    await().untilAsserted(() -> assertThat(recorder.seqs("a")).containsExactly(1L, 2L, 3L));
    assertThat(recorder.errors).singleElement().isInstanceOf(FrameException.class);
    assertThat(server.connections()).hasSize(2);
  }

  @Test
  void shouldRetryRejectedSync() {
    AtomicInteger syncs = new AtomicInteger();
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public boolean onFrame(FakeConnection connection, ClientFrame frame) {
            if (frame instanceof ClientFrame.Sync && syncs.incrementAndGet() <= 4) {
              connection.sendError("busy", 1);
              return false;
            }
            return true;
          }
        });
    server.postWithoutPush("a", 3);
    connectAndAwaitOnline(builder().start(Start.FIRST).random(SHORTEST_BACKOFF));

    await().untilAsserted(() -> assertThat(recorder.seqs("a")).containsExactly(1L, 2L, 3L));
    assertThat(server.connections()).hasSize(1);
    assertThat(recorder.errors).isEmpty();
  }

  @Test
  void shouldReportPermanentlyRejectedSync() {
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public boolean onFrame(FakeConnection connection, ClientFrame frame) {
            if (frame instanceof ClientFrame.Sync) {
              connection.sendError("not_member", 0);
              return false;
            }
            return true;
          }
        });
    server.postWithoutPush("a", 3);
    connectAndAwaitOnline(builder().start(Start.FIRST).random(SHORTEST_BACKOFF));

    await().untilAsserted(() -> assertThat(recorder.errors).hasSize(1));
    assertThat(server.receivedFrames(ClientFrame.Sync.class)).hasSize(3);
    assertThat(server.connections()).hasSize(1);
  }

  @Test
  void shouldContinueWhenListenerThrows() {
    RecordingListener failing =
        new RecordingListener() {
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
    connectAndAwaitOnline(builder().listener(failing));
    server.post("a", "1");
    server.post("a", "2");

    await().untilAsserted(() -> assertThat(failing.seqs("a")).containsExactly(1L, 2L));
    await()
        .untilAsserted(
            () ->
                assertThat(failing.errors).extracting(Throwable::getMessage).contains("message 2"));
  }

  @Test
  void shouldMoveCursorOnlyAfterListenerReturns() {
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
    server.postWithoutPush("a", 1);
    KodamaClient client = connectAndAwaitOnline(builder().cursors(cursors).listener(listener));
    server.post("a", "2");

    await().untilAsserted(() -> assertThat(order).contains("put a2"));
    client.close();
    assertThat(order)
        .containsExactly("put b0", "heard a1", "put a1", "heard a2", "put a2", "closed");
  }

  @Test
  void shouldReconnectAfterInvalidFrame() {
    connectAndAwaitOnline(builder());
    server.connection().send(FakeConnection.frame("ack"));
    awaitConnections(2);

    assertThat(recorder.errors).singleElement().isInstanceOf(FrameException.class);
  }

  @Test
  void shouldIgnoreUnknownFramesAndAcks() {
    KodamaClient client = connectAndAwaitOnline(builder());
    server.connection().send(FakeConnection.frame("confetti"));
    server
        .connection()
        .send(FakeConnection.frame("ack").put("client_id", UUID.randomUUID().toString()));
    server.connection().send(FakeConnection.frame("ack").put("client_id", "not of ours"));

    awaitResult(client.send("a", "x"));
    assertThat(recorder.errors).isEmpty();
    assertThat(server.connections()).hasSize(1);
  }
}
