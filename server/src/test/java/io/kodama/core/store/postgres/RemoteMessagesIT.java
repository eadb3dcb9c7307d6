package io.kodama.core.store.postgres;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static io.kodama.core.store.postgres.StoreFixture.draft;
import static io.kodama.core.store.postgres.StoreFixture.stored;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.store.Actor;
import io.kodama.core.store.AppendOutcome;
import io.kodama.core.store.Chunk;
import io.kodama.core.store.MemoryRemoteMessageStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.Range;
import io.kodama.core.store.RoomHead;
import io.kodama.feature.compliance.DataExportStore;
import io.kodama.feature.compliance.HeldDataStore;
import io.kodama.feature.compliance.LegalHoldStore;
import io.kodama.feature.saved.SavedMessageStore;
import io.kodama.feature.saved.SavedMessageStore.SaveResult;
import io.kodama.feature.search.PostgresSearchStore;
import io.kodama.feature.threads.ThreadStore;
import io.kodama.feature.users.UserErasure;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.Placement;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.SchemaMigrator;
import io.kodama.platform.db.StoreUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests behavior that is specific to an external message store. */
@Tag("system")
class RemoteMessagesIT {

  private final MemoryRemoteMessageStore remote = new MemoryRemoteMessageStore();
  private final FailingRemoteMessageStore failing = new FailingRemoteMessageStore(remote);
  private final DbConfig config = TestPostgres.databaseWithSchema();
  private final StoreFixture store = open();
  private final UserId ann = store.user();
  private final UserId bob = store.user();
  private final RoomId room = store.group(List.of(ann, bob));

  @AfterEach
  void close() {
    store.close();
  }

  private StoreFixture open() {
    return open(TestPostgres.withLongTransactions(config));
  }

  private StoreFixture openWithDefaultTimeouts() {
    return open(new ChatDatabase(config));
  }

  private StoreFixture open(ChatDatabase database) {
    new SchemaMigrator(database).migrate();
    database.useRemoteStore(failing, true, Duration.ofMinutes(1));
    return new StoreFixture(database);
  }

  private List<Message> history() {
    return store.messages.readPage(room, new PageRange.After(0), 1_000, RoomHead.START).messages();
  }

  private void change(Message message, UserId by, Change change) {
    store.changes.apply(
        List.of(new ChangeRequest(room, message.seq(), by, change, false, Instant.EPOCH, NOW)));
  }

  private static Draft quiet(RoomId room, UserId user, String content) {
    Placement quiet = new Placement(null, null, false, true);
    return new DraftBuilder(room, user, content, NOW).placement(quiet).build();
  }

  private void sweep() {
    RemoteStoreCleanup sweep =
        new RemoteStoreCleanup(store.database, requireNonNull(store.database.remote()));
    while (sweep.step()) {}
  }

  @Test
  void shouldStorePlainMessagesRemotelyAndOthersLocallyFirst() {
    Message first = store.send(room, ann, "plain");
    Message second = stored(store.messages.append(List.of(quiet(room, ann, "quiet"))).getFirst());

    assertThat(remote.all()).containsExactly(first);
    assertThat(store.count("SELECT seq FROM messages")).isEqualTo(2);
    assertThat(history()).containsExactly(first, second);
  }

  @Test
  void shouldDetectDuplicatesInEitherStore() {
    Draft staysRemote = draft(room, ann, "stays");
    Draft movesLocal = draft(room, ann, "comes in");
    List<AppendOutcome> first = store.messages.append(List.of(staysRemote, movesLocal));
    change(stored(first.get(1)), bob, new Change.React("👍", true));
    sweep();

    List<AppendOutcome> again = store.messages.append(List.of(movesLocal, staysRemote));

    assertThat(again).hasOnlyElementsOfType(AppendOutcome.Duplicate.class);
    assertThat(store.send(room, ann, "next").seq()).isEqualTo(3);
  }

  @Test
  void shouldIgnoreUncommittedRemoteWrite() {
    Draft lost = draft(room, ann, "lost at first");
    failing.failAfterPut();
    assertThatThrownBy(() -> store.messages.append(List.of(lost)))
        .isInstanceOf(StoreUnavailableException.class);
    assertThat(remote.all()).hasSize(1);
    assertThat(history()).isEmpty();

    Message faster = store.send(room, bob, "faster");
    Message late = stored(store.messages.append(List.of(lost)).getFirst());

    assertThat(history()).containsExactly(faster, late);
  }

