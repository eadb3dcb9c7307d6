package io.kodama.core.store.postgres;

import io.kodama.platform.db.Database;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.runtime.BackgroundJob;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Deletes unreachable data in small batches, so that no lock is held for long: the messages of
 * deleted rooms, obsolete copies in the external store ({@link RemoteSweep}), data of released
 * legal holds, and sessions whose tokens have all expired. Eventually it also deletes single-use
 * codes, expired statuses and the audit log's rejected sign-ins, which any client can generate in
 * bulk. Every server runs one on a dedicated virtual thread, and they share the work through locks.
 */
final class Sweeper implements AutoCloseable {

  private static final Sql NEXT_ROOM = Sql.of("messages", "next_deleted_room");
  private static final Sql DELETE_MESSAGES = Sql.of("messages", "delete_some_messages");
  private static final Sql FORGET_ROOM = Sql.of("messages", "forget_deleted_room");
  private static final Sql DELETE_FAMILIES = Sql.of("sign_ins", "delete_expired_families");

  private static final Sql DELETE_OLD =
      Sql.together(
          Sql.of("people", "delete_old_codes"),
          Sql.of("credentials", "delete_expired_tokens"),
          Sql.of("audit", "delete_old_refusals"),
          Sql.of("profiles", "end_statuses"));

  private static final Sql DELETE_TICKETS = Sql.of("sign_ins", "delete_spent_tickets");

  /** Small enough that each transaction takes only tens of milliseconds. */
  private static final int MESSAGES_AT_ONCE = 2_000;

  private static final int FAMILIES_AT_ONCE = 1_000;

  /** The pause between steps while there is work. It leaves disk capacity for message writes. */
  private static final Duration BREATH = Duration.ofMillis(20);

  /** How long codes and rejected sign-ins are retained. */
  private static final Duration KEPT = Duration.ofDays(90);

  private static final Duration PERIOD = Duration.ofSeconds(10);

  private final BackgroundJob job = new BackgroundJob("store-sweeper");
  private final PostgresDatabase database;
  private final Map<String, Database.Work<Boolean>> featureTasks;
  private final InstantSource clock;
  private final SearchKeys searchKeys;
  private final CountDownLatch stopped = new CountDownLatch(1);

  Sweeper(
      PostgresDatabase database,
      Map<String, Database.Work<Boolean>> featureTasks,
      InstantSource clock) {
    this.featureTasks = featureTasks;
    this.database = database;
    this.clock = clock;
    this.searchKeys = new SearchKeys(clock);
    Thread.ofVirtual().name("store-sweeper").start(this::work);
  }

  private void work() {
    try {
      boolean more = false;
      while (!stopped.await((more ? BREATH : PERIOD).toMillis(), TimeUnit.MILLISECONDS)) {
        more = step();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean step() {
    try {
      Remote remote = database.remote();
      boolean room =
          remote == null
              ? database.transact("remove messages of a deleted room", Sweeper::sweepRoom)
              : new RemoteSweep(database, remote).step();
      database.transact("remove old codes and refusals", this::sweepOld);
      boolean family = database.transact("remove expired sign-ins", this::sweepFamilies);
      boolean feature = false;
      for (var task : featureTasks.entrySet()) {
        feature |= database.transact(task.getKey(), task.getValue());
      }
      return database.transact("mend search keys", searchKeys::step) || room || family || feature;
    } catch (RuntimeException | Error e) {
      if (stopped.getCount() > 0) {
        job.failed(e);
      }
      return false;
    }
  }

  /** Deletes a batch of a deleted room's data. Returns whether more work may remain. */
  static boolean sweepRoom(Connection connection) throws SQLException {
    Optional<Long> room;
    try (Query statement = NEXT_ROOM.on(connection)) {
      room = statement.one(row -> row.getLong(1));
    }
    if (room.isEmpty()) {
      return false;
    }
    if (!deleteSome(connection, room.get())) {
      forget(connection, room.get());
    }
    return true;
  }

  /** Deletes a batch of a deleted room's messages. Returns whether more may remain. */
  static boolean deleteSome(Connection connection, long room) throws SQLException {
    try (Query statement = DELETE_MESSAGES.on(connection)) {
      statement.set("room_id", room);
      statement.set("limit", MESSAGES_AT_ONCE);
      return statement.update() == MESSAGES_AT_ONCE;
    }
  }

  static int forget(Connection connection, long room) throws SQLException {
    try (Query statement = FORGET_ROOM.on(connection)) {
      statement.set("room_id", room);
      return statement.update();
    }
  }

  private boolean sweepOld(Connection connection) throws SQLException {
    try (Query statement = DELETE_OLD.on(connection)) {
      statement.set("time", clock.instant().minus(KEPT));
      statement.run();
    }
    try (Query statement = DELETE_TICKETS.on(connection)) {
      statement.set("now", clock.instant());
      return statement.update() > 0;
    }
  }

  private boolean sweepFamilies(Connection connection) throws SQLException {
    try (Query statement = DELETE_FAMILIES.on(connection)) {
      statement.set("time", clock.instant());
      statement.set("limit", FAMILIES_AT_ONCE);
      return statement.update() > 0;
    }
  }

  /** Stops after the current step. */
  @Override
  public void close() {
    stopped.countDown();
  }
}
