package io.kodama.core.store.postgres;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static io.kodama.core.store.postgres.StoreFixture.draft;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.room.MembershipChange;
import io.kodama.core.store.Actor;
import io.kodama.core.store.AppendOutcome;
import io.kodama.core.store.MessageStoreContractTest;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.model.Draft;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.db.UnstorableException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class PostgresMessageStoreIT extends MessageStoreContractTest {

  static StoreFixture store;

  @BeforeAll
  static void open() {
    store = new StoreFixture();
  }

  @AfterAll
  static void close() {
    store.close();
  }

  @Override
  protected Stores stores() {
    return store;
  }

  @Test
  void shouldThrowUnstorableWhenDatabaseRejectsData() {
    NewUser nul = new NewUser(new UserId(5), "nul\0", "x", null, NOW);

    assertThatThrownBy(() -> store.register(nul)).isInstanceOf(UnstorableException.class);
  }

  @Test
  void shouldPurgeMessagesOfDeletedRooms() {
    List<Draft> many = IntStream.range(0, 2500).mapToObj(i -> draft(room, ann, "m" + i)).toList();
    store.messages.append(many);
    store.rooms.delete(room, Actor.OPERATOR, NOW);

    int steps = 0;
    while (sweep()) {
      steps++;
    }

    assertThat(steps).isLessThanOrEqualTo(10);
    long remaining =
        store.database.transact(
            "count",
            connection ->
                Sql.parse("SELECT count(*) FROM messages WHERE room_id = :room")
                    .on(connection)
                    .set("room", room.value())
                    .single(row -> row.getLong(1)));
    assertThat(remaining).isZero();
  }

  /** Runs one purge step and returns whether work remains. */
  protected boolean sweep() {
    return store.database.transact("sweep", DatabaseSweeper::sweepRoom);
  }

  @Test
  void shouldTerminateTransactionOfStalledWorker() throws InterruptedException {
    try (StoreFixture defaults = new StoreFixture(TestPostgres.withoutRemote())) {
      assertThat(
              defaults.count(
                  "SELECT setting::bigint FROM pg_settings WHERE name = 'idle_in_transaction_session_timeout'"))
          .isEqualTo(5_000);
    }
    CountDownLatch locked = new CountDownLatch(1);
    CountDownLatch proceed = new CountDownLatch(1);
    FutureTask<Boolean> worker =
        new FutureTask<>(() -> lockRoom(Duration.ofMillis(100), locked, proceed));
    Thread.ofVirtual().start(worker);
    assertThat(locked.await(1, TimeUnit.MINUTES)).isTrue();

    assertThat(store.send(room, ann, "through").seq()).isEqualTo(1);

    proceed.countDown();
    assertThatThrownBy(worker::get).hasCauseInstanceOf(StoreUnavailableException.class);
  }

  @Test
  void shouldFailFastWhenRoomIsLocked() throws Exception {
    CountDownLatch locked = new CountDownLatch(1);
    CountDownLatch proceed = new CountDownLatch(1);
    FutureTask<Boolean> holder = new FutureTask<>(() -> lockRoom(Duration.ZERO, locked, proceed));
    Thread.ofVirtual().start(holder);
    assertThat(locked.await(1, TimeUnit.MINUTES)).isTrue();
    RoomId free = store.group(List.of(ann));
    List<Draft> drafts = List.of(draft(free, ann, "free"), draft(room, ann, "held"));

    assertThatThrownBy(() -> store.messages.appendUnlessLocked(drafts))
        .isInstanceOf(StoreUnavailableException.class);

    assertThat(store.messages.appendUnlessLocked(drafts.subList(0, 1)))
        .hasOnlyElementsOfType(AppendOutcome.Stored.class);
    proceed.countDown();
    assertThat(holder.get()).isTrue();
    assertThat(store.messages.appendUnlessLocked(drafts))
        .hasExactlyElementsOfTypes(AppendOutcome.Duplicate.class, AppendOutcome.Stored.class);
  }

  private boolean lockRoom(Duration idleTimeout, CountDownLatch locked, CountDownLatch proceed) {
    return store.database.transact(
        "hold the room",
        connection -> {
          try {
            Sql.of(MembershipChange.class, "lock_room")
                .on(connection)
                .set("room_id", room)
                .one(row -> row.getLong(1));
            StoreFixture.setIdleTimeout(connection, idleTimeout);
            locked.countDown();
            proceed.await();
            return true;
          } catch (InterruptedException e) {
            throw new IllegalStateException(e);
          }
        });
  }
}
