package io.kodama.core.store.postgres;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.store.MemoryRemoteMessageStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.MessageSelection;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.Range;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore.ReadMarker;
import io.kodama.core.store.TierMigration;
import io.kodama.core.store.TierMigration.Direction;
import io.kodama.core.store.Viewer;
import io.kodama.feature.attachments.FileStore.NewFile;
import io.kodama.feature.compliance.DataExportStore;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.feature.mentions.MentionStore;
import io.kodama.feature.saved.SavedMessageStore;
import io.kodama.feature.search.PostgresSearchStore;
import io.kodama.feature.threads.ThreadStore;
import io.kodama.model.Attachment;
import io.kodama.model.Button;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageId;
import io.kodama.model.Placement;
import io.kodama.model.Poll;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.SendOptions;
import io.kodama.model.UserId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Differential test that applies the same random operations to a PostgreSQL-only store and to one
 * whose messages keep moving to an external message store. All results must be identical.
 */
@Tag("system")
public class RemoteDifferenceIT {

  private static final long SEED = Long.getLong("seed", 24);
  private static final int STEPS = 400;
  private static final List<String> REACTIONS = List.of("👍", "🌲", "承知");

  /** An upper bound on the number of items in any read. */
  private static final int READ_LIMIT = 1_000;

  private final Random random = new Random(SEED);
  private final StoreFixture postgresOnly = new StoreFixture(TestPostgres.withoutRemote());
  private final StoreFixture tiered = new StoreFixture(TestPostgres.withLongTransactions());
  private final List<Draft> drafts = new ArrayList<>();
  private List<UserId> users;
  private RoomId room;
  private int step;

  protected RemoteMessageStore remote() {
    return new MemoryRemoteMessageStore();
  }

  @BeforeEach
  void open() {
    tiered.database.useRemoteStore(remote(), true, Duration.ZERO);
    users = assertSameResult("users", store -> store.users(5));
    room = assertSameResult("room", store -> store.group(users));
  }

  @AfterEach
  void close() {
    postgresOnly.close();
    tiered.close();
  }

  @Test
  void shouldMatchPostgresOnlyResults() {
    send();
    for (step = 1; step <= STEPS; step++) {
      randomOperation();
      if (random.nextInt(3) == 0) {
        sweep();
      }
      if (step % 10 == 0) {
        readRoom();
        readChanges();
        readLists();
      }
    }
    sweep();
    assertThat(
            tiered.count(
                "SELECT count(*) FROM movable_messages m JOIN remote_departures x USING (room_id, seq) WHERE x.since < now()"))
        .isZero();
    assertThat(tiered.count("SELECT count(*) FROM messages")).isLessThan(drafts.size() / 4);

    assertThat(tiered.count("SELECT count(*) FROM message_responses")).isPositive();
    assertThat(tiered.count("SELECT count(*) FROM file_copies")).isPositive();
    for (String table : List.of("files", "message_responses")) {
      assertThat(
              tiered.count(
                  "SELECT count(*) FROM "
                      + table
                      + " JOIN rooms USING (room_id) WHERE seq <= expired_seq"))
          .as("expired %s", table)
          .isZero();
    }

    moveBack();
    for (String table :
        List.of("messages", "reactions", "mentions", "files", "message_responses")) {
      assertSameResult(table, store -> store.count(sum(table)));
    }
    readRoom();
    readChanges();
    readLists();
  }

  @Test
  void shouldPurgeAllDataOfDeletedRoom() {
    send();
    for (step = 1; step <= STEPS / 4; step++) {
      randomOperation();
    }
    sweep();

    tiered.rooms.delete(room, Actor.OPERATOR, NOW);
    sweep();

    for (String table :
        List.of(
            "messages",
            "message_changes",
            "reactions",
            "mentions",
            "message_responses",
            "thread_followers",
            "files",
            "remote_erasures",
            "deleted_rooms")) {
      assertThat(tiered.count("SELECT count(*) FROM " + table)).as(table).isZero();
    }
    RemoteMessageStore remote = requireNonNull(tiered.database.remote()).store();
    assertThat(remote.readRange(room, 1, READ_LIMIT)).isEmpty();
    assertThat(remote.readChanges(room, 0, READ_LIMIT)).isEmpty();
  }

  private static String sum(String table) {
    // A forwarded file has the database's time.
    return "SELECT coalesce(sum(hashtext((to_jsonb(t) - 'created_at')::text)), 0) FROM %s t"
        .formatted(table);
  }

  private <T> T assertSameResult(String what, Function<StoreFixture, T> call) {
    T expected = call.apply(postgresOnly);
    assertThat(call.apply(tiered))
        .as("%s in step %d of seed %d", what, step, SEED)
        .isEqualTo(expected);
    return expected;
  }