  /**
   * A message stored in PostgreSQL takes the position, so nothing overwrites the uncommitted remote
   * write.
   */
  @Test
  void shouldNotTreatShadowedRemoteWriteAsDuplicate() {
    Draft lost = draft(room, ann, "lost at first");
    failing.failAfterPut();
    assertThatThrownBy(() -> store.messages.append(List.of(lost)))
        .isInstanceOf(StoreUnavailableException.class);
    store.messages.append(List.of(quiet(room, bob, "instead")));

    Message late = stored(store.messages.append(List.of(lost)).getFirst());
    assertThat(late.seq()).isEqualTo(2);
    assertThat(history()).extracting(Message::content).containsExactly("instead", "lost at first");

    sweep();
    assertThat(remote.all()).containsExactly(late);
  }

  @Test
  void shouldEraseUncommittedRemoteWrite() {
    store.send(room, ann, "stays");
    failing.failAfterPut();
    assertThatThrownBy(() -> store.messages.append(List.of(draft(room, ann, "lost"))))
        .isInstanceOf(StoreUnavailableException.class);

    sweep();

    assertThat(remote.all()).extracting(Message::content).containsExactly("stays");
    assertThat(store.send(room, bob, "next").seq()).isEqualTo(2);
    sweep();
    assertThat(history()).extracting(Message::content).containsExactly("stays", "next");
  }

  /**
   * A store that has just recovered writes only a few messages within the time that rooms may stay
   * locked.
   */
  @Test
  void shouldReduceBatchSizeForSlowStore() {
    List<Draft> drafts = IntStream.range(0, 400).mapToObj(i -> draft(room, ann, "m" + i)).toList();
    failing.limitBatchSize(60);

    int tries = 0;
    while (history().size() < drafts.size()) {
      assertThat(tries++).isLessThan(10);
      try {
        store.messages.append(drafts);
      } catch (StoreUnavailableException e) {
        assertThat(e).hasMessage("too much at once");
      }
    }

    assertThat(history()).extracting(Message::content).isEqualTo(contents(drafts));
    failing.limitBatchSize(Integer.MAX_VALUE);
    store.messages.append(List.of(draft(room, ann, "next")));
    assertThat(history()).hasSize(401);
  }

  private static List<String> contents(List<Draft> drafts) {
    return drafts.stream().map(Draft::content).toList();
  }

  /** PostgreSQL terminates a session that holds locks and is idle for five seconds. */
  @Test
  void shouldReleaseRoomLockWhenStoreHangs() {
    try (StoreFixture hanging = openWithDefaultTimeouts()) {
      failing.hangAfterPut();

      assertThatThrownBy(() -> hanging.send(room, ann, "slow"))
          .isInstanceOf(StoreUnavailableException.class)
          .hasMessageContaining("timed out with rooms locked");

      assertThat(hanging.database.remoteTimeoutInTransaction)
          .isLessThan(DbConfig.IDLE_IN_TRANSACTION_TIMEOUT);
    }
    assertThat(store.send(room, ann, "next").seq()).isEqualTo(1);
  }

