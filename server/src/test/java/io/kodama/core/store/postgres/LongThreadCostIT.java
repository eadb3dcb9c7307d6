package io.kodama.core.store.postgres;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.room.BulkReadStore;
import io.kodama.core.room.ReadPositions;
import io.kodama.core.store.AppendOutcome;
import io.kodama.core.store.MemoryRemoteMessageStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessageSelection;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.feature.threads.ThreadStore;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.MigrationScripts;
import io.kodama.platform.db.SchemaMigrator;
import io.kodama.platform.db.Sql;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Counts the buffers of each operation on a thread with 10,000 replies and 2,000 followers, which
 * was stored before the migration for long threads.
 */
@Tag("system")
class LongThreadCostIT {

  private static final int BUDGET = 500;
  private static final int RUNS_UNTIL_PREPARED = 6;
  private static final RoomId ROOM = new RoomId(1);
  private static final long ROOT = 300;

  /** Wrote every other reply, and has read nothing. */
  private static final UserId AUTHOR = new UserId(1);

  /**
   * The replies are 301 to 10,300. Every tenth of the first 5,000 is deleted. Without vacuum, no
   * scan is index-only.
   */
  private static final String TEAM =
      """
      SET LOCAL statement_timeout = 0;
      SET LOCAL session_replication_role = replica;
      INSERT INTO users (user_id, username, username_key, display_name, display_key, created_at)
      SELECT id, id, id, id, id, now() FROM generate_series(1, 2100) id;
      INSERT INTO rooms (room_id, room_type, name, created_at, has_details, last_seq, members_count)
      SELECT id, 'group', id, now(), true, CASE id WHEN 1 THEN 10300 ELSE 10 END, 2100 FROM generate_series(1, 300) id;
      INSERT INTO room_members (room_id, user_id, role, joined_at) SELECT 1, user_id, 'member', '2020-01-01' FROM users;
      INSERT INTO messages (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at)
      SELECT room_id, seq, room_id * 100000 + seq, CASE WHEN seq % 2 = 1 THEN 1 ELSE 2 + seq % 1999 END, gen_random_uuid(),
        CASE WHEN seq BETWEEN 301 AND 5300 AND seq % 10 = 0 THEN 'deleted' ELSE 'text' END, repeat('text ', 20), '2026-01-01'
      FROM rooms, generate_series(1, last_seq) seq;
      INSERT INTO message_changes (room_id, seq, thread_seq, skipped, shown_seq, deleted)
      SELECT 1, seq, 300, seq - 300, 300, message_type = 'deleted' FROM messages WHERE seq > 300;
      INSERT INTO message_changes (room_id, seq, replies) SELECT room_id, 1, '{1,2,1,1}' FROM rooms WHERE room_id > 1;
      INSERT INTO message_changes (room_id, seq, replies) VALUES (1, 300, '{9500,10300,1767225600000,1}');
      INSERT INTO thread_followers (user_id, room_id, thread_seq, follows, read_seq, last_reply_ms, unread_replies)
      SELECT * FROM (
        SELECT id, 1, 300, true, 300, 1767225600000, 1 FROM generate_series(1, 2000) id
        UNION ALL SELECT id, room, 1, true, 2, 1, 0 FROM generate_series(2, 300) room, generate_series(room, room + 9) id) f (id, room)
      ORDER BY hashint4(id * room);
      ALTER TABLE messages SET (autovacuum_enabled = off);
      ALTER TABLE message_changes SET (autovacuum_enabled = off);
      ALTER TABLE thread_followers SET (autovacuum_enabled = off);
      ALTER TABLE room_members SET (autovacuum_enabled = off);
      ALTER TABLE users SET (autovacuum_enabled = off);
      ALTER TABLE rooms SET (autovacuum_enabled = off);
      ANALYZE users, rooms, room_members, messages, message_changes, thread_followers
      """;

  private static final Sql COUNT =
      Sql.parse(
          """
          SELECT sum(heap_blks_read + heap_blks_hit + coalesce(idx_blks_read + idx_blks_hit, 0)
            + coalesce(toast_blks_read + toast_blks_hit + tidx_blks_read + tidx_blks_hit, 0)) FROM pg_statio_user_tables
          """);

  private final Map<String, Long> buffers = new LinkedHashMap<>();
  private StoreFixture store;
  private ThreadStore threads;

