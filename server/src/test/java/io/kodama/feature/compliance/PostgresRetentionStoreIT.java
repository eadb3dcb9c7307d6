package io.kodama.feature.compliance;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static io.kodama.core.store.postgres.StoreFixture.draft;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.AppendOutcome;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.MessageSelection;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore.ReadMarker;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.feature.compliance.RetentionStore.ExpiryResult;
import io.kodama.feature.compliance.RetentionStore.OverdueRoom;
import io.kodama.feature.saved.SavedMessageStore;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PostgresRetentionStoreIT {

  private static final int DAYS = 30;
  private static final Instant LATER = NOW.plus(Duration.ofDays(DAYS + 10));

  /** Messages written at this time are still retained at {@code LATER}. */
  private static final Instant RECENT = LATER.minus(Duration.ofDays(1));

  private final StoreFixture store = new StoreFixture();
  private final PostgresRetentionStore retention = new PostgresRetentionStore(store.database);
  private final List<UserId> users = store.users(3);
  private final UserId ann = users.getFirst();
  private final UserId ben = users.get(1);
  private final RoomId room = store.group(users);

  @AfterEach
  void close() {
    store.close();
  }

  private Message send(Instant at, String content, Placement placement) {
    Draft draft = new DraftBuilder(room, ann, content, at).placement(placement).build();
    return StoreFixture.stored(store.messages.append(List.of(draft)).getFirst());
  }

  private Message send(Instant at, String content) {
    return send(at, content, Placement.PLAIN);
  }

  private void expireAll() {
    while (retention.expire(room, DAYS, LATER) == ExpiryResult.MORE) {}
  }

  private List<Message> fresh() {
    return store.messages.readPage(room, new PageRange.After(0), 5_000, RoomHead.START).messages();
  }

  private void change(Message message, UserId by, Change change) {
    store.changes.apply(
        List.of(new ChangeRequest(room, message.seq(), by, change, false, Instant.EPOCH, NOW)));
  }

  @Test
  void shouldDeleteOnlyExpiredMessages() {
    Message old = send(NOW, "old");
    Message recent = send(RECENT, "recent");

    assertThat(retention.listOverdue(DAYS, LATER, 10))
        .containsExactly(new OverdueRoom(room, old.timestamp().plus(Duration.ofDays(DAYS))));
    expireAll();

    assertThat(retention.listOverdue(DAYS, LATER, 10)).isEmpty();
    assertThat(fresh()).extracting(Message::isDeleted).containsExactly(true, false);
    assertThat(fresh().getLast()).isEqualTo(recent);
  }

  @Test
  void shouldPreferRoomRuleOverServerDefault() {
    send(NOW, "old");

    retention.setRetentionDays(room, OptionalInt.of(0), Actor.OPERATOR, NOW);
    assertThat(retention.listOverdue(DAYS, LATER, 10)).isEmpty();
    assertThat(retention.expire(room, DAYS, LATER)).isEqualTo(ExpiryResult.DONE);
    assertThat(fresh()).noneMatch(Message::isDeleted);

    retention.setRetentionDays(room, OptionalInt.of(1), Actor.OPERATOR, NOW);
    assertThat(retention.listOverdue(0, LATER, 10)).hasSize(1);
    retention.setRetentionDays(room, OptionalInt.empty(), Actor.OPERATOR, NOW);
    assertThat(retention.listOverdue(0, LATER, 10)).isEmpty();
    assertThat(retention.findRetentionDays(room)).isEmpty();
  }

  @Test
  void shouldDeduplicateRetryOfExpiredMessage() {
    Draft draft = draft(room, ann, "once");
    Message sent = StoreFixture.stored(store.messages.append(List.of(draft)).getFirst());
    expireAll();

    assertThat(store.messages.append(List.of(draft)).getFirst())
        .isInstanceOfSatisfying(
            AppendOutcome.Duplicate.class,
            known -> {
              assertThat(known.message().seq()).isEqualTo(sent.seq());
              assertThat(known.message().content()).isEqualTo(Message.DELETED_CONTENT);
            });
    assertThat(send(LATER, "next").seq()).isEqualTo(sent.seq() + 1);
  }

  /** An old page plus all later changes must equal a fresh read. */
  @Test
  void shouldExposeExpiryAsChanges() {
    Message thread = send(NOW, "thread");
    for (int i = 0; i < 450; i++) {
      Long threadSeq = i % 3 == 0 ? thread.seq() : null;
      send(i < 420 ? NOW : RECENT, "m" + i, new Placement(null, threadSeq, i % 2 == 0, i % 7 == 0));
    }
    Message pinned = fresh().get(5);
    change(pinned, ann, new Change.Pin(true));
    change(pinned, ben, new Change.React("👍", true));
    change(fresh().get(6), ann, new Change.Delete());
    Map<Long, Message> cached = new HashMap<>();
    fresh().forEach(message -> cached.put(message.seq(), message));
    long rev = requireNonNull(store.messages.findHeads(List.of(room)).get(room)).rev();

    expireAll();

    store
        .changes
        .listChangesAfter(room, rev, 0, 5_000)
        .messages()
        .forEach(m -> cached.put(m.seq(), m));
    List<Message> fresh = fresh();
    assertThat(fresh)
        .containsExactlyElementsOf(
            cached.values().stream().sorted(Comparator.comparingLong(Message::seq)).toList());
    assertThat(fresh.subList(0, 421)).allMatch(Message::isDeleted);
    assertThat(fresh.subList(421, 451)).noneMatch(Message::isDeleted);
    assertThat(requireNonNull(fresh.getFirst().revision().replies()).count()).isEqualTo(10);
    assertThat(store.changes.listPinned(room)).isEmpty();
  }

  @Test
  void shouldKeepUnreadCountsCorrectForAnyReadMarker() {
    for (int i = 0; i < 40; i++) {
      Placement placement = new Placement(null, null, true, i % 5 == 0);
      send(i < 30 ? NOW : RECENT, "m" + i, placement);
    }
    change(fresh().get(35), ann, new Change.Delete());
    change(fresh().get(2), ann, new Change.Delete());
    List<Long> marks = List.of(0L, 7L, 33L);
    for (int i = 0; i < marks.size(); i++) {
      store.rooms.advanceReadMarkers(List.of(new ReadMarker(room, users.get(i), marks.get(i))));
    }

    expireAll();

    List<Message> fresh = fresh();
    List<Long> expected = new ArrayList<>();
    List<Long> unread = new ArrayList<>();
    for (int i = 0; i < marks.size(); i++) {
      long mark = marks.get(i);
      UserId reader = users.get(i);
      expected.add(
          fresh.stream()
              .filter(m -> !m.userId().equals(reader))
              .filter(m -> m.seq() > mark && !m.isDeleted() && !m.placement().quiet())
              .count());
      unread.add(
          store
              .rooms
              .countUnread(store.rooms.findMembership(room, users.get(i)).orElseThrow())
              .unread());
    }
    assertThat(unread).isEqualTo(expected);
    assertThat(store.rooms.findMembership(room, ben).orElseThrow().readSeq()).isEqualTo(7);
  }

  /** Clients must not have to page back through a million expired messages. */
  @Test
  void shouldStartHistoryAfterExpiredMessages() {
    for (int i = 0; i < 30; i++) {
      send(i < 25 ? NOW : RECENT, "m" + i);
    }
    expireAll();

    for (MessageSelection selection :
        new MessageSelection[] {null, new MessageSelection.InRoom()}) {
      MessagePage newest =
          selection == null
              ? store.messages.readPage(room, new PageRange.Newest(), 10, RoomHead.START)
              : store.messages.readPage(
                  room,
                  selection,
                  new PageRange.Newest(),
                  10,
                  RoomHead.START,
                  MessageFields.CLIENT);
      assertThat(newest.messages())
          .extracting(Message::seq)
          .containsExactly(26L, 27L, 28L, 29L, 30L);
      assertThat(newest.hasMore()).isFalse();
    }
  }

  @Test
  void shouldRemoveExpiredSavedMessages() {
    Message old = send(NOW, "old");
    SavedMessageStore saved = new SavedMessageStore(store.database);
    saved.save(ben, old.messageId());

    expireAll();

    assertThat(saved.list(ben, null, 10).items()).isEmpty();
    assertThat(rows("SELECT count(*) FROM saved_messages")).isZero();
    assertThat(rows("SELECT count(*) FROM messages WHERE content = 'old'")).isZero();
  }

  private long rows(String sql) {
    return store.database.autocommit(
        "count",
        connection -> {
          try (var statement = connection.prepareStatement(sql);
              var row = statement.executeQuery()) {
            row.next();
            return row.getLong(1);
          }
        });
  }

  @Test
  void shouldLetOneServerDeleteAtATime() {
    IntStream.range(0, 3).forEach(i -> send(NOW, "m" + i));

    ExpiryResult step =
        store.database.transact(
            "have the turn",
            connection -> {
              Sql.of(PostgresRetentionStore.class, "try_retention_lock")
                  .on(connection)
                  .one(row -> row.getBoolean(1));
              return retention.expire(room, DAYS, LATER);
            });

    assertThat(step).isEqualTo(ExpiryResult.TAKEN);
    assertThat(fresh()).noneMatch(Message::isDeleted);
  }
}
