package io.kodama.core.store.postgres;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static io.kodama.core.store.postgres.StoreFixture.draft;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.store.MemoryRemoteMessageStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.TierMigration.Direction;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.feature.compliance.RetentionStore.ExpiryResult;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.StoreUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when changed messages move to the external message store. */
class RemoteDeparturesIT {

  private final MemoryRemoteMessageStore remote = new MemoryRemoteMessageStore();
  private final FailingRemoteMessageStore failing = new FailingRemoteMessageStore(remote);
  private final StoreFixture store = new StoreFixture(TestPostgres.withLongTransactions());
  private final UserId ann = store.user();
  private final RoomId room = store.group(List.of(ann));

  @BeforeEach
  void open() {
    store.database.useRemoteStore(failing, true, Duration.ofMinutes(1));
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void change(long seq, UserId by, Change change) {
    store.changes.apply(
        List.of(new ChangeRequest(room, seq, by, change, false, Instant.EPOCH, NOW)));
  }

  private List<Message> history() {
    return store.messages.readRange(room, 1, 1_000, 1_000);
  }

  private void sweep() {
    RemoteStoreCleanup sweep =
        new RemoteStoreCleanup(store.database, requireNonNull(store.database.remote()));
    while (sweep.step()) {}
  }

  private void sweepAfter(Duration time) {
    store.elapse(time);
    sweep();
  }

  private long rows() {
    return store.count(
        "SELECT (SELECT count(*) FROM messages) + (SELECT count(*) FROM message_changes) + (SELECT count(*) FROM reactions)"
            + " + (SELECT count(*) FROM remote_departures) + (SELECT count(*) FROM remote_erasures)");
  }

  @Test
  void shouldMoveChangedMessageAfterDelay() {
    store.send(room, ann, "secret");
    change(1, ann, new Change.Edit("harmless", null));
    change(1, ann, new Change.React("👍", true));
    List<Message> changed = history();

    sweepAfter(Duration.ofSeconds(30));
    assertThat(remote.all()).as("the old text is erased earlier").isEmpty();

    sweepAfter(Duration.ofSeconds(30));
    assertThat(remote.all()).isEqualTo(changed);
    assertThat(history()).isEqualTo(changed);
    assertThat(rows()).isZero();
  }

  /** Otherwise expiry would eventually create a database row for every message. */
  @Test
  void shouldKeepNoRowsForExpiredMessages() {
    store.messages.append(
        IntStream.range(0, 450).mapToObj(i -> draft(room, ann, "m" + i)).toList());
    PostgresRetentionStore retention = new PostgresRetentionStore(store.database);
    while (retention.expire(room, 1, NOW.plus(Duration.ofDays(2))) == ExpiryResult.MORE) {}
    Message newest = store.send(room, ann, "new");
    change(newest.seq(), ann, new Change.React("👍", true));

    sweepAfter(Duration.ofMinutes(1));

    assertThat(rows()).isZero();
    assertThat(store.changes.listChangesAfter(room, 0, 0, 1_000).messages())
        .hasSize(451)
        .isEqualTo(history());
    assertThat(history().subList(0, 450)).allMatch(Message::isDeleted);
    int queriesBefore = failing.changeQueries();
    assertThat(store.changes.listChangesAfter(room, 0, newest.seq(), 10).messages())
        .containsExactly(history().getLast());
    assertThat(failing.changeQueries())
        .as("a client with only the newest messages skips the other changes")
        .isEqualTo(queriesBefore);
  }

  @Test
  void shouldNotQueryRemoteChangesForCurrentClients() {
    store.send(room, ann, "m");
    change(1, ann, new Change.React("👍", true));
    sweepAfter(Duration.ofMinutes(1));
    change(1, ann, new Change.React("🌲", true));

    assertThat(store.changes.listChangesAfter(room, 1, 0, 10).messages()).isEqualTo(history());
    assertThat(store.changes.listReactionChanges(room, 1, 2)).hasSize(1);
    assertThat(failing.changeQueries()).isZero();
  }

  @Test
  void shouldKeepPinnedAndHeavilyReactedMessagesInDatabase() {
    store.send(room, ann, "pinned");
    store.send(room, ann, "popular");
    change(1, ann, new Change.Pin(true));
    Change like = new Change.React("👍", true);
    store.changes.apply(
        store.users(201).stream()
            .map(user -> new ChangeRequest(room, 2, user, like, false, Instant.EPOCH, NOW))
            .toList());

    sweepAfter(Duration.ofMinutes(1));
    assertThat(remote.all()).isEmpty();

    change(1, ann, new Change.Pin(false));
    sweepAfter(Duration.ofDays(2));
    assertThat(remote.all()).extracting(Message::content).containsExactly("pinned");
  }

  @Test
  void shouldIgnoreDelayedWriteOfOlderState() {
    store.send(room, ann, "first");
    change(1, ann, new Change.Edit("second", null));
    failing.delayPut();
    assertThatThrownBy(() -> sweepAfter(Duration.ofMinutes(1)))
        .isInstanceOf(StoreUnavailableException.class);
    change(1, ann, new Change.Edit("third", null));
    sweepAfter(Duration.ofMinutes(1));

    failing.applyDelayedWrite();

    assertThat(history()).extracting(Message::content).containsExactly("third");
    assertThat(rows()).isZero();
  }

  /** The erasure was sent with the highest write number of its batch. */
  @Test
  void shouldIgnoreDelayedErasure() {
    store.send(room, ann, "first");
    store.send(room, ann, "other");
    change(1, ann, new Change.Edit("second", null));
    change(2, ann, new Change.Delete());
    failing.delayErasure();
    assertThatThrownBy(this::sweep).isInstanceOf(StoreUnavailableException.class);
    RemoteMessageOffloader departures =
        new RemoteMessageOffloader(requireNonNull(store.database.remote()));
    assertThat(departures.move(List.of(new MessageRowKey(room, 1)))).isEqualTo(1);

    failing.applyDelayedWrite();

    assertThat(history().getFirst().content()).isEqualTo("second");
  }

  @Test
  void shouldIgnoreDelayedErasureOfFailedMove() {
    store.send(room, ann, "first");
    change(1, ann, new Change.Edit("second", null));
    RemoteMessageOffloader departures =
        new RemoteMessageOffloader(requireNonNull(store.database.remote()));
    List<MessageRowKey> positions = List.of(new MessageRowKey(room, 1));
    failing.failAfterPut();
    assertThatThrownBy(() -> departures.move(positions))
        .isInstanceOf(StoreUnavailableException.class);
    failing.delayErasure();
    sweep(); // A move may still be in progress.
    assertThatThrownBy(() -> sweepAfter(Duration.ofSeconds(5)))
        .isInstanceOf(StoreUnavailableException.class);
    assertThat(departures.move(positions)).isEqualTo(1);

    failing.applyDelayedWrite();

    assertThat(history()).extracting(Message::content).containsExactly("second");
  }

  @Test
  void shouldNotMoveMessagesAfterMigrationBackBegins() {
    store.send(room, ann, "m");
    change(1, ann, new Change.React("👍", true));
    new PostgresTierMigration(store.database).begin(Direction.BACK);

    RemoteMessageOffloader departures =
        new RemoteMessageOffloader(requireNonNull(store.database.remote()));
    assertThat(departures.move(List.of(new MessageRowKey(room, 1)))).isZero();
    sweepAfter(Duration.ofMinutes(1));

    assertThat(remote.all()).isEmpty();
    assertThat(history()).hasSize(1);
  }
}
