package io.kodama.core.store.postgres;

import static io.kodama.core.store.postgres.StoreFixture.draft;
import static io.kodama.core.store.postgres.StoreFixture.stored;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the key constraints of the messages table. */
class MessageKeysIT {

  private static StoreFixture store;

  private static UserId ann;
  private RoomId room;

  @BeforeAll
  static void open() {
    store = new StoreFixture(TestPostgres.withoutRemote());
    ann = store.user();
  }

  @BeforeEach
  void createRoom() {
    room = store.group(List.of(ann));
  }

  @AfterAll
  static void close() {
    store.close();
  }

  @Test
  void shouldRetryWithNewIdWhenMessageIdCollides() {
    Message existing = store.send(room, ann, "first");
    PrimitiveIterator.OfLong repeating =
        LongStream.of(
                existing.messageId().value(),
                store.ids.incrementAndGet(),
                store.ids.incrementAndGet())
            .iterator();
    PostgresMessageStore colliding = new PostgresMessageStore(store.database, repeating::nextLong);

    Message message = stored(colliding.append(List.of(draft(room, ann, "second"))).getFirst());

    assertThat(message.seq()).isEqualTo(2);
    assertThat(message.messageId()).isNotEqualTo(existing.messageId());
  }

  @Test
  void shouldNotReportUnstorableWhenRoomSeqIsCorrupt() throws Exception {
    store.send(room, ann, "first");
    store.database.transact(
        "break the order",
        connection ->
            connection
                .createStatement()
                .executeUpdate("UPDATE rooms SET last_seq = 0 WHERE room_id = " + room));

    assertThatThrownBy(() -> store.send(room, ann, "second"))
        .isInstanceOf(IllegalStateException.class);
  }
}
