package io.kodama.feature.notifications.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.ChangeStore.Change;
import io.kodama.core.store.ChangeStore.Wanted;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.feature.notifications.store.Follower.Behind;
import io.kodama.feature.notifications.store.Follower.Purpose;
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

class PostgresFollowerIT extends FollowerContractTest {

  private static StoreFixture store;

  @BeforeAll
  static void open() {
    store = new StoreFixture();
  }

  @AfterAll
  static void close() {
    store.close();
  }

  @Override
  protected Follower follower() {
    return new Follower(store.database, Purpose.PUSH);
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
    UserId author = store.messages.run(room, 1, 1, 1).getFirst().userId();
    Change edit = new Change.Edit(UUID.randomUUID().toString(), null);
    store.changes.apply(
        List.of(new Wanted(room, 1, author, edit, false, Instant.EPOCH, StoreFixture.NOW)));
  }

  /** Runs a statement of release 1, and returns the number of rows that it changed or returned. */
  private static int asBefore(String sql) {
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
  void shouldShareThePlacesOfNotificationsWithServersOfTheReleaseBefore() {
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
    Behind found =
        follower().behind().stream().filter(b -> b.roomId().equals(room)).findFirst().orElseThrow();

    assertThat(asBefore(undecided)).isEqualTo(1);
    assertThat(asBefore(take)).isEqualTo(1);
    assertThat(follower().take(List.of(found), Instant.now(), Instant.now())).isEmpty();
    assertThat(
            asBefore(
                "UPDATE push_rooms p SET decided_seq = greatest(p.decided_seq, 2), taken_until ="
                    + " NULL WHERE p.room_id = "
                    + room))
        .isEqualTo(1);
    assertThat(follower().take(List.of(found), Instant.now(), Instant.now())).isEmpty();
    assertThat(follower().behind())
        .contains(new Behind(room, new RoomHead(2, 0), new RoomHead(3, 0)));

    follower().advance(Map.of(room, new RoomHead(3, 0)));
    assertThat(asBefore(undecided)).isZero();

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
    assertThat(asBefore(watch)).isEqualTo(1);
    assertThat(asBefore(watch)).isZero();
    store.rooms.delete(other, Actor.OPERATOR, StoreFixture.NOW);
    assertThat(asBefore("SELECT FROM push_rooms WHERE room_id = " + other)).isZero();
  }
}
