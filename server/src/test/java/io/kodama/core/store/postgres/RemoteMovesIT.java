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
import io.kodama.core.store.ChangeStore.Change;
import io.kodama.core.store.ChangeStore.Outcome;
import io.kodama.core.store.ChangeStore.Wanted;
import io.kodama.core.store.MemoryRemoteMessageStore;
import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RemoteMoves;
import io.kodama.core.store.RemoteMoves.Look;
import io.kodama.core.store.RemoteMoves.Step;
import io.kodama.core.store.RemoteMoves.Way;
import io.kodama.core.store.RoomHead;
import io.kodama.feature.compliance.HoldStore;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.feature.saved.SavedStore;
import io.kodama.model.Draft;
import io.kodama.model.Message;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class RemoteMovesIT {

  private final StoreFixture store = new StoreFixture(TestPostgres.withoutRemote());
  private final MemoryRemoteMessageStore remote = new MemoryRemoteMessageStore();
  private final RemoteMoves moves = new PostgresRemoteMoves(store.database);
  private final List<UserId> users = store.users(3);
  private final UserId ann = users.getFirst();
  private final RoomId room = store.group(users);

  @AfterEach
  void close() {
    store.close();
  }

  private List<Message> history(RoomId of) {
    return store.messages.page(of, new PageRange.After(0), 10_000, RoomHead.START).messages();
  }

  /** Migrates from the first position to the last, and returns the number of messages moved. */
  private int moveAll(Way way) {
    int moved = 0;
    MessagePlace place = RemoteMoves.START;
    while (place != null) {
      Step step = moves.move(way, place);
      moved += step.messages();
      place = step.next();
    }
    return moved;
  }

  private List<MessagePlace> lost() {
    List<MessagePlace> lost = new ArrayList<>();
    MessagePlace place = RemoteMoves.START;
    while (place != null) {
      Look look = moves.look(place);
      lost.addAll(look.lost());
      place = look.step().next();
    }
    return lost;
  }

  private void sweep() {
    RemoteSweep sweep = new RemoteSweep(store.database, requireNonNull(store.database.remote()));
    while (sweep.step()) {}
  }

  private Outcome change(RoomId of, long seq, UserId by, Change change) {
    return store
        .changes
        .apply(List.of(new Wanted(of, seq, by, change, false, Instant.EPOCH, NOW)))
        .getFirst();
  }

  @Test
  void shouldMoveAllButWhatIsSavedThereAndBackWithoutATrace() {
    List<Draft> drafts =
        IntStream.range(0, 2_500).mapToObj(i -> draft(room, ann, "m" + i)).toList();
    store.messages.append(drafts);
    RoomId other = store.group(users);
    Message elsewhere = store.send(other, ann, "elsewhere");
    change(room, 7, ann, new Change.React("👍", true));
    new SavedStore(store.database).save(ann, elsewhere.messageId());
    new HoldStore(store.database).hold(room, "case 1", Actor.OPERATOR, NOW);
    List<Message> before = history(room);
    store.database.keepMessagesIn(remote, true, Duration.ofMinutes(1));

    assertThat(moves.left(Way.OUT)).isEqualTo(2_500);
    assertThat(moveAll(Way.OUT)).isEqualTo(2_500);
    assertThat(moves.left(Way.OUT)).isZero();
    assertThat(moves.left(Way.BACK)).isEqualTo(2_500);
    assertThat(remote.all()).hasSize(2_500);
    assertThat(history(room)).isEqualTo(before);
    assertThat(history(other)).containsExactly(elsewhere);
    assertThat(store.messages.append(drafts.subList(0, 20)))
        .hasOnlyElementsOfType(AppendOutcome.Duplicate.class);
    assertThat(lost()).isEmpty();

    assertThat(moveAll(Way.BACK)).isEqualTo(2_500);
    assertThat(moveAll(Way.BACK)).isZero();
    assertThat(moves.left(Way.BACK)).isZero();
    assertThat(history(room)).isEqualTo(before);
    moves.endUse();
    assertThat(remote.all()).isEmpty();
    assertThat(store.database.needsRemoteStore()).isFalse();

    moveAll(Way.OUT);
    sweep();
    assertThat(history(room)).isEqualTo(before);
    assertThat(store.count("SELECT count(*) FROM held_messages")).isZero();
  }

  /** Otherwise its text would remain in the external store after it is deleted in PostgreSQL. */
  @Test
  void shouldLeaveNoCopyOfWhatFailedToMove() {
    Message message = store.send(room, ann, "secret");
    FailingRemoteMessageStore failing = new FailingRemoteMessageStore(remote);
    store.database.keepMessagesIn(failing, true, Duration.ofMinutes(1));
    moveAll(Way.OUT);
    moveAll(Way.BACK);
    failing.failAfterPut();
    assertThatThrownBy(() -> moveAll(Way.OUT)).isInstanceOf(StoreUnavailableException.class);
    assertThat(remote.all()).containsExactly(message);

    change(room, message.seq(), ann, new Change.Delete());
    store.letPass(Duration.ofSeconds(5));
    sweep();

    assertThat(remote.all()).isEmpty();
    assertThat(history(room)).allMatch(Message::isDeleted);
  }

  @Test
  void shouldSayWhichMessagesAreLost() {
    store.database.keepMessagesIn(remote, true, Duration.ofMinutes(1));
    IntStream.range(0, 5).forEach(i -> store.send(room, ann, "m" + i));

    remote.erase(Long.MAX_VALUE, List.of(new MessagePlace(room, 3)));

    assertThat(lost()).containsExactly(new MessagePlace(room, 3));
  }

  @Test
  void shouldMakeARoomWholeAgainByGivingUpWhatIsLost() {
    store.database.keepMessagesIn(remote, true, Duration.ofMinutes(1));
    store.messages.append(
        IntStream.range(0, 1_200).mapToObj(i -> draft(room, ann, "m" + i)).toList());
    List<Message> before = history(room);
    LongPredicate isLost = seq -> seq == 1 || (seq >= 400 && seq <= 1_050) || seq == 1_200;
    remote.erase(
        Long.MAX_VALUE,
        before.stream().filter(m -> isLost.test(m.seq())).map(MessagePlace::of).toList());
    assertThatThrownBy(() -> history(room)).hasMessageContaining("kodama history check");

    assertThat(giveUpAll()).isEqualTo(653);

    assertThat(giveUpAll()).isZero();
    assertThat(moves.giveUp(new MessagePlace(room, 1), () -> 1, NOW)).as("repeated").isZero();
    assertThat(history(room))
        .isSortedAccordingTo(Comparator.comparing(Message::timestamp))
        .zipSatisfy(
            before,
            (now, then) -> {
              if (isLost.test(then.seq())) {
                assertThat(now.isDeleted()).isTrue();
                assertThat(now.revision().rev()).as("so that clients hear of it").isPositive();
              } else {
                assertThat(now).isEqualTo(then);
              }
            });
    assertThat(store.send(room, ann, "next").seq()).isEqualTo(1_201);
    RemotePlaces places = new RemotePlaces(store.database, new RemoteRows(store.database, remote));
    for (Message kept : List.of(before.get(1), before.get(398), before.get(1_100))) {
      assertThat(places.find(ann, kept.messageId())).contains(MessagePlace.of(kept));
    }
  }

  /** The rows of the lost replies remain in the thread index. */
  @Test
  void shouldGiveUpAThreadThatIsLost() {
    store.database.keepMessagesIn(remote, true, Duration.ZERO);
    store.send(room, ann, "thread");
    Placement answer = new Placement(null, 1L, false, false);
    for (int i = 0; i < 3; i++) {
      store.messages.append(
          List.of(new Draft(room, ann, UUID.randomUUID(), "text", "answer", NOW, null, answer)));
    }
    change(room, 2, ann, new Change.Delete());
    sweep();
    remote.erase(
        Long.MAX_VALUE,
        LongStream.rangeClosed(1, 3).mapToObj(seq -> new MessagePlace(room, seq)).toList());

    assertThat(giveUpAll()).isEqualTo(3);

    assertThat(history(room))
        .extracting(Message::isDeleted)
        .containsExactly(true, true, true, false);
    assertThat(requireNonNull(history(room).getFirst().revision().replies()).count()).isEqualTo(1);
  }

  /** Abandons all lost messages, giving their replacements IDs from a much later time. */
  private int giveUpAll() {
    AtomicLong ids = new AtomicLong(Long.MAX_VALUE / 2);
    int givenUp = 0;
    for (List<MessagePlace> lost = lost(); !lost.isEmpty(); lost = lost()) {
      givenUp += moves.giveUp(lost.getFirst(), ids::incrementAndGet, NOW);
    }
    return givenUp;
  }

  /** The server never writes such timestamps, but manual inserts can. */
  @Test
  void shouldMoveTimesThatAreFinerThanAnybodyIsTold() {
    store.send(room, ann, "m");
    store.database.write(
        "add some microseconds",
        Sql.parse("UPDATE messages SET accepted_at = accepted_at + interval '456 microseconds'"),
        _ -> {});
    store.database.keepMessagesIn(remote, true, Duration.ofMinutes(1));

    assertThat(moveAll(Way.OUT)).isEqualTo(1);

    assertThat(remote.all()).extracting(Message::timestamp).containsExactly(NOW);
  }

  /**
   * A server that is still configured to write to the external store may keep running for weeks.
   */
  @Test
  void shouldPutNoMoreThereOnceMessagesAreBroughtBack() {
    store.database.keepMessagesIn(remote, true, Duration.ofMinutes(1));
    store.send(room, ann, "there");
    assertThat(remote.all()).hasSize(1);

    moves.begin(Way.BACK);
    store.send(room, ann, "here");
    assertThat(remote.all()).hasSize(1);
    assertThat(moveAll(Way.BACK)).isEqualTo(1);
    moves.endUse();
    store.send(room, ann, "here too");
    assertThat(remote.all()).isEmpty();
    assertThat(store.database.needsRemoteStore()).isFalse();

    moves.begin(Way.OUT);
    store.send(room, ann, "there again");
    assertThat(remote.all()).extracting(Message::content).containsExactly("there again");
    assertThat(store.database.needsRemoteStore()).isTrue();
  }

  @Test
  void shouldWaitForThoseWhoMayStillPutMessagesThere() throws Exception {
    store.database.keepMessagesIn(remote, true, Duration.ofMinutes(1));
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
                        RemoteArrivals.lock(connection, List.of(room));
                        isLocked.complete(null);
                        return mayCommit.join();
                      }));
      isLocked.get();
      FutureTask<?> beginning = new FutureTask<>(() -> moves.begin(Way.BACK), true);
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
  void shouldLetWhatMovedExpire() {
    store.send(room, ann, "old");
    store.database.keepMessagesIn(remote, true, Duration.ofMinutes(1));
    moveAll(Way.OUT);
    PostgresRetentionStore retention = new PostgresRetentionStore(store.database);
    Instant later = NOW.plus(Duration.ofDays(3));

    assertThat(retention.overdue(1, later, 10)).hasSize(1);
    retention.expire(room, 1, later);

    assertThat(retention.overdue(1, later, 10)).isEmpty();
    assertThat(history(room)).allMatch(Message::isDeleted);
  }

  /** Users send, react, edit, delete and read while messages migrate out and back. */
  @Test
  void shouldMoveInTheMiddleOfTraffic() throws Exception {
    List<RoomId> rooms = IntStream.range(0, 3).mapToObj(_ -> store.group(users)).toList();
    rooms.forEach(
        of ->
            store.messages.append(
                IntStream.range(0, 300).mapToObj(i -> draft(of, ann, "old " + i)).toList()));
    store.database.keepMessagesIn(remote, true, Duration.ofMinutes(1));
    AtomicBoolean writing = new AtomicBoolean(true);
    Map<MessagePlace, String> contents = new ConcurrentHashMap<>();
    rooms.forEach(of -> history(of).forEach(m -> contents.put(MessagePlace.of(m), m.content())));

    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> people = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        Random random = new Random(i);
        int part = i;
        people.add(threads.submit(() -> chat(rooms, random, part, contents)));
      }
      Future<?> reader = threads.submit(() -> read(rooms, writing));
      Future<?> mover =
          threads.submit(
              () -> {
                while (writing.get()) {
                  moveAll(Way.OUT);
                  moveAll(Way.BACK);
                  store.letPass(Duration.ofMinutes(1));
                  sweep();
                }
              });
      for (Future<?> person : people) {
        person.get();
      }
      writing.set(false);
      reader.get();
      mover.get();
    }

    moveAll(Way.OUT);
    sweep();
    for (RoomId of : rooms) {
      assertThat(history(of))
          .allSatisfy(m -> assertThat(m.content()).isEqualTo(contents.get(MessagePlace.of(m))));
    }
    assertThat(remote.all())
        .allSatisfy(m -> assertThat(m.content()).isEqualTo(contents.get(MessagePlace.of(m))));
    assertThat(lost()).isEmpty();
  }

  /**
   * @param part selects the subset of messages that only this thread changes
   */
  private void chat(
      List<RoomId> rooms, Random random, int part, Map<MessagePlace, String> contents) {
    for (int i = 0; i < 120; i++) {
      RoomId of = rooms.get(random.nextInt(rooms.size()));
      Draft draft = draft(of, ann, UUID.randomUUID(), "new " + part + "." + i);
      Message sent = stored(store.messages.append(List.of(draft)).getFirst());
      contents.put(MessagePlace.of(sent), sent.content());
      assertThat(store.messages.append(List.of(draft)).getFirst())
          .isInstanceOf(AppendOutcome.Duplicate.class);
      long seq = random.nextInt(75) * 4L + part + 1;
      Change change =
          switch (random.nextInt(3)) {
            case 0 -> new Change.Edit("edited " + part + "." + i, null);
            case 1 -> new Change.Delete();
            default -> new Change.React("👍", true);
          };
      if (change(of, seq, ann, change) instanceof Outcome.Done(Message message)) {
        contents.put(MessagePlace.of(message), message.content());
      }
    }
  }

  private void read(List<RoomId> rooms, AtomicBoolean writing) {
    while (writing.get()) {
      for (RoomId of : rooms) {
        List<Message> all = history(of);
        assertThat(all.stream().map(Message::seq))
            .containsExactlyElementsOf(LongStream.rangeClosed(1, all.size()).boxed().toList());
      }
    }
  }
}
