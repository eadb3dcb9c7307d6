package io.kodama.core.room;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.MessageStore;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.PostgresMessageStore;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.feature.mentions.MentionStore;
import io.kodama.feature.saved.SavedMessageStore;
import io.kodama.feature.threads.ThreadStore;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Counts the buffers that PostgreSQL reads for each list. They must not grow with the history. */
class ListCostIT {

  private static final int PAGE_SIZE = 20;
  private static final UserId WITH_50_THREADS = new UserId(1);
  private static final UserId WITH_5000_THREADS = new UserId(2);
  private static final UserId NEWCOMER = new UserId(3);
  private static final RoomId EVERYONE = new RoomId(3);
  private static final RoomId SMALL_ROOM = new RoomId(500);

  /**
   * Users 1 and 2 each have the room with their ID, in which they have read no message. They follow
   * every thread, have saved its root, and are mentioned in it. Ten threads are unread. The other
   * rooms and followers make the planner expect few rows, as in a real team.
   */
  private static final String TEAM =
      """
      INSERT INTO users (user_id, username, username_key, display_name, display_key, created_at, is_guest)
      SELECT id, id, id, id, id, now(), id > 3000 FROM generate_series(1, 4000) id;
      INSERT INTO rooms (room_id, room_type, name, created_at, has_details, last_seq)
      SELECT id, 'group', id, now(), true, CASE id WHEN 1 THEN 100 WHEN 2 THEN 10000 ELSE 0 END FROM generate_series(1, 1000) id;
      INSERT INTO room_members (room_id, user_id, role, joined_at, mention_floor)
      SELECT room, member, 'member', now() + (member = 3)::integer * interval '1 day', 10000 FROM (
        VALUES (1, 1), (2, 2), (2, 3)
        UNION ALL SELECT 3, generate_series(4, 3000)
        UNION ALL SELECT room, room + generate_series(1, 5) FROM generate_series(4, 1000) room) m (room, member) ORDER BY hashint4(room * member);
      INSERT INTO messages (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at)
      SELECT room_id, seq, room_id * 100000 + seq, 4, gen_random_uuid(), 'text', 'text', now() FROM rooms, generate_series(1, last_seq) seq;
      INSERT INTO message_changes (room_id, seq, thread_seq, skipped, shown_seq)
      SELECT room_id, seq, seq - 1, seq / 2, seq - 1 FROM messages WHERE seq % 2 = 0;
      INSERT INTO message_changes (room_id, seq, replies) SELECT room_id, seq, ARRAY[1, seq + 1, seq, 4] FROM messages WHERE seq % 2 = 1;
      INSERT INTO thread_followers (user_id, room_id, thread_seq, follows, read_seq)
      SELECT unnest(ARRAY[room_id, 4 + seq % 2999]), room_id, seq, true, seq + (seq > 20)::integer FROM messages WHERE seq % 2 = 1;
      INSERT INTO saved_messages (room_id, seq, user_id) SELECT room_id, thread_seq, user_id FROM thread_followers;
      INSERT INTO mentions (room_id, seq, user_id, message_id, author_id)
      SELECT room_id, seq, CASE seq % 4 WHEN 0 THEN 0 WHEN 2 THEN 4 + seq % 2999 ELSE room_id END, message_id, user_id FROM messages;
      ANALYZE users, rooms, room_members, messages, message_changes, thread_followers, saved_messages, mentions
      """;

  private static CountingDatabase database;

  /** Adds up the buffers of tables and indexes that its statements read. */
  private static final class CountingDatabase extends ChatDatabase {
    private static final Sql COUNT =
        Sql.parse(
            "SELECT sum(pg_stat_get_xact_blocks_fetched(oid)) FROM pg_class WHERE relnamespace = 'public'::regnamespace");

    /** Until the driver prepares a statement, each run plans it, which also reads buffers. */
    private static final int RUNS_UNTIL_PREPARED = 5;

    private long buffers;

    CountingDatabase() {
      super(TestPostgres.databaseWithSchema());
    }

    @Override
    public <T> T autocommit(String operation, Work<T> statement) {
      if (Thread.currentThread().isVirtual()) {
        return super.autocommit(operation, statement); // a shadow read
      }
      return transact(
          operation,
          connection -> {
            for (int i = 0; i < RUNS_UNTIL_PREPARED; i++) {
              statement.run(connection);
            }
            buffers -= COUNT.on(connection).single(row -> row.getLong(1));
            T result = statement.run(connection);
            buffers += COUNT.on(connection).single(row -> row.getLong(1));
            return result;
          });
    }
  }

