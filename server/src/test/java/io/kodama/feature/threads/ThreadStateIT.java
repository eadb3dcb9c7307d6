package io.kodama.feature.threads;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.MigrationScripts;
import io.kodama.platform.db.SchemaMigrator;
import io.kodama.platform.db.Sql;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the columns that triggers maintain for the lists with the messages themselves. */
class ThreadStateIT {

  private static final Sql LIST_WRONG_ROWS =
      Sql.parse(
          """
      SELECT f::text FROM thread_followers f WHERE (last_reply_ms, unread_replies) IS DISTINCT FROM (
        (SELECT replies[3] FROM message_changes WHERE f.follows AND room_id = f.room_id AND seq = f.thread_seq),
        (SELECT count(*) FROM message_changes
         WHERE f.follows AND room_id = f.room_id AND thread_seq = f.thread_seq AND seq > f.read_seq AND NOT deleted AND quiet IS NOT TRUE))
      UNION ALL
      SELECT n::text FROM mentions n JOIN messages m USING (room_id, seq)
      WHERE n.user_id = 0 AND (n.sent_at, n.author_id) IS DISTINCT FROM (m.accepted_at, m.user_id)
      """);

  private static final Sql FIND_WAITING =
      Sql.parse(
          "SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'");

  private final Random random = new Random(Long.getLong("seed", 1));
  private final StoreFixture store = new StoreFixture();
  private final ThreadStore threads = new ThreadStore(store.database);
  private final List<UserId> users = store.users(4);
  private final RoomId room = store.group(users);
  private final List<Message> sent = new ArrayList<>();

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void shouldMatchTheMessagesAfterRandomOperations() {
    assertThat(runUntilRowsAreWrong()).isEmpty();
  }