  private void sweep() {
    RemoteStoreCleanup sweep =
        new RemoteStoreCleanup(tiered.database, requireNonNull(tiered.database.remote()));
    while (sweep.step()) {}
  }

  private void moveBack() {
    TierMigration moves = new PostgresTierMigration(tiered.database);
    moves.begin(Direction.BACK);
    for (MessagePosition at = TierMigration.START; at != null; ) {
      at = moves.move(Direction.BACK, at).next();
    }
    moves.detachStore();
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /**
   * Returns a random seq, biased towards recent ones so that many operations hit the same message.
   */
  private long randomSeq() {
    long end = drafts.size();
    return end - random.nextLong(random.nextInt(3) == 0 ? end : Math.min(end, 6));
  }

  /** Advances one hour per step. */
  private Instant now() {
    return NOW.plus(Duration.ofHours(step));
  }

  private void randomOperation() {
    long firstId =
        (long) step << 32; // Resynchronizes the IDs, because a duplicate consumes one only in the
    // PostgreSQL-only store.
    Stream.of(postgresOnly, tiered).forEach(store -> store.ids.set(firstId));
    long seq = randomSeq();
    UserId user = pick(users);
    UserId author = drafts.get((int) seq - 1).userId();
    boolean on = random.nextInt(4) > 0;
    switch (random.nextInt(26)) {
      case 0, 1, 2, 3, 4, 5, 6 -> send();
      case 7, 8, 9, 10, 11 -> change(seq, user, new Change.React(pick(REACTIONS), on));
      case 12, 13 -> change(seq, author, new Change.Edit(text(), null));
      case 14 -> change(seq, author, new Change.Delete());
      case 15 -> change(seq, user, new Change.Pin(!on));
      case 16 -> save(seq, user, !on);
      case 17 ->
          assertSameResult(
              "follow", store -> new ThreadStore(store.database).setFollowing(room, seq, user, on));
      case 18 -> {
        assertSameResult(
            "repeat", store -> store.messages.append(List.of(drafts.get((int) seq - 1))));
        assertSameResult(
            "read",
            store -> store.rooms.advanceReadMarkers(List.of(new ReadMarker(room, user, seq))));
      }
      case 19, 20, 21 ->
          change(seq, user, new Change.Vote(on ? Set.of(random.nextInt(2)) : Set.of()));
      case 22, 23 -> change(seq, user, new Change.Confirm(on));
      case 24 -> change(seq, user, new Change.ClosePoll());
      default ->
          assertSameResult(
              "expiry",
              store -> new PostgresRetentionStore(store.database).expire(room, 10, now()));
    }
  }

  private String text() {
    return switch (random.nextInt(20)) {
      case 0 -> "@all " + step;
      case 1, 2, 3, 4 -> "@user" + pick(users) + " こだま " + step;
      default -> "text " + step;
    };
  }

  private void send() {
    UserId user = pick(users);
    boolean answers = !drafts.isEmpty();
    Placement placement =
        new Placement(
            answers && random.nextInt(6) == 0 ? randomSeq() : null,
            answers && random.nextInt(3) == 0 ? randomSeq() : null,
            random.nextInt(4) == 0,
            random.nextInt(10) == 0);
    List<FileId> files = random.nextInt(8) == 0 ? List.of(file(user)) : List.of();
    List<Button> buttons =
        random.nextInt(12) == 0 ? List.of(new Button("ok", "了解", Button.Style.PRIMARY)) : List.of();
    String content = !files.isEmpty() && random.nextBoolean() ? "" : text();
    Draft draft =
        new DraftBuilder(room, user, content, now())
            .clientId(new UUID(SEED, step))
            .placement(placement)
            .fileIds(files)
            .buttons(buttons)
            .extras(content.isEmpty() ? MessageExtras.NONE : extras(user))
            .build();
    assertSameResult("append", store -> store.messages.append(List.of(draft)));
    drafts.add(draft);
  }

  private MessageExtras extras(UserId user) {
    long source = drafts.isEmpty() ? 0 : randomSeq();
    return switch (random.nextInt(4)) {
      case 0 ->
          new SendOptions(Poll.of(List.of("soba", "うどん"), false, random.nextBoolean()), true, null)
              .toExtras();
      case 1 ->
          MessageExtras.NONE.withForwarded(
              assertSameResult(
                      "forward", store -> store.messages.readForForward(user, room, source))
                  .orElse(null));
      default -> MessageExtras.NONE;
    };
  }

  private FileId file(UserId user) {
    FileId id = new FileId(step + 1L);
    Attachment file =
        new Attachment(
            id,
            "a \"tree\".png",
            "image/png",
            4,
            new Attachment.Dimensions(3, 2),
            null,
            List.of(160));
    for (StoreFixture store : List.of(postgresOnly, tiered)) {
      store.files.registerPending(id);
      store.files.add(new NewFile(file, room, user, ByteBuffer.allocate(32), now()));
    }
    return id;
  }

  private void change(long seq, UserId by, Change change) {
    ChangeRequest wanted = new ChangeRequest(room, seq, by, change, false, Instant.EPOCH, now());
    assertSameResult(change.toString(), store -> store.changes.apply(List.of(wanted)));
  }

  private void save(long seq, UserId user, boolean on) {
    MessageId id = postgresOnly.messages.readRange(room, seq, seq, 1).getFirst().messageId();
    assertSameResult(
        "save",
        store -> {
          SavedMessageStore saved = new SavedMessageStore(store.database);
          return on ? saved.save(user, id) : saved.remove(user, id);
        });
  }

  private void readRoom() {
    long seq = randomSeq();
    int limit = 1 + random.nextInt(30);
    for (PageRange range :
        List.of(new PageRange.After(0), new PageRange.Before(seq), new PageRange.Newest())) {
      assertSameResult(
          "page", store -> store.messages.readPage(room, range, limit, RoomHead.START));
      for (MessageSelection selection :
          List.of(new MessageSelection.InRoom(), new MessageSelection.InThread(seq))) {
        assertSameResult(
            selection.toString(),
            store ->
                store.messages.readPage(
                    room, selection, range, limit, RoomHead.START, MessageFields.CLIENT));
      }
    }
    List<Message> all =
        assertSameResult(
            "history", store -> store.messages.readRange(room, 1, READ_LIMIT, READ_LIMIT));
    UserId user = pick(users);
    String reaction = pick(REACTIONS);
    assertSameResult(
        "own",
        store ->
            store.changes.withOwnReactions(
                new Viewer(user, Credential.ofSession(user, 1), true), all));
    assertSameResult("reactions", store -> Set.copyOf(store.changes.listReactions(room, all)));
    String cursor =
        assertSameResult(
                "reactors", store -> store.changes.listReactors(room, seq, reaction, null, 1))
            .nextCursor();
    assertSameResult(
        "more reactors", store -> store.changes.listReactors(room, seq, reaction, cursor, 9));
  }

  private void readChanges() {
    Room whole = postgresOnly.rooms.find(room).orElseThrow();
    long from = random.nextLong(whole.lastRev() + 1);
    long to = random.nextLong(from, whole.lastRev() + 1);
    int limit = 1 + random.nextInt(20);
    long minSeq = randomSeq();
    assertSameResult(
        "all changes", store -> store.changes.listChangesAfter(room, 0, 0, READ_LIMIT));
    assertSameResult("some changes", store -> store.changes.listChangesAfter(room, from, 0, limit));
    assertSameResult(
        "changes of the newest",
        store -> store.changes.listChangesAfter(room, from / 2, minSeq, limit));
    assertSameResult(
        "own reactions", store -> Set.copyOf(store.changes.listReactionChanges(room, from, to)));
    assertSameResult(
        "search",
        store ->
            new PostgresSearchStore(store.database)
                .readChanges(List.of(new Range(room, from, to))));
  }

  private void readLists() {
    UserId user = pick(users);
    Room whole = postgresOnly.rooms.find(room).orElseThrow();
    int limit = 1 + random.nextInt(20);
    assertSameResult("rooms", store -> store.roomList.list(user, "", null, limit));
    assertSameResult("unread", store -> store.notices.countUnread(users, now(), NOW));
    assertSameResult(
        "pins",
        store ->
            StreamSupport.stream(
                    store.changes.readPinned(room, MessageFields.ALL).spliterator(), false)
                .flatMap(batch -> batch.result().stream())
                .toList());
    assertSameResult("files", store -> store.files.listByRoom(room, null, limit));
    assertSameResult("mentions", store -> new MentionStore(store.database).list(user, null, limit));
    assertSameResult(
        "threads", store -> new ThreadStore(store.database).listFollowed(user, null, null, limit));
    assertSameResult(
        "saved", store -> new SavedMessageStore(store.database).list(user, null, limit));
    assertSameResult(
        "overdue",
        store -> new PostgresRetentionStore(store.database).listOverdue(10, now(), limit));
    assertSameResult(
        "responded", store -> new DataExportStore(store.database).listResponses(whole, user, 0));
    assertSameResult(
        "written", store -> new DataExportStore(store.database).listMessages(whole, user, 0));
    assertSameResult(
        "reacted",
        store ->
            Set.copyOf(new DataExportStore(store.database).listReactions(whole, user, 0).items()));
  }
}
