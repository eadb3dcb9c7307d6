package io.kodama.core.store.postgres;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.ChangeStore.Change;
import io.kodama.core.store.ChangeStore.Wanted;
import io.kodama.core.store.MemoryRemoteMessageStore;
import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.core.store.RemoteMoves;
import io.kodama.core.store.RemoteMoves.Way;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore.ReadMark;
import io.kodama.core.store.Selection;
import io.kodama.feature.attachments.FileStore.NewFile;
import io.kodama.feature.compliance.ArchiveStore;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.feature.saved.SavedStore;
import io.kodama.feature.search.PostgresSearchStore;
import io.kodama.feature.search.SearchStore.Range;
import io.kodama.model.Attachment;
import io.kodama.model.Button;
import io.kodama.model.Draft;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.Placement;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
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
  private static final int ALL = 1_000;

  private final Random random = new Random(SEED);
  private final StoreFixture alone = new StoreFixture(TestPostgres.withoutRemote());
  private final StoreFixture both = new StoreFixture(TestPostgres.withoutRemote());
  private final List<Draft> drafts = new ArrayList<>();
  private List<UserId> users;
  private RoomId room;
  private int step;

  protected RemoteMessageStore remote() {
    return new MemoryRemoteMessageStore();
  }

  @BeforeEach
  void open() {
    both.database.keepMessagesIn(remote(), true, Duration.ZERO);
    users = same("users", store -> store.users(5));
    room = same("room", store -> store.group(users));
  }

  @AfterEach
  void close() {
    alone.close();
    both.close();
  }

  @Test
  void shouldAnswerAsPostgresAloneDoes() {
    send();
    for (step = 1; step <= STEPS; step++) {
      act();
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
            both.count(
                "SELECT count(*) FROM movable_messages m JOIN remote_departures x USING (room_id, seq) WHERE x.since < now()"))
        .isZero();
    assertThat(both.count("SELECT count(*) FROM messages")).isLessThan(drafts.size() / 4);

    moveBack();
    for (String table : List.of("messages", "reactions", "mentions", "files")) {
      same(table, store -> store.count(sum(table)));
    }
    readRoom();
    readChanges();
    readLists();
  }

  @Test
  void shouldLeaveNothingOfADeletedRoom() {
    send();
    for (step = 1; step <= STEPS / 4; step++) {
      act();
    }
    sweep();

    both.rooms.delete(room, Actor.OPERATOR, NOW);
    sweep();

    for (String table :
        List.of(
            "messages",
            "message_changes",
            "reactions",
            "mentions",
            "thread_followers",
            "files",
            "remote_erasures",
            "deleted_rooms")) {
      assertThat(both.count("SELECT count(*) FROM " + table)).as(table).isZero();
    }
    RemoteMessageStore remote = requireNonNull(both.database.remote()).store();
    assertThat(remote.run(room, 1, ALL)).isEmpty();
    assertThat(remote.changes(room, 0, ALL)).isEmpty();
  }

  private static String sum(String table) {
    return "SELECT coalesce(sum(hashtext(t::text)), 0) FROM %s t".formatted(table);
  }

  private <T> T same(String what, Function<StoreFixture, T> call) {
    T expected = call.apply(alone);
    assertThat(call.apply(both))
        .as("%s in step %d of seed %d", what, step, SEED)
        .isEqualTo(expected);
    return expected;
  }

  private void sweep() {
    RemoteSweep sweep = new RemoteSweep(both.database, requireNonNull(both.database.remote()));
    while (sweep.step()) {}
  }

  private void moveBack() {
    RemoteMoves moves = new PostgresRemoteMoves(both.database);
    moves.begin(Way.BACK);
    for (MessagePlace at = RemoteMoves.START; at != null; ) {
      at = moves.move(Way.BACK, at).next();
    }
    moves.endUse();
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /**
   * Returns a random seq, biased towards recent ones so that many operations hit the same message.
   */
  private long anySeq() {
    long end = drafts.size();
    return end - random.nextLong(random.nextInt(3) == 0 ? end : Math.min(end, 6));
  }

  /** Advances one hour per step. */
  private Instant now() {
    return NOW.plus(Duration.ofHours(step));
  }

  private void act() {
    long firstId =
        (long) step
            << 32; // Resynchronizes the IDs, because a duplicate consumes one only in the
                   // PostgreSQL-only store.
    Stream.of(alone, both).forEach(store -> store.ids.set(firstId));
    long seq = anySeq();
    UserId user = any(users);
    UserId author = drafts.get((int) seq - 1).userId();
    boolean on = random.nextInt(4) > 0;
    switch (random.nextInt(20)) {
      case 0, 1, 2, 3, 4, 5, 6 -> send();
      case 7, 8, 9, 10, 11 -> change(seq, user, new Change.React(any(REACTIONS), on));
      case 12, 13 -> change(seq, author, new Change.Edit(text(), null));
      case 14 -> change(seq, author, new Change.Delete());
      case 15 -> change(seq, user, new Change.Pin(!on));
      case 16 -> save(seq, user, !on);
      case 17 ->
          same("follow", store -> new ThreadStore(store.database).follow(room, seq, user, on));
      case 18 -> {
        same("repeat", store -> store.messages.append(List.of(drafts.get((int) seq - 1))));
        same("read", store -> store.rooms.advanceReads(List.of(new ReadMark(room, user, seq))));
      }
      default ->
          same(
              "expiry",
              store -> new PostgresRetentionStore(store.database).expire(room, 10, now()));
    }
  }

  private String text() {
    return switch (random.nextInt(20)) {
      case 0 -> "@all " + step;
      case 1, 2, 3, 4 -> "@user" + any(users) + " こだま " + step;
      default -> "text " + step;
    };
  }

  private void send() {
    UserId user = any(users);
    boolean answers = !drafts.isEmpty();
    Placement placement =
        new Placement(
            answers && random.nextInt(6) == 0 ? anySeq() : null,
            answers && random.nextInt(3) == 0 ? anySeq() : null,
            random.nextInt(4) == 0,
            random.nextInt(10) == 0);
    List<FileId> files = random.nextInt(8) == 0 ? List.of(file(user)) : List.of();
    List<Button> buttons =
        random.nextInt(12) == 0 ? List.of(new Button("ok", "了解", Button.Style.PRIMARY)) : List.of();
    String content = !files.isEmpty() && random.nextBoolean() ? "" : text();
    Draft draft =
        new Draft(
            room,
            user,
            new UUID(SEED, step),
            "text",
            content,
            now(),
            null,
            placement,
            files,
            buttons);
    same("append", store -> store.messages.append(List.of(draft)));
    drafts.add(draft);
  }

  private FileId file(UserId user) {
    FileId id = new FileId(step + 1L);
    Attachment file =
        new Attachment(
            id, "a \"tree\".png", "image/png", 4, new Attachment.Shape(3, 2), null, List.of(160));
    for (StoreFixture store : List.of(alone, both)) {
      store.files.expect(id);
      store.files.add(new NewFile(file, room, user, ByteBuffer.allocate(32), now()));
    }
    return id;
  }

  private void change(long seq, UserId by, Change change) {
    Wanted wanted = new Wanted(room, seq, by, change, false, Instant.EPOCH, now());
    same(change.toString(), store -> store.changes.apply(List.of(wanted)));
  }

  private void save(long seq, UserId user, boolean on) {
    MessageId id = alone.messages.run(room, seq, seq, 1).getFirst().messageId();
    same(
        "save",
        store -> {
          SavedStore saved = new SavedStore(store.database);
          return on ? saved.save(user, id) : saved.unsave(user, id);
        });
  }

  private void readRoom() {
    long seq = anySeq();
    int limit = 1 + random.nextInt(30);
    for (PageRange range :
        List.of(new PageRange.After(0), new PageRange.Before(seq), new PageRange.Newest())) {
      same("page", store -> store.messages.page(room, range, limit, RoomHead.START));
      for (Selection selection : List.of(new Selection.InRoom(), new Selection.InThread(seq))) {
        same(
            selection.toString(),
            store -> store.messages.page(room, selection, range, limit, RoomHead.START));
      }
    }
    List<Message> all = same("history", store -> store.messages.run(room, 1, ALL, ALL));
    UserId user = any(users);
    String reaction = any(REACTIONS);
    same("own", store -> store.changes.seenBy(user, all));
    same("reactions", store -> Set.copyOf(store.changes.reactionsTo(room, all)));
    String cursor =
        same("reactors", store -> store.changes.reactors(room, seq, reaction, null, 1))
            .nextCursor();
    same("more reactors", store -> store.changes.reactors(room, seq, reaction, cursor, 9));
  }

  private void readChanges() {
    Room whole = alone.rooms.find(room).orElseThrow();
    long from = random.nextLong(whole.lastRev() + 1);
    long to = random.nextLong(from, whole.lastRev() + 1);
    int limit = 1 + random.nextInt(20);
    long minSeq = anySeq();
    same("all changes", store -> store.changes.after(room, 0, 0, ALL));
    same("some changes", store -> store.changes.after(room, from, 0, limit));
    same("changes of the newest", store -> store.changes.after(room, from / 2, minSeq, limit));
    same("own reactions", store -> Set.copyOf(store.changes.ownReactions(room, from, to)));
    same(
        "search",
        store ->
            new PostgresSearchStore(store.database).changed(List.of(new Range(room, from, to))));
  }

  private void readLists() {
    UserId user = any(users);
    Room whole = alone.rooms.find(room).orElseThrow();
    int limit = 1 + random.nextInt(20);
    same("rooms", store -> store.rooms.roomsOf(user, "", null, limit));
    same("unread", store -> store.notices.unread(users, now(), NOW));
    same("pins", store -> store.changes.pinned(room));
    same("files", store -> store.files.ofRoom(room, null, limit));
    same("mentions", store -> new MentionStore(store.database).mentions(user, null, limit));
    same("threads", store -> new ThreadStore(store.database).followed(user, null, limit));
    same("saved", store -> new SavedStore(store.database).saved(user, null, limit));
    same("overdue", store -> new PostgresRetentionStore(store.database).overdue(10, now(), limit));
    same("written", store -> new ArchiveStore(store.database).written(whole, user, 0));
    same(
        "reacted",
        store -> Set.copyOf(new ArchiveStore(store.database).reacted(whole, user, 0).items()));
  }
}
