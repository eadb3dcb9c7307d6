package io.kodama.core.store.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.store.Actor;
import io.kodama.core.store.changes.RoomScan.Snapshot;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.runtime.ChangeSignal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RoomChangeFeedIT {

  private static final StoreFixture STORE = new StoreFixture();

  private final UserId user = STORE.user();
  private final RoomId room = STORE.group(List.of(user));
  private final RoomId other = STORE.group(List.of(user));
  private final AtomicLong nanos = new AtomicLong();
  private final RoomChangeFeed feed = new RoomChangeFeed(this::scan, ChangeSignal::new, nanos::get);
  private Instant primaryStart = Instant.EPOCH;
  private boolean fullScansFail;
  private int scans;
  private long cursor = RoomChangeFeed.START;

  @BeforeEach
  void readAllRooms() {
    assertThat(next().rooms()).containsKeys(room, other);
  }

  @AfterAll
  static void close() {
    STORE.close();
  }

  private RoomScan scan(@Nullable Snapshot previous) {
    if (previous == null && fullScansFail) {
      throw new IllegalStateException("injected failure");
    }
    scans++;
    RoomScan scan = RoomScan.run(STORE.database, previous);
    return new RoomScan(
        new Snapshot(scan.snapshot().horizon(), primaryStart, scan.snapshot().roomCount()),
        scan.written(),
        scan.deleted());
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
    assertThat(changed.membersChanged()).isFalse();
    assertThat(next().rooms()).isEmpty();

    STORE.rooms.removeMember(other, user, StoreFixture.NOW);
    assertThat(next().membersChanged()).isTrue();
    assertThat(feed.read(slowCursor).rooms()).containsOnlyKeys(room, other);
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
  void shouldReportAllRoomsHourly() {
    nanos.set(Duration.ofHours(1).toNanos());

    assertThat(next().complete()).isTrue();
    assertThat(next().complete()).isFalse();
  }

  @Test
  void shouldReportAllRoomsAfterFailoverEvenIfFirstAttemptFails() {
    primaryStart = primaryStart.plusSeconds(1);
    fullScansFail = true;
    assertThatThrownBy(this::next).hasMessage("injected failure");
    fullScansFail = false;

    assertThat(next().rooms()).containsKeys(room, other);
  }

  @Test
  void shouldShareAboutOneScanPerSecondWith45000Rooms() {
    Map<RoomId, RoomState> rooms = new HashMap<>();
    LongStream.rangeClosed(1, 45_000)
        .forEach(id -> rooms.put(new RoomId(id), new RoomState(0, 0, 0, false)));
    RoomChangeFeed large =
        new RoomChangeFeed(
            previous -> {
              scans++;
              return new RoomScan(
                  new Snapshot(1, primaryStart, rooms.size()),
                  previous == null ? rooms : Map.of(),
                  Set.of());
            },
            ChangeSignal::new,
            nanos::get);
    long start = large.read(RoomChangeFeed.START).cursor();
    assertThat(large.read(start).stale()).isTrue();
    assertThat(large.readLatest(start).stale()).isFalse();
    scans = 0;

    while (nanos.addAndGet(10_000_000) <= Duration.ofSeconds(10).toNanos()) {
      large.read(start);
    }

    assertThat(scans).isBetween(10, 12);
  }
}