  @Test
  void shouldBoundEveryOperation() {
    DbConfig config = TestPostgres.emptyDatabase();
    MigrationScripts.flyway(config.url(), config.user(), config.password())
        .target("151")
        .load()
        .migrate();
    try (ChatDatabase old = new ChatDatabase(config)) {
      old.write(Sql.parse(TEAM)).update();
      new SchemaMigrator(old).migrate();
    }
    // A session can flush only its own statistics, so the pool has one connection.
    store =
        new StoreFixture(
            new ChatDatabase(new DbConfig(config.login(), 1, config.timeout(), config.timeout())));
    try (StoreFixture _ = store) {
      threads = new ThreadStore(store.database);
      measureWrites();
      measureReads("");
      assertThat(threads.listFollowed(AUTHOR, null, null, 1).items().getFirst().unread())
          .as("the replies of others that are not deleted")
          .isEqualTo(4_500);
      moveToExternalStore();
      measureReads("external store: ");
    }

    assertThat(buffers)
        .allSatisfy((name, count) -> assertThat(count).as(name).isBetween(1L, BUDGET - 1L));
  }

  private void measureWrites() {
    measure(
        "reply", run -> assertThat(reply(new UserId(10 + run)).threadFollowers()).hasSize(2_000));
    measure("reply of a new follower", run -> reply(new UserId(2_001 + run)));
    measure("edit", run -> change(305 + 2 * run, AUTHOR, new Change.Edit("edited", null)));
    measure("delete an old reply", run -> change(405 + 2 * run, AUTHOR, new Change.Delete()));
    measure(
        "delete a new reply",
        run -> change(10_301 + run, new UserId(10 + run), new Change.Delete()));
    measure(
        "delete the last reply",
        run -> change(10_314 - run, new UserId(2_007 - run), new Change.Delete()));
    measure("follow", run -> threads.setFollowing(ROOM, ROOT, new UserId(2_050 + run), true));
    measure("unfollow", run -> threads.setFollowing(ROOM, ROOT, new UserId(100 + run), false));
    measure("mark read", run -> threads.markRead(ROOM, ROOT, AUTHOR, 400 + run));
    measure(
        "mark unread", run -> threads.markUnread(ROOM, 301 + RUNS_UNTIL_PREPARED - run, AUTHOR));
    ReadPositions all = new ReadPositions(ROOM, 10_000L, Map.of(), List.of(), true, false);
    measure(
        "mark all read",
        run -> new BulkReadStore(store.database).markRead(new UserId(500 + run), List.of(all)));
  }

  private void measureReads(String prefix) {
    measure(prefix + "list threads", _ -> threads.listFollowed(AUTHOR, null, null, 50));
    measure(prefix + "list the room's threads", _ -> threads.listFollowed(AUTHOR, ROOM, null, 50));
    measure(prefix + "list rooms", _ -> store.roomList.list(AUTHOR, "", null, 50));
    measure(prefix + "room state", _ -> store.roomList.find(ROOM, AUTHOR));
    for (MessageSelection selection :
        List.of(new MessageSelection.InRoom(), new MessageSelection.InThread(ROOT))) {
      for (PageRange range :
          List.of(
              new PageRange.Newest(),
              new PageRange.Before(5_000),
              new PageRange.After(250),
              new PageRange.After(5_000))) {
        measure(
            prefix + selection + " " + range,
            _ ->
                store.messages.readPage(
                    ROOM, selection, range, 200, RoomHead.START, MessageFields.CLIENT));
      }
    }
  }

  /** Moves the messages that the pages read. */
  private void moveToExternalStore() {
    store.database.useRemoteStore(new MemoryRemoteMessageStore(), true, Duration.ZERO);
    store
        .database
        .write(
            Sql.parse(
                """
        INSERT INTO remote_departures (room_id, seq)
        SELECT 1, seq FROM generate_series(1, 10314) seq WHERE seq < 600 OR seq BETWEEN 4700 AND 5300 OR seq > 10000
        """))
        .update();
    RemoteMessageOffloader offloader =
        new RemoteMessageOffloader(Objects.requireNonNull(store.database.remote()));
    while (offloader.offloadBatch()) {}
    assertThat(
            store
                .database
                .query(Sql.parse("SELECT FROM messages WHERE room_id = 1 AND seq = 300"))
                .exists())
        .isFalse();
  }

  private AppendOutcome.Stored reply(UserId author) {
    Placement placement = new Placement(null, ROOT, false, false);
    return (AppendOutcome.Stored)
        store
            .messages
            .append(
                List.of(new DraftBuilder(ROOM, author, "reply", NOW).placement(placement).build()))
            .getFirst();
  }

  private void change(long seq, UserId author, Change change) {
    store.changes.apply(
        List.of(new ChangeRequest(ROOM, seq, author, change, false, Instant.EPOCH, NOW)));
  }

  /** Planning also reads buffers, so only the last run counts. */
  private void measure(String name, IntConsumer operation) {
    for (int run = 0; run < RUNS_UNTIL_PREPARED; run++) {
      operation.accept(run);
    }
    long before = countBuffers();
    operation.accept(RUNS_UNTIL_PREPARED);
    buffers.put(name, countBuffers() - before);
  }

  private long countBuffers() {
    store.database.query(Sql.parse("SELECT pg_stat_force_next_flush()")).exists();
    return store.database.query(COUNT).single(row -> row.getLong(1));
  }
}
