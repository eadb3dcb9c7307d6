package io.kodama.feature.notifications.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.feature.notifications.store.MessageConsumer.Backlog;
import io.kodama.feature.notifications.store.MessageConsumer.Purpose;
import io.kodama.model.DeviceId;
import io.kodama.model.PushKind;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class PostgresMessageConsumerIT extends MessageConsumerContractTest {

  private static StoreFixture store;

  private final MessageConsumer consumer = new MessageConsumer(store.database, Purpose.PUSH);

  @BeforeAll
  static void open() {
    store = new StoreFixture();
  }

  @AfterAll
  static void close() {
    store.close();
  }

  @Override
  protected MessageConsumer consumer() {
    return consumer;
  }

  @Override
  protected RoomId room(int messages) {
    UserId user = store.user();
    RoomId room = store.group(List.of(user));
    store.devices.subscribe(
        user,
        new DeviceId("phone"),
        null,
        new Subscription(PushKind.FCM, "address of " + user, null, null, "en"),
        StoreFixture.NOW);
    for (int i = 0; i < messages; i++) {
      store.send(room, user, "m" + i);
    }
    return room;
  }

  @Override
  protected void change(RoomId room) {
    UserId author = store.messages.readRange(room, 1, 1, 1).getFirst().userId();
    Change edit = new Change.Edit(UUID.randomUUID().toString(), null);
    store.changes.apply(
        List.of(new ChangeRequest(room, 1, author, edit, false, Instant.EPOCH, StoreFixture.NOW)));
  }

  /** Runs a statement of release 1, and returns the number of rows that it changed or returned. */
  private static int runAsRelease1(String sql) {
    return store.database.transact(
        "as release 1",
        connection -> {
          try (var statement = connection.prepareStatement(sql)) {
            if (!statement.execute()) {
              return statement.getUpdateCount();
            }
            int rows = 0;
            try (var results = statement.getResultSet()) {
              while (results.next()) {
                rows++;
              }
            }
            return rows;
          }
        });
  }

  /**
   * Each version decides only what the other has not, so every notification is sent exactly once.
   */
  @Test
  void shouldShareNotificationCheckpointsWithPreviousRelease() {
    RoomId room = room(3);
    String undecided =
        "SELECT p.room_id, p.decided_seq, r.last_seq FROM push_rooms p JOIN rooms r"
            + " ON r.room_id = p.room_id WHERE r.last_seq > p.decided_seq AND p.room_id = "
            + room;
    String take =
        """
        UPDATE push_rooms SET taken_until = now() + interval '1 minute' WHERE room_id IN (
          SELECT room_id FROM push_rooms WHERE room_id = ANY ('{%s}') AND (taken_until IS NULL OR taken_until < now())
          ORDER BY room_id FOR UPDATE SKIP LOCKED)
        RETURNING room_id\
        """
            .formatted(room);
    Backlog found =
        consumer().listBacklogs().stream()
            .filter(b -> b.roomId().equals(room))
            .findFirst()
            .orElseThrow();

    assertThat(runAsRelease1(undecided)).isEqualTo(1);
    assertThat(runAsRelease1(take)).isEqualTo(1);
    assertThat(consumer().acquire(List.of(found), Instant.now(), Instant.now())).isEmpty();
    assertThat(
            runAsRelease1(
                "UPDATE push_rooms p SET decided_seq = greatest(p.decided_seq, 2), taken_until ="
                    + " NULL WHERE p.room_id = "
                    + room))
        .isEqualTo(1);
    assertThat(consumer().acquire(List.of(found), Instant.now(), Instant.now())).isEmpty();
    assertThat(consumer().listBacklogs())
        .contains(new Backlog(room, new RoomHead(2, 0), new RoomHead(3, 0)));

    consumer().advance(Map.of(room, new RoomHead(3, 0)));
    assertThat(runAsRelease1(undecided)).isZero();

    UserId user = store.user();
    RoomId other = store.group(List.of(user));
    String watch =
        """
        INSERT INTO push_rooms (room_id, decided_seq)
        SELECT r.room_id, r.last_seq FROM room_members m JOIN rooms r ON r.room_id = m.room_id
        WHERE m.user_id = %s AND m.left_at IS NULL AND NOT EXISTS (SELECT FROM push_rooms p WHERE p.room_id = r.room_id)
        ORDER BY r.room_id FOR KEY SHARE OF r
        ON CONFLICT DO NOTHING\
        """
            .formatted(user);
    assertThat(runAsRelease1(watch)).isEqualTo(1);
    assertThat(runAsRelease1(watch)).isZero();
    store.rooms.delete(other, Actor.OPERATOR, StoreFixture.NOW);
    assertThat(runAsRelease1("SELECT FROM push_rooms WHERE room_id = " + other)).isZero();
  }
}
