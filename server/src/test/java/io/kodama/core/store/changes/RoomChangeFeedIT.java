package io.kodama.core.store.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.ChangeLogPruner;
import io.kodama.platform.db.Sql;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RoomChangeFeedIT {

  private static final StoreFixture STORE = new StoreFixture();

  private final UserId user = STORE.user();
  private final RoomId room = STORE.group(List.of(user));
  private final RoomId other = STORE.group(List.of(user));
  private final RoomChangeFeed feed = new RoomChangeFeed(STORE.database);
  private long cursor = RoomChangeFeed.START;

  @BeforeEach
  void readAllRooms() {
    assertThat(next().rooms()).containsKeys(room, other);
  }

  @AfterAll
  static void close() {
    STORE.close();
  }

  private static void execute(String sql) {
    STORE.database.write(Sql.parse(sql)).update();
  }

  private ChangedRooms next() {
    ChangedRooms changed = feed.read(cursor);
    cursor = changed.cursor();
    return changed;
  }

  @Test
  void shouldReportChangeOnceToEachConsumer() {
    long slowCursor = cursor;
    STORE.send(room, user, "hello");

    ChangedRooms changed = next();
    assertThat(changed.rooms()).containsOnlyKeys(room);

    assertThat(next().rooms()).isEmpty();

    STORE.rooms.removeMember(other, user, StoreFixture.NOW);
    assertThat(next().rooms()).containsOnlyKeys(other);
    assertThat(feed.read(slowCursor).rooms()).containsOnlyKeys(room, other);
  }

  @Test
  void shouldLookUpOnlyKnownRoomsIfManyHaveChanged() {
    List<RoomId> unknown = Stream.generate(() -> STORE.group(List.of(user))).limit(40).toList();
    STORE.send(room, user, "hello");
    STORE.rooms.delete(other, Actor.OPERATOR, StoreFixture.NOW);
    Set<RoomId> known = Set.of(room, other);

    ChangedRooms changed = feed.readKnown(cursor, () -> known, known::contains);
    Set<RoomId> ids = new HashSet<>();
    feed.readIds(cursor, ids::add);

    assertThat(changed.rooms()).containsOnlyKeys(room);
    assertThat(changed.rooms().get(room).head().seq()).isEqualTo(1);
    assertThat(changed.deleted()).containsExactly(other);
    assertThat(ids).containsAll(unknown).containsAll(known);
  }

  @Test
  void shouldReportTransactionThatCommitsAfterNewerOne() {
    STORE.database.transact(
        "commit last",
        connection -> {
          StoreFixture.setIdleTimeout(connection, Duration.ZERO);
          Sql.parse("UPDATE rooms SET archived_at = now() WHERE room_id = " + room)
              .on(connection)
              .update();
          STORE.send(other, user, "hello");
          return assertThat(next().rooms()).containsOnlyKeys(other);
        });

    assertThat(next().rooms())
        .containsOnlyKeys(room)
        .allSatisfy((_, state) -> assertThat(state.archived()).isTrue());
  }

  @Test
  void shouldReportDeletedRoomEvenIfAlreadyPurged() {
    STORE.rooms.delete(room, Actor.OPERATOR, StoreFixture.NOW);
    assertThat(next().deleted()).containsExactly(room);

    STORE.rooms.delete(other, Actor.OPERATOR, StoreFixture.NOW);
    STORE.database.purgeDeletedRooms(null);
    RoomId created = STORE.group(List.of(user));
    assertThat(next().deleted(() -> List.of(other, created))).containsExactly(other);
  }

  @Test
  void shouldReportAllRoomsOnlyToConsumerWhoseChangesWerePruned() {
    ChangeLogPruner pruner = new ChangeLogPruner(STORE.database);
    long slowCursor = cursor;
    STORE.send(room, user, "hello");
    Sql unpruned = Sql.parse("SELECT FROM change_log WHERE topic = 'rooms'");

    // A transaction in any database of the server delays the pruning.
    await()
        .until(
            () -> {
              pruner.runBatch();
              assertThat(next().complete()).isFalse();
              return !STORE.database.query(unpruned).exists();
            });

    assertThat(feed.read(slowCursor).rooms()).containsKeys(room, other);
  }

  @Test
  void shouldReportAllRoomsAfterRestoreEvenIfFirstAttemptFails() {
    execute("TRUNCATE change_log; INSERT INTO change_log VALUES ('999999999999', 'restored')");

    assertThatThrownBy(
            () ->
                feed.read(
                    RoomChangeFeed.ROOMS,
                    cursor,
                    () -> {
                      throw new IllegalStateException("injected failure");
                    }))
        .hasMessage("injected failure");

    assertThat(next().rooms()).containsKeys(room, other);
    new ChangeLogPruner(STORE.database).runBatch();
    assertThat(STORE.database.query(Sql.parse("SELECT FROM change_log")).exists()).isFalse();
    assertThat(next().complete()).isFalse();
  }

  @Test
  void shouldReadOnlyKnownAndArchivedRoomsForGateway() {
    execute("UPDATE rooms SET archived_at = now() WHERE room_id = " + other);
    RoomId unknown = STORE.group(List.of(user));
    STORE.send(room, user, "hello");

    assertThat(feed.read(RoomChangeFeed.ACCESS, cursor, List::of).rooms()).containsOnlyKeys(other);
    assertThat(feed.read(RoomChangeFeed.ACCESS, RoomChangeFeed.START, () -> List.of(room)).rooms())
        .containsKeys(room, other)
        .doesNotContainKey(unknown);
  }

  @Test
  void shouldReadAllRoomsInPages() {
    execute(
        "INSERT INTO rooms (room_id, room_type, name, created_at) SELECT id, 'group', id, now() FROM generate_series(1000001, 1010000) id");

    assertThat(feed.read(RoomChangeFeed.START).rooms().size())
        .isEqualTo(STORE.database.query(Sql.parse("SELECT FROM rooms")).all(_ -> 1).size());
  }
}