  @BeforeAll
  static void createTeam() {
    database = new CountingDatabase();
    database.write(Sql.parse("SET LOCAL statement_timeout = 0; " + TEAM)).update();
  }

  @AfterAll
  static void close() {
    database.close();
  }

  private static long countBuffers(int items, Supplier<List<?>> list) {
    database.buffers = 0;
    assertThat(list.get()).hasSize(items);
    return database.buffers;
  }

  private static void assertFlat(int items, int budget, Function<UserId, List<?>> list) {
    long few = countBuffers(items, () -> list.apply(WITH_50_THREADS));
    long many = countBuffers(items, () -> list.apply(WITH_5000_THREADS));

    assertThat(few).isBetween(1L, (long) budget);
    assertThat(many).as("a page can span more blocks").isLessThanOrEqualTo(few + 10);
  }

  private static RoomId roomOf(UserId user) {
    return new RoomId(user.value());
  }

  @Test
  void shouldReadRoomsIndependentlyOfHistory() {
    RoomListReader rooms = new RoomListReader(database);

    assertFlat(1, 45, user -> rooms.list(user, "", null, PAGE_SIZE).items());
    assertFlat(1, 45, user -> rooms.find(roomOf(user), user).stream().toList());
  }

  @Test
  void shouldListThreadsIndependentlyOfHistory() {
    ThreadStore threads = new ThreadStore(database);

    assertFlat(PAGE_SIZE, 160, user -> threads.listFollowed(user, null, null, PAGE_SIZE).items());
    assertFlat(
        PAGE_SIZE, 160, user -> threads.listFollowed(user, roomOf(user), null, PAGE_SIZE).items());
  }

  @Test
  void shouldListMentionsIndependentlyOfHistory() {
    MentionStore mentions = new MentionStore(database);

    assertFlat(PAGE_SIZE, 160, user -> mentions.list(user, null, PAGE_SIZE).items());
    assertThat(countBuffers(0, () -> mentions.list(NEWCOMER, null, PAGE_SIZE).items()))
        .as("2,500 mentions of all members before the user joined")
        .isLessThan(30);
  }

  @Test
  void shouldListSavedMessagesIndependentlyOfHistory() {
    SavedMessageStore saved = new SavedMessageStore(database);

    assertFlat(PAGE_SIZE, 160, user -> saved.list(user, null, PAGE_SIZE).items());
  }

  @Test
  void shouldFindAGuestBeyondThePage() {
    PostgresRoomStore rooms = new PostgresRoomStore(database);
    RoomId room = new RoomId(600);
    UserId guest = new UserId(3500);

    rooms.putMember(room, guest, Role.MEMBER, Instant.EPOCH);
    assertThat(rooms.listMemberPage(room, null, 1).hasGuests()).isTrue();

    rooms.removeMember(room, guest, Instant.EPOCH);
    assertThat(rooms.listMemberPage(room, null, 1).hasGuests()).isFalse();
  }

  @Test
  void shouldReadAHistoryPageWithoutALookupPerMessage() {
    MessageStore messages = new PostgresMessageStore(database, () -> 0);
    RoomId room = roomOf(WITH_5000_THREADS);

    for (PageRange range :
        List.of(new PageRange.Newest(), new PageRange.Before(5_001), new PageRange.After(5_000))) {
      assertThat(
              countBuffers(
                  100, () -> messages.readPage(room, range, 100, RoomHead.START).messages()))
          .as("%s", range)
          .isLessThan(130);
    }
  }

  @Test
  void shouldNotLookUpTheProfilesOfACachedMemberPage() {
    PostgresRoomStore rooms = new PostgresRoomStore(database);
    Supplier<List<?>> page = () -> rooms.listMembers(EVERYONE, null, 100).items();

    assertThat(countBuffers(100, page)).isGreaterThan(300);
    assertThat(countBuffers(100, page)).isLessThan(130);
  }

  @Test
  void shouldListMembersWithoutScanningTheRoomOrTheGuests() {
    PostgresRoomStore rooms = new PostgresRoomStore(database);

    for (RoomId room : List.of(SMALL_ROOM, EVERYONE)) {
      assertThat(countBuffers(4, () -> rooms.listMembers(room, null, 4).items())).isLessThan(45);
    }
  }
}
