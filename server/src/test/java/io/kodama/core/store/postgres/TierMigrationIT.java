package io.kodama.core.store.postgres;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static io.kodama.core.store.postgres.StoreFixture.draft;
import static io.kodama.core.store.postgres.StoreFixture.stored;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.core.store.Actor;
import io.kodama.core.store.AppendOutcome;
import io.kodama.core.store.MemoryRemoteMessageStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.TierMigration;
import io.kodama.core.store.TierMigration.Direction;
import io.kodama.core.store.TierMigration.Step;
import io.kodama.core.store.TierMigration.Verification;
import io.kodama.feature.compliance.LegalHoldStore;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.feature.saved.SavedMessageStore;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.StoreUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class TierMigrationIT {

  private final StoreFixture store = new StoreFixture(TestPostgres.withLongTransactions());
  private final MemoryRemoteMessageStore remote = new MemoryRemoteMessageStore();
  private final TierMigration migration = new PostgresTierMigration(store.database);
  private final List<UserId> users = store.users(3);
  private final UserId ann = users.getFirst();
  private final RoomId room = store.group(users);

  @AfterEach
  void close() {
    store.close();
  }

  private List<Message> history(RoomId roomId) {
    return store
        .messages
        .readPage(roomId, new PageRange.After(0), 10_000, RoomHead.START)
        .messages();
  }

  /** Migrates from the first position to the last, and returns the number of messages moved. */
  private int moveAll(Direction direction) {
    int moved = 0;
    MessagePosition position = TierMigration.START;
    while (position != null) {
      Step step = migration.move(direction, position);
      moved += step.messages();
      position = step.next();
    }
    return moved;
  }

  private List<MessagePosition> lost() {
    List<MessagePosition> lost = new ArrayList<>();
    MessagePosition position = TierMigration.START;
    while (position != null) {
      Verification scan = migration.verify(position);
      lost.addAll(scan.lost());
      position = scan.step().next();
    }
    return lost;
  }

  private void sweep() {
    RemoteStoreCleanup sweep =
        new RemoteStoreCleanup(store.database, requireNonNull(store.database.remote()));
    while (sweep.step()) {}
  }

  private Outcome change(RoomId roomId, long seq, UserId by, Change change) {
    return store
        .changes
        .apply(List.of(new ChangeRequest(roomId, seq, by, change, false, Instant.EPOCH, NOW)))
        .getFirst();
  }

  @Test
  void shouldMigrateAllButSavedMessagesOutAndBackUnchanged() {
    List<Draft> drafts =
        IntStream.range(0, 2_500).mapToObj(i -> draft(room, ann, "m" + i)).toList();
    store.messages.append(drafts);
    RoomId other = store.group(users);
    Message elsewhere = store.send(other, ann, "elsewhere");
    change(room, 7, ann, new Change.React("👍", true));
    new SavedMessageStore(store.database).save(ann, elsewhere.messageId());
    new LegalHoldStore(store.database).create(room, "case 1", Actor.OPERATOR, NOW);
    List<Message> before = history(room);
    store.database.useRemoteStore(remote, true, Duration.ofMinutes(1));

    assertThat(migration.countRemaining(Direction.OUT)).isEqualTo(2_500);
    assertThat(moveAll(Direction.OUT)).isEqualTo(2_500);
    assertThat(migration.countRemaining(Direction.OUT)).isZero();
    assertThat(migration.countRemaining(Direction.BACK)).isEqualTo(2_500);
    assertThat(remote.all()).hasSize(2_500);
    assertThat(history(room)).isEqualTo(before);
    assertThat(history(other)).containsExactly(elsewhere);
    assertThat(store.messages.append(drafts.subList(0, 20)))
        .hasOnlyElementsOfType(AppendOutcome.Duplicate.class);
    assertThat(lost()).isEmpty();

    assertThat(moveAll(Direction.BACK)).isEqualTo(2_500);
    assertThat(moveAll(Direction.BACK)).isZero();
    assertThat(migration.countRemaining(Direction.BACK)).isZero();
    assertThat(history(room)).isEqualTo(before);
    migration.detachStore();
    assertThat(remote.all()).isEmpty();
    assertThat(store.database.needsRemoteStore()).isFalse();

    moveAll(Direction.OUT);
    sweep();
    assertThat(history(room)).isEqualTo(before);
    assertThat(store.count("SELECT count(*) FROM held_messages")).isZero();
  }

  /** Otherwise its text would remain in the external store after it is deleted in PostgreSQL. */
  @Test
  void shouldLeaveNoCopyAfterFailedMove() {
    Message message = store.send(room, ann, "secret");
    FailingRemoteMessageStore failing = new FailingRemoteMessageStore(remote);
    store.database.useRemoteStore(failing, true, Duration.ofMinutes(1));
    moveAll(Direction.OUT);
    moveAll(Direction.BACK);
    failing.failAfterPut();
    assertThatThrownBy(() -> moveAll(Direction.OUT)).isInstanceOf(StoreUnavailableException.class);
    assertThat(remote.all()).containsExactly(message);

    change(room, message.seq(), ann, new Change.Delete());
    store.elapse(Duration.ofSeconds(5));
    sweep();

    assertThat(remote.all()).isEmpty();
    assertThat(history(room)).allMatch(Message::isDeleted);
  }

  @Test
  void shouldReportLostMessages() {
    store.database.useRemoteStore(remote, true, Duration.ofMinutes(1));
    IntStream.range(0, 5).forEach(i -> store.send(room, ann, "m" + i));

    remote.erase(Long.MAX_VALUE, List.of(new MessagePosition(room, 3)));

    assertThat(lost()).containsExactly(new MessagePosition(room, 3));
  }

  @Test
  void shouldRepairRoomByAbandoningLostMessages() {
    store.database.useRemoteStore(remote, true, Duration.ofMinutes(1));
    store.messages.append(
        IntStream.range(0, 1_200).mapToObj(i -> draft(room, ann, "m" + i)).toList());
    List<Message> before = history(room);
    LongPredicate isLost = seq -> seq == 1 || (seq >= 400 && seq <= 1_050) || seq == 1_200;
    remote.erase(
        Long.MAX_VALUE,
        before.stream().filter(m -> isLost.test(m.seq())).map(MessagePosition::of).toList());
    assertThatThrownBy(() -> history(room)).hasMessageContaining("kodama history check");

    assertThat(abandonAllLost()).isEqualTo(653);

    assertThat(abandonAllLost()).isZero();
    assertThat(migration.markLostAsDeleted(new MessagePosition(room, 1), () -> 1, NOW))
        .as("repeated")
        .isZero();
    assertThat(history(room))
        .isSortedAccordingTo(Comparator.comparing(Message::timestamp))
        .zipSatisfy(
            before,
            (now, then) -> {
              if (isLost.test(then.seq())) {
                assertThat(now.isDeleted()).isTrue();
                assertThat(now.revision().rev()).as("so that clients are notified").isPositive();
              } else {
                assertThat(now).isEqualTo(then);
              }
            });
    assertThat(store.send(room, ann, "next").seq()).isEqualTo(1_201);
    MessageLocator places =
        new MessageLocator(
            store.database,
            new TieredMessageReader(store.database, remote, MessageFields.METADATA));
    for (Message kept : List.of(before.get(1), before.get(398), before.get(1_100))) {
      assertThat(places.find(ann, kept.messageId())).contains(MessagePosition.of(kept));
    }
  }

  /** The rows of the lost replies remain in the thread index. */
  @Test
  void shouldAbandonLostThread() {
    store.database.useRemoteStore(remote, true, Duration.ZERO);
    store.send(room, ann, "thread");
    Placement reply = new Placement(null, 1L, false, false);
    for (int i = 0; i < 3; i++) {
      store.messages.append(
          List.of(new DraftBuilder(room, ann, "answer", NOW).placement(reply).build()));
    }
    change(room, 2, ann, new Change.Delete());
    sweep();
    remote.erase(
        Long.MAX_VALUE,
        LongStream.rangeClosed(1, 3).mapToObj(seq -> new MessagePosition(room, seq)).toList());

    assertThat(abandonAllLost()).isEqualTo(3);

    assertThat(history(room))
        .extracting(Message::isDeleted)
        .containsExactly(true, true, true, false);
    assertThat(requireNonNull(history(room).getFirst().revision().replies()).count()).isEqualTo(1);
  }

  /** Abandons all lost messages, giving their replacements IDs from a much later time. */
  private int abandonAllLost() {
    AtomicLong ids = new AtomicLong(Long.MAX_VALUE / 2);
    int abandoned = 0;
    for (List<MessagePosition> lost = lost(); !lost.isEmpty(); lost = lost()) {
      abandoned += migration.markLostAsDeleted(lost.getFirst(), ids::incrementAndGet, NOW);
    }
    return abandoned;
  }

  /** The server never writes such timestamps, but manual inserts can. */
  @Test
  void shouldMigrateMicrosecondTimestamps() {
    store.send(room, ann, "m");
    store
        .database
        .write(
            Sql.parse(
                "/* unversioned */ UPDATE messages SET accepted_at = accepted_at + interval '456 microseconds'"))
        .update();
    store.database.useRemoteStore(remote, true, Duration.ofMinutes(1));

    assertThat(moveAll(Direction.OUT)).isEqualTo(1);

    assertThat(remote.all()).extracting(Message::timestamp).containsExactly(NOW);
  }

  /**
   * A server that is still configured to write to the external store may keep running for weeks.
   */
  @Test
  void shouldStopRemoteWritesAfterMigrationBackBegins() {
    store.database.useRemoteStore(remote, true, Duration.ofMinutes(1));
    store.send(room, ann, "there");
    assertThat(remote.all()).hasSize(1);

    migration.begin(Direction.BACK);
    store.send(room, ann, "here");
    assertThat(remote.all()).hasSize(1);
    assertThat(moveAll(Direction.BACK)).isEqualTo(1);
    migration.detachStore();
    store.send(room, ann, "here too");
    assertThat(remote.all()).isEmpty();
    assertThat(store.database.needsRemoteStore()).isFalse();

    migration.begin(Direction.OUT);
    store.send(room, ann, "there again");
    assertThat(remote.all()).extracting(Message::content).containsExactly("there again");
    assertThat(store.database.needsRemoteStore()).isTrue();
  }

  @Test
  void shouldWaitForInFlightRemoteWriters() throws Exception {
    store.database.useRemoteStore(remote, true, Duration.ofMinutes(1));
    store.send(room, ann, "there");
    CompletableFuture<Void> isLocked = new CompletableFuture<>();
    CompletableFuture<Void> mayCommit = new CompletableFuture<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<?> writer =
          threads.submit(
              () ->
                  store.database.<Void>transact(
                      "hold a room",
                      connection -> {
                        StoreFixture.setIdleTimeout(connection, Duration.ZERO);
                        RemoteMessageLoader.lockRooms(connection, List.of(room));
                        isLocked.complete(null);
                        return mayCommit.join();
                      }));
      isLocked.get();
      FutureTask<?> beginning = new FutureTask<>(() -> migration.begin(Direction.BACK), true);
      Thread mover = Thread.ofPlatform().start(beginning);
      try {
        await().until(() -> beginning.isDone() || isPausing(mover));
        assertThat(beginning.isDone()).isFalse();
      } finally {
        mayCommit.complete(null);
      }
      writer.get();
      beginning.get();
    }
  }

  /** Whether the thread pauses between two polls, as opposed to waiting for a connection. */
  private static boolean isPausing(Thread thread) {
    return thread.getState() == Thread.State.TIMED_WAITING
        && LockSupport.getBlocker(thread) == null;
  }

  @Test
  void shouldExpireMigratedMessages() {
    store.send(room, ann, "old");
    store.database.useRemoteStore(remote, true, Duration.ofMinutes(1));
    moveAll(Direction.OUT);
    PostgresRetentionStore retention = new PostgresRetentionStore(store.database);
    Instant later = NOW.plus(Duration.ofDays(3));

    assertThat(retention.listOverdue(1, later, 10)).hasSize(1);
    retention.expire(room, 1, later);

    assertThat(retention.listOverdue(1, later, 10)).isEmpty();
    assertThat(history(room)).allMatch(Message::isDeleted);
  }

  /** Users send, react, edit, delete and read while messages migrate out and back. */
  @Test
  void shouldMigrateUnderConcurrentTraffic() throws Exception {
    List<RoomId> rooms = IntStream.range(0, 3).mapToObj(_ -> store.group(users)).toList();
    rooms.forEach(
        roomId ->
            store.messages.append(
                IntStream.range(0, 300).mapToObj(i -> draft(roomId, ann, "old " + i)).toList()));
    store.database.useRemoteStore(remote, true, Duration.ofMinutes(1));
    AtomicBoolean writing = new AtomicBoolean(true);
    Map<MessagePosition, String> contents = new ConcurrentHashMap<>();
    rooms.forEach(
        roomId -> history(roomId).forEach(m -> contents.put(MessagePosition.of(m), m.content())));

    // Virtual threads are not preempted, so the reader could starve the open transactions.
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<Future<?>> people = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        Random random = new Random(i);
        int part = i;
        people.add(threads.submit(() -> generateTraffic(rooms, random, part, contents)));
      }
      Future<?> reader = threads.submit(() -> read(rooms, writing));
      Future<?> mover =
          threads.submit(
              () -> {
                while (writing.get()) {
                  moveAll(Direction.OUT);
                  moveAll(Direction.BACK);
                  store.elapse(Duration.ofMinutes(1));
                  sweep();
                }
              });
      try {
        for (Future<?> person : people) {
          person.get();
        }
      } finally {
        writing.set(false);
      }
      reader.get();
      mover.get();
    }

    moveAll(Direction.OUT);
    sweep();
    for (RoomId roomId : rooms) {
      assertThat(history(roomId))
          .allSatisfy(m -> assertThat(m.content()).isEqualTo(contents.get(MessagePosition.of(m))));
    }
    assertThat(remote.all())
        .allSatisfy(m -> assertThat(m.content()).isEqualTo(contents.get(MessagePosition.of(m))));
    assertThat(lost()).isEmpty();
  }

  /**
   * @param part selects the subset of messages that only this thread changes
   */
  private void generateTraffic(
      List<RoomId> rooms, Random random, int part, Map<MessagePosition, String> contents) {
    for (int i = 0; i < 120; i++) {
      RoomId roomId = rooms.get(random.nextInt(rooms.size()));
      Draft draft = draft(roomId, ann, UUID.randomUUID(), "new " + part + "." + i);
      Message sent = stored(store.messages.append(List.of(draft)).getFirst());
      contents.put(MessagePosition.of(sent), sent.content());
      assertThat(store.messages.append(List.of(draft)).getFirst())
          .isInstanceOf(AppendOutcome.Duplicate.class);
      long seq = random.nextInt(75) * 4L + part + 1;
      Change change =
          switch (random.nextInt(3)) {
            case 0 -> new Change.Edit("edited " + part + "." + i, null);
            case 1 -> new Change.Delete();
            default -> new Change.React("👍", true);
          };
      if (change(roomId, seq, ann, change) instanceof Outcome.Done(Message message)) {
        contents.put(MessagePosition.of(message), message.content());
      }
    }
  }

  private void read(List<RoomId> rooms, AtomicBoolean writing) {
    while (writing.get()) {
      for (RoomId roomId : rooms) {
        List<Message> all = history(roomId);
        assertThat(all.stream().map(Message::seq))
            .containsExactlyElementsOf(LongStream.rangeClosed(1, all.size()).boxed().toList());
      }
    }
  }

  @Test
  void shouldMoveLargeMessagesOutAndBackWithTheirSource() {
    try (StoreFixture large = StoreFixture.withRemote(new MemoryRemoteMessageStore())) {
      UserId bot = large.user();
      RoomId builds = large.group(List.of(bot));
      MessageExtras extras = MessageExtras.NONE.withSource("s".repeat(120_000));
      large.messages.append(
          Stream.generate(() -> StoreFixture.draft(builds, bot, "x").asImported(extras))
              .limit(12)
              .toList());
      await()
          .until(
              () ->
                  !new RemoteMessageOffloader(large.database.remote()).offloadBatch()
                      && large.count("SELECT count(*) FROM messages") == 0);
      var back = new PostgresTierMigration(large.database);
      back.begin(Direction.BACK);

      MessagePosition position = new MessagePosition(builds, 0);
      while (position != null) {
        position = back.move(Direction.BACK, position).next();
      }

      assertThat(
              large.count(
                  "SELECT count(*) FROM message_changes WHERE length(extras ->> 'source') = 120000"))
          .isEqualTo(12);
    }
  }
}