  @Test
  @Tag("long")
  void shouldTimeOutOnHangingStoreWithinFiveSeconds() {
    try (StoreFixture hanging = openWithDefaultTimeouts()) {
      failing.hangAfterPut();
      long began = System.nanoTime();

      assertThatThrownBy(() -> hanging.send(room, ann, "slow"))
          .isInstanceOf(StoreUnavailableException.class);

      assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(5));
    }
  }

  @Test
  void shouldIgnoreDelayedWriteOfDeadSession() {
    failing.delayPut();
    assertThatThrownBy(() -> store.send(room, ann, "held up"))
        .isInstanceOf(StoreUnavailableException.class);
    Message other = store.send(room, bob, "meanwhile");

    failing.applyDelayedWrite();

    assertThat(history()).containsExactly(other);
  }

  /** After a crash, a sequence may reissue values that it gave to an uncommitted transaction. */
  @Test
  void shouldKeepWriteNumbersIncreasingAfterCrash() {
    store.send(room, ann, "first");
    failing.failAfterPut();
    assertThatThrownBy(() -> store.send(room, ann, "lost"))
        .isInstanceOf(StoreUnavailableException.class);
    store.count("SELECT setval('remote_writes', 1)");

    try (StoreFixture next = open()) {
      next.ids.set(1_000_000);
      next.send(room, bob, "after the crash");
    }

    assertThat(history()).extracting(Message::content).containsExactly("first", "after the crash");
  }

  /**
   * Writes made after the backup remain in the external store, beyond the restored ends of the
   * rooms.
   */
  @Test
  void shouldKeepWriteNumbersIncreasingAfterRestore() {
    long epoch = store.count("SELECT next_remote_write()") / 1_000;
    for (int session = 0; session < 5; session++) {
      try (StoreFixture other = open()) {
        other.ids.set(1_000_000L * (session + 1));
        other.users(1);
      }
    }
    store.send(room, ann, "forgotten");
    store.count("SELECT setval('remote_writes', 1)");
    store.count(
        "WITH e AS (UPDATE installation SET value = '%d' WHERE key = 'remote.epoch'), r AS (UPDATE rooms SET last_seq = 0) SELECT 1"
            .formatted(epoch));

    try (StoreFixture next = open()) {
      next.ids.set(10_000_000);
      next.send(room, bob, "after the backup");
    }

    assertThat(history()).extracting(Message::content).containsExactly("after the backup");
  }

  @Test
  void shouldEraseTextOfDeletedAndEditedMessagesEverywhere() {
    Message deleted = store.send(room, ann, "secret one");
    Message edited = store.send(room, ann, "secret two");
    change(deleted, ann, new Change.Delete());
    change(edited, ann, new Change.Edit("harmless", null));

    sweep();

    assertThat(remote.all()).isEmpty();
    assertThat(store.count("SELECT count(*) FROM messages WHERE content LIKE 'secret%'")).isZero();
    assertThat(store.count("SELECT count(*) FROM remote_erasures")).isZero();
    assertThat(history())
        .extracting(Message::content)
        .containsExactly(Message.DELETED_CONTENT, "harmless");
  }

  @Test
  void shouldSaveMessagesByIdOnly() {
    List<Message> messages = new ArrayList<>();
    RoomId other = store.group(List.of(bob));
    for (int i = 0; i < 40; i++) {
      messages.add(store.send(i % 3 == 0 ? other : room, bob, "m" + i));
    }
    SavedMessageStore saved = new SavedMessageStore(store.database);

    for (Message message : messages) {
      assertThat(saved.save(ann, message.messageId()))
          .isEqualTo(message.roomId().equals(room) ? SaveResult.DONE : SaveResult.NO_MESSAGE);
    }

    assertThat(saved.list(ann, null, 100).items()).hasSize(26);
    assertThat(saved.remove(ann, messages.get(1).messageId())).isTrue();
    assertThat(saved.remove(ann, messages.getFirst().messageId())).isFalse();
  }

  /**
   * The message IDs of a room are only approximately in time order, because server clocks differ.
   */
  @Test
  void shouldFindMessagesByIdDespiteClockSkew() {
    long second = 1_000L << 22;
    List<Message> messages = new ArrayList<>();
    for (int seconds : new int[] {1_000, 1_100, 1_130, 1_101, 1_129, 1_300}) {
      store.ids.set(seconds * second);
      List<Draft> drafts = IntStream.range(0, 300).mapToObj(i -> draft(room, bob, "m")).toList();
      store.messages.append(drafts).forEach(outcome -> messages.add(stored(outcome)));
    }
    MessageLocator places =
        new MessageLocator(store.database, requireNonNull(store.database.remote()).reader());

    for (int i = 0; i < messages.size(); i += 37) {
      Message message = messages.get(i);
      assertThat(places.find(ann, message.messageId())).contains(MessagePosition.of(message));
    }
    assertThat(places.find(ann, new MessageId(1_115 * second))).isEmpty();
    assertThat(places.find(store.user(), messages.getFirst().messageId())).isEmpty();
  }

  @Test
  void shouldKeepMessageRemoteWhenUnsavingUnsavedMessage() {
    Message message = store.send(room, ann, "not saved");

    assertThat(new SavedMessageStore(store.database).remove(bob, message.messageId())).isTrue();

    assertThat(store.count("SELECT count(*) FROM messages")).isZero();
  }

  @Test
  void shouldFollowThreadsOfPlainMessages() {
    Message message = store.send(room, ann, "thread?");
    ThreadStore threads = new ThreadStore(store.database);

    assertThat(threads.setFollowing(room, message.seq(), bob, true)).isTrue();
    assertThat(threads.markRead(room, message.seq(), ann, 1)).isTrue();
    assertThat(threads.setFollowing(room, message.seq() + 1, bob, true)).isFalse();
  }

  @Test
  void shouldServeSearchAndNotificationQueries() {
    Message first = store.send(room, ann, "one");
    Message second = store.send(room, ann, "two");
    store.messages.append(List.of(quiet(room, ann, "quiet")));
    change(store.send(room, ann, "gone"), ann, new Change.Delete());
    PostgresSearchStore search = new PostgresSearchStore(store.database);

    assertThat(search.readMessages(List.of(new Range(room, 0, 4)))).isEqualTo(history());
    assertThat(
            search.findVisible(
                bob, List.of(new MessagePosition(room, 2), new MessagePosition(room, 1))))
        .containsExactly(second, first);
    assertThat(search.findVisible(store.user(), List.of(new MessagePosition(room, 1)))).isEmpty();
    Range range = new Range(room, 0, 4);
    assertThat(store.notices.findNewestMessages(List.of(range), 5))
        .isEqualTo(Map.of(range, List.of(second, first)));
    assertThat(store.notices.countUnread(List.of(ann, bob), NOW, NOW))
        .isEqualTo(Map.of(bob, Map.of(room, 2)));
  }

  @Test
  void shouldExportAndDeleteMessagesOfUser() {
    Message anns = store.send(room, ann, "ann's");
    store.send(room, bob, "bob's");
    store.messages.append(List.of(quiet(room, ann, "ann's, quietly")));
    DataExportStore archives = new DataExportStore(store.database);
    Room whole = store.rooms.find(room).orElseThrow();

    Chunk<Message> piece = archives.listMessages(whole, ann, DataExportStore.START);
    assertThat(piece.items()).hasSize(2).contains(anns);
    assertThat(piece.next()).isNull();

    new UserErasure(store.database).deleteMessages(ann, NOW);
    sweep();
    assertThat(history()).extracting(Message::isDeleted).containsExactly(true, false, true);
    assertThat(remote.all()).extracting(Message::content).containsExactly("bob's");
  }

  @Test
  void shouldApplyLegalHoldToRemoteMessagesOfDeletedRoom() {
    LegalHoldStore holds = new LegalHoldStore(store.database);
    holds.create(ann, "case 1", Actor.OPERATOR, NOW);
    store.send(room, ann, "held");
    store.send(room, bob, "not held");
    change(store.send(room, ann, "held twice"), ann, new Change.Edit("as edited", null));
    store.rooms.delete(room, Actor.OPERATOR, NOW);

    sweep();

    assertThat(remote.all()).isEmpty();
    assertThat(store.count("SELECT count(*) FROM messages")).isZero();
    assertThat(store.count("SELECT count(*) FROM deleted_rooms")).isZero();
    assertThat(new HeldDataStore(store.database).listVersions(holds.list().getFirst(), 0).items())
        .extracting(version -> version.record().message().content())
        .containsExactlyInAnyOrder("held", "held twice", "as edited");
  }

  /** A server without the external store must not purge a room whose messages it cannot reach. */
  @Test
  void shouldReportThatRemoteStoreIsRequired() {
    store.send(room, ann, "there");
    store.rooms.delete(room, Actor.OPERATOR, NOW);

    try (ChatDatabase other = new ChatDatabase(config)) {
      assertThat(other.needsRemoteStore()).isTrue();
      assertThat(other.transact("sweep", DatabaseSweeper::sweepRoom)).isFalse();
    }
    assertThat(store.count("SELECT count(*) FROM deleted_rooms")).isEqualTo(1);
  }
}
