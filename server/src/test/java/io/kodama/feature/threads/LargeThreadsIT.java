package io.kodama.feature.threads;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.room.BulkReadStore;
import io.kodama.core.room.ReadPositions;
import io.kodama.core.store.AppendOutcome;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.MessageSelection;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.postgres.OutdatedThreads;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.feature.threads.ThreadStore.ThreadWithUnread;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.TestJobs;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares the results for threads with many replies or followers with the messages themselves. */
class LargeThreadsIT {

  private static final String EXPECTED =
      """
      SELECT f.*, c.replies[3] AS reply_ms,
        (SELECT count(*) FROM reply_authors(f.room_id, f.thread_seq, f.read_seq) WHERE author_id <> f.user_id) AS unread
      FROM thread_followers f LEFT JOIN message_changes c ON (c.room_id, c.seq) = (f.room_id, f.thread_seq) WHERE f.follows
      """;

  private record Entry(long seq, long unread, long readSeq) {}

  private final Random random = new Random(Long.getLong("seed", 1));
  private final StoreFixture store = new StoreFixture();
  private final ThreadStore threads = new ThreadStore(store.database);
  private final List<UserId> users = store.users(20);
  private final RoomId room = store.group(users);
  private final List<Message> sent = new ArrayList<>();

  /** Threads 1 and 2 have many followers, and thread 3 has few. */
  @BeforeEach
  void startThreads() {
    send(Stream.generate(() -> draft(users.getFirst(), Placement.PLAIN)).limit(3));
    for (UserId user : users) {
      threads.setFollowing(room, 1, user, true);
      threads.setFollowing(room, 2, user, true);
    }
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void shouldMatchTheMessagesAfterRandomOperations() {
    for (int step = 0; step < 200; step++) {
      runRandomOperation();
      assertLists(users.get(random.nextInt(step % 2 == 0 ? 4 : users.size())));
    }
    users.forEach(this::assertLists);
    assertThat(longs("SELECT count(*) FROM reply_blocks GROUP BY thread_seq"))
        .hasSize(3)
        .anyMatch(blocks -> blocks > 1);
    for (int page = 0; page < 100; page++) {
      assertRandomPage();
    }
  }

  @Test
  void shouldLogAReplyForEveryFollowerButNotTheRecount() {
    threads.setFollowing(room, 1, users.getLast(), false);
    store
        .database
        .write(Sql.parse("DELETE FROM thread_followers WHERE user_id = :id"))
        .set("id", users.get(18))
        .update();
    List<UserId> followers = users.subList(0, 18);
    String logged =
        "SELECT DISTINCT unnest(ids[:][1:1]) FROM change_log WHERE topic = 'state_threads'";
    execute("DELETE FROM change_log");

    assertThat(reply(1).threadFollowers()).containsExactlyInAnyOrderElementsOf(followers);
    assertThat(longs(logged)).map(UserId::new).containsExactlyInAnyOrderElementsOf(followers);

    execute("DELETE FROM change_log");
    new OutdatedThreads(store.database, TestJobs.unguarded()).recountIdle();
    assertThat(threadsWithWrongRows()).as("not idle yet").containsExactly(1L);
    recountAll();
    assertThat(threadsWithWrongRows()).isEmpty();
    assertThat(longs(logged)).isEmpty();
  }

  private void runRandomOperation() {
    UserId user = users.get(random.nextInt(4));
    switch (random.nextInt(14)) {
      case 0 ->
          send(
              Stream.generate(
                      () -> draft(user, new Placement(null, null, false, random.nextBoolean())))
                  .limit(random.nextInt(1, 9)));
      case 1, 2 -> threads.setFollowing(room, random.nextInt(1, 4), user, random.nextBoolean());
      case 3 -> threads.markRead(room, random.nextInt(1, 4), user, anyMessage().seq());
      case 4, 5 -> threads.markUnread(room, anyMessage().seq(), user);
      case 6, 7 -> delete(anyMessage(), anyMessage(), sent.getLast());
      case 8 -> recountAll();
      case 9 -> {
        new BulkReadStore(store.database)
            .markRead(
                user,
                List.of(
                    new ReadPositions(room, (long) sent.size(), Map.of(), List.of(), true, false)));
        assertThat(expected(user)).allMatch(entry -> entry.unread() == 0);
      }
      default -> send(Stream.generate(this::randomReply).limit(random.nextInt(1, 20)));
    }
    if (random.nextInt(40) == 0) {
      new PostgresRetentionStore(store.database)
          .expire(room, 1, NOW.plusSeconds(sent.size() / 8).plus(Duration.ofDays(1)));
    }
  }

  private void assertLists(UserId user) {
    List<Entry> expected = expected(user);
    RoomId filter = random.nextBoolean() ? room : null;
    List<ThreadWithUnread> listed = new ArrayList<>();
    String cursor = null;
    do {
      Slice<ThreadWithUnread> page =
          threads.listFollowed(user, filter, cursor, random.nextInt(1, 4));
      listed.addAll(page.items());
      cursor = page.nextCursor();
    } while (cursor != null);

    assertThat(listed)
        .map(one -> new Entry(one.message().seq(), one.unread(), one.readSeq()))
        .isEqualTo(expected);
    assertThat(store.roomList().find(room, user).orElseThrow().state().unreadThreads())
        .isEqualTo(expected.stream().filter(entry -> entry.unread() > 0).count());
  }

  private void assertRandomPage() {
    long expired = longs("SELECT expired_seq FROM rooms").getFirst();
    long from = random.nextInt(sent.size() + 5);
    long to = from + random.nextInt(100);
    int limit = random.nextInt(1, 30);
    List<Long> shown =
        sent.stream()
            .filter(message -> message.placement().isShownInRoom())
            .map(Message::seq)
            .toList();

    assertPage(new PageRange.After(from), limit, shown.stream().filter(seq -> seq > from));
    assertPage(
        new PageRange.Between(from, to),
        limit,
        shown.stream().filter(seq -> seq > from && seq < to));
    assertPage(
        new PageRange.Before(from),
        limit,
        shown.reversed().stream().filter(seq -> seq < from && seq > expired));
  }

  private void assertPage(PageRange range, int limit, Stream<Long> nearestFirst) {
    List<Long> all = nearestFirst.toList();
    MessagePage page =
        store
            .messages()
            .readPage(
                room,
                new MessageSelection.InRoom(),
                range,
                limit,
                RoomHead.START,
                MessageFields.CLIENT);

    assertThat(page.messages())
        .as("%s", range)
        .map(Message::seq)
        .isEqualTo(all.stream().limit(limit).sorted().toList());
    assertThat(page.hasMore()).isEqualTo(all.size() > limit);
  }

  private List<Entry> expected(UserId user) {
    return store
        .database
        .query(
            Sql.parse(
                "SELECT thread_seq, unread, read_seq FROM (%s) e WHERE user_id = :id AND reply_ms > 0 ORDER BY reply_ms DESC, thread_seq DESC"
                    .formatted(EXPECTED)))
        .set("id", user)
        .all(row -> new Entry(row.getLong(1), row.getLong(2), row.getLong(3)));
  }

  /** Returns the threads whose followers have outdated rows. */
  private List<Long> threadsWithWrongRows() {
    return longs(
        "SELECT DISTINCT thread_seq FROM (%s) e WHERE (last_reply_ms, unread_replies) IS DISTINCT FROM (reply_ms, unread) ORDER BY 1"
            .formatted(EXPECTED));
  }

  private void recountAll() {
    execute("UPDATE outdated_threads SET changed_at = changed_at - interval '16 minutes'");
    new OutdatedThreads(store.database, TestJobs.unguarded()).recountIdle();
    assertThat(threadsWithWrongRows()).isEmpty();
  }

  private AppendOutcome.Stored reply(long root) {
    return (AppendOutcome.Stored)
        send(Stream.of(draft(users.get(1), new Placement(null, root, false, false)))).getFirst();
  }

  private Draft randomReply() {
    return draft(
        users.get(random.nextInt(4)),
        new Placement(
            null, random.nextLong(1, 4), random.nextInt(10) == 0, random.nextInt(6) == 0));
  }

  private Draft draft(UserId author, Placement placement) {
    return new DraftBuilder(room, author, "text", NOW.plusSeconds(sent.size()))
        .placement(placement)
        .build();
  }

  private List<AppendOutcome> send(Stream<Draft> drafts) {
    List<AppendOutcome> outcomes = store.messages().append(drafts.toList());
    outcomes.forEach(outcome -> sent.add(StoreFixture.stored(outcome)));
    return outcomes;
  }

  private void delete(Message... messages) {
    store
        .changes()
        .apply(
            Stream.of(messages)
                .map(
                    one ->
                        new ChangeRequest(
                            room,
                            one.seq(),
                            one.userId(),
                            new Change.Delete(),
                            false,
                            Instant.EPOCH,
                            NOW))
                .toList());
  }

  private Message anyMessage() {
    return sent.get(random.nextInt(sent.size()));
  }

  private List<Long> longs(String query) {
    return store.database.query(Sql.parse(query)).all(row -> row.getLong(1));
  }

  private void execute(String statement) {
    store.database.write(Sql.parse(statement)).update();
  }
}