  @Tag("system")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "thread_started ON message_changes",
        "thread_replies_changed ON message_changes",
        "thread_follower_added ON thread_followers",
        "thread_follower_changed ON thread_followers"
      })
  void shouldNeedEveryTrigger(String trigger) {
    store.database.write(Sql.parse("DROP TRIGGER " + trigger)).update();

    assertThat(runUntilRowsAreWrong()).isNotEmpty();
  }

  @Test
  @Tag("postgres-only")
  void shouldFillAMentionThatWasStoredWithoutItsTime() {
    store.send(room, users.getFirst(), "text");
    store
        .database
        .write(
            Sql.parse(
                "INSERT INTO mentions (room_id, seq, user_id, message_id) SELECT room_id, seq, 0, message_id FROM messages"))
        .update();
    assertThat(wrongRows(store.database)).isEmpty();
    store.database.write(Sql.parse("UPDATE mentions SET sent_at = NULL")).update();
    assertThat(wrongRows(store.database)).hasSize(1);

    store.database.write(Sql.parse("UPDATE mentions SET is_on = true")).update();

    assertThat(wrongRows(store.database)).isEmpty();
  }

  @Test
  void shouldCountAReplyThatCommitsWhileUsersFollowAndRead() {
    store.send(room, users.getFirst(), "root");
    send(Stream.of(draft(users.get(1), "reply", new Placement(null, 1L, false, false))));
    threads.markRead(room, 1, users.get(2), 1);
    List<Runnable> operations =
        List.of(
            () -> threads.markRead(room, 1, users.getFirst(), 2),
            () -> threads.setFollowing(room, 1, users.get(2), true),
            () -> threads.setFollowing(room, 1, users.get(3), true));

    store
        .database
        .transact(
            "reply",
            connection -> {
              StoreFixture.setIdleTimeout(connection, Duration.ZERO);
              Sql.parse(
                      """
          UPDATE rooms SET last_rev = last_rev + 1;
          INSERT INTO message_changes (room_id, seq, thread_seq) SELECT room_id, 3, 1 FROM rooms;
          UPDATE message_changes SET replies[1:3] = ARRAY[2, 3, replies[3] + 1] WHERE seq = 1
          """)
                  .on(connection)
                  .run();
              List<CompletableFuture<Void>> started =
                  operations.stream()
                      .map(
                          operation ->
                              CompletableFuture.runAsync(operation, Thread::startVirtualThread))
                      .toList();
              await()
                  .until(
                      () ->
                          store.database.query(FIND_WAITING).all(_ -> true).size()
                              >= started.size());
              // The waiting users hold no row that a reply could need.
              Sql.parse("SELECT FROM thread_followers FOR UPDATE NOWAIT").on(connection).run();
              return started;
            })
        .forEach(CompletableFuture::join);

    assertThat(wrongRows(store.database)).isEmpty();
    assertThat(users)
        .extracting(user -> threads.listFollowed(user, room, null, 1).items().getFirst().unread())
        .containsExactly(1L, 1L, 2L, 1L);
  }

  @Test
  @Tag("system")
  void shouldFillTheRowsOfEarlierReleases() {
    DbConfig config = TestPostgres.emptyDatabase();
    MigrationScripts.flyway(config.url(), config.user(), config.password())
        .target("84")
        .load()
        .migrate();
    try (ChatDatabase old = new ChatDatabase(config)) {
      old.write(
              Sql.parse(
                  """
          INSERT INTO messages (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at)
          VALUES (1, 1, 1, 1, gen_random_uuid(), 'text', '@all', now());
          INSERT INTO mentions (room_id, seq, user_id, message_id) VALUES (1, 1, 0, 1);
          INSERT INTO message_changes (room_id, seq, replies) VALUES (1, 1, '{3,5,1000,1}');
          INSERT INTO message_changes (room_id, seq, thread_seq, deleted, quiet) SELECT 1, n, 1, n = 3, n = 4 FROM generate_series(2, 5) n;
          INSERT INTO thread_followers (user_id, room_id, thread_seq, follows, read_seq) SELECT n, 1, 1, n <> 3, n FROM generate_series(1, 5) n
          """))
          .update();

      new SchemaMigrator(old).migrate();

      assertThat(wrongRows(old)).isEmpty();
    }
  }

  private static List<String> wrongRows(ChatDatabase database) {
    return database.query(LIST_WRONG_ROWS).all(row -> row.getString(1));
  }

  private List<String> runUntilRowsAreWrong() {
    sent.add(store.send(room, anyUser(), "root"));
    threads.setFollowing(room, 1, anyUser(), true);
    List<String> wrong = List.of();
    for (int step = 0; step < 250 && wrong.isEmpty(); step++) {
      runRandomOperation();
      wrong = wrongRows(store.database);
    }
    return wrong;
  }

  private void runRandomOperation() {
    int batch = random.nextInt(1, 4);
    switch (random.nextInt(12)) {
      case 0, 1 ->
          send(
              Stream.of(draft(anyUser(), random.nextBoolean() ? "root" : "@all", Placement.PLAIN)));
      case 2, 3, 4 -> threads.setFollowing(room, recent().seq(), anyUser(), random.nextInt(3) > 0);
      case 5, 6 -> threads.markRead(room, recent().seq(), anyUser(), recent().seq());
      case 7 -> store.changes().apply(Stream.generate(this::deletion).limit(batch).toList());
      case 8 ->
          new PostgresRetentionStore(store.database)
              .expire(room, 1, recent().timestamp().plus(Duration.ofDays(1)));
      default -> send(Stream.generate(this::reply).limit(batch));
    }
  }

  private void send(Stream<Draft> drafts) {
    store
        .messages()
        .append(drafts.toList())
        .forEach(outcome -> sent.add(StoreFixture.stored(outcome)));
  }

  private Draft draft(UserId author, String content, Placement placement) {
    return new DraftBuilder(room, author, content, NOW.plusSeconds(sent.size()))
        .placement(placement)
        .build();
  }

  private Draft reply() {
    return draft(
        anyUser(),
        "reply",
        new Placement(null, recent().seq(), random.nextBoolean(), random.nextInt(4) == 0));
  }

  private ChangeRequest deletion() {
    Message message = recent();
    return new ChangeRequest(
        room, message.seq(), message.userId(), new Change.Delete(), false, Instant.EPOCH, NOW);
  }

  private Message recent() {
    return sent.get(random.nextInt(Math.max(0, sent.size() - 10), sent.size()));
  }

  private UserId anyUser() {
    return users.get(random.nextInt(users.size()));
  }
}
