package io.kodama.core.store.postgres;

import io.kodama.core.store.StoreEvent;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.db.ChangeLogPruner;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Deletes unreachable data in small batches, so that no lock is held for long: the messages of
 * deleted rooms, obsolete copies in the external store ({@link RemoteStoreCleanup}), data of
 * released legal holds, and sessions whose tokens have all expired. Eventually it also deletes
 * single-use codes, expired statuses and the audit log's rejected sign-ins, which any client can
 * generate in bulk. Concurrent runs share the work through locks.
 */
final class DatabaseSweeper {

  private static final Sql LOCK_NEXT_DELETED_ROOM = Sql.of("lock_next_deleted_room");
  private static final Sql LIST_DELETED_ROOMS = Sql.of("list_deleted_rooms");
  private static final Sql AWAIT_DELETED_ROOM = Sql.of("await_deleted_room");
  private static final Sql DELETE_MESSAGE_BATCH = Sql.of("delete_message_batch");
  private static final Sql FINISH_ROOM_DELETION = Sql.of("finish_room_deletion");
  private static final Sql DELETE_EXPIRED_SESSIONS = Sql.of("delete_expired_sessions");

  private static final Sql DELETE_OLD =
      Sql.combine(
          Sql.of("delete_old_codes"),
          Sql.of("delete_finished_forwards"),
          Sql.of("delete_expired_tokens"),
          Sql.of("delete_orphaned_job_attempts"),
          Sql.of("delete_old_rejected_sign_ins"));

  private static final Sql CLEAR_EXPIRED_STATUSES = Sql.of("clear_expired_statuses");
  private static final Sql DELETE_TICKETS = Sql.of("delete_spent_tickets");

  /** Small enough that each transaction takes only tens of milliseconds. */
  private static final int MESSAGE_BATCH_SIZE = 2_000;

  private static final int SESSION_BATCH_SIZE = 1_000;

  /** How long codes and rejected sign-ins are retained. */
  private static final Duration RETENTION = Duration.ofDays(90);

  private static final Job JOB =
      Job.of("database-cleanup", Duration.ofSeconds(10), Job.Option.DELAYED, Job.Option.LEASED)
          .formerly("store-sweeper")
          .skipping(TextKey.SKIPPED_CLEANUP);
  private static final Job CHANGE_LOG_CLEANUP = Job.of("change-log-cleanup", Duration.ofMinutes(5));

  private final ChatDatabase database;
  private final Map<String, Database.Work<Boolean>> featureTasks;
  private final InstantSource clock;
  private final SearchKeyRepair searchKeyRepair;

  DatabaseSweeper(
      ChatDatabase database,
      Map<String, Database.Work<Boolean>> featureTasks,
      InstantSource clock) {
    this.featureTasks = featureTasks;
    this.database = database;
    this.clock = clock;
    this.searchKeyRepair = new SearchKeyRepair(clock);
  }

  void start(JobRunner jobs) {
    jobs.inBatches(CHANGE_LOG_CLEANUP, new ChangeLogPruner(database)::runBatch);
    ItemGuard guard = jobs.deferringGuard(JOB, database);
    if (database.remote() == null) {
      jobs.inBatches(JOB, database.commitMonitor().commits(), () -> step(guard));
    } else {
      jobs.inBatches(JOB, () -> step(guard)); // its work also becomes due without a commit
    }
  }

  private boolean step(ItemGuard guard) {
    AtomicBoolean hasMore = new AtomicBoolean();
    guard.forEach(
        tasks(), Task::name, task -> hasMore.compareAndSet(false, task.batch().getAsBoolean()));
    return hasMore.get();
  }

  /**
   * @param batch returns whether more work may remain
   */
  private record Task(String name, BooleanSupplier batch) {}

  private List<Task> tasks() {
    RemoteTier remote = database.remote();
    List<Task> tasks = new ArrayList<>();
    tasks.add(
        remote == null
            ? transaction("remove messages of a deleted room", DatabaseSweeper::sweepRoom)
            : new Task(
                "clean up the external message store",
                new RemoteStoreCleanup(database, remote)::step));
    tasks.add(transaction("remove old codes and rejections", this::sweepExpired));
    tasks.add(transaction("remove expired sessions", this::sweepSessions));
    featureTasks.forEach((name, work) -> tasks.add(transaction(name, work)));
    tasks.add(transaction("repair search keys", searchKeyRepair::step));
    return tasks;
  }

  private Task transaction(String name, Database.Work<Boolean> work) {
    return new Task(name, () -> database.transact(name, work));
  }

  static void purgeDeletedRooms(ChatDatabase database, @Nullable RoomId only) {
    RemoteTier remote = database.remote();
    List<Long> rooms =
        database
            .query(LIST_DELETED_ROOMS)
            .setOrNull("room_id", only == null ? null : only.value())
            .all(row -> row.getLong(1));
    for (long room : rooms) {
      while (database.query(AWAIT_DELETED_ROOM).set("room_id", room).exists()) {
        if (remote != null) {
          new RemoteStoreCleanup(database, remote).sweepRoom();
        } else if (database.needsRemoteStore()) {
          throw new IllegalStateException(
              "Purging room " + room + " needs the external message store");
        } else {
          database.transact("remove messages of a deleted room", DatabaseSweeper::sweepRoom);
        }
      }
    }
  }

  /** Deletes a batch of a deleted room's data. Returns whether more work may remain. */
  static boolean sweepRoom(Connection connection) throws SQLException {
    Optional<Long> room = LOCK_NEXT_DELETED_ROOM.on(connection).one(row -> row.getLong(1));
    if (room.isEmpty()) {
      return false;
    }
    if (!deleteMessageBatch(connection, room.get())) {
      finishRoomDeletion(connection, room.get());
    }
    return true;
  }

  /** Deletes a batch of a deleted room's messages. Returns whether more may remain. */
  static boolean deleteMessageBatch(Connection connection, long room) throws SQLException {
    return DELETE_MESSAGE_BATCH
            .on(connection)
            .set("room_id", room)
            .set("limit", MESSAGE_BATCH_SIZE)
            .update()
        == MESSAGE_BATCH_SIZE;
  }

  static int finishRoomDeletion(Connection connection, long room) throws SQLException {
    return FINISH_ROOM_DELETION.on(connection).set("room_id", room).update();
  }

  private boolean sweepExpired(Connection connection) throws SQLException {
    DELETE_OLD.on(connection).set("time", clock.instant().minus(RETENTION)).run();
    List<UserId> cleared =
        CLEAR_EXPIRED_STATUSES.on(connection).all(row -> new UserId(row.getLong(1)));
    new StoreEvent.UsersChanged(cleared).publish(connection);
    DELETE_TICKETS.on(connection).set("now", clock.instant()).run();
    return false;
  }

  private boolean sweepSessions(Connection connection) throws SQLException {
    return DELETE_EXPIRED_SESSIONS
        .on(connection)
        .set("time", clock.instant())
        .set("limit", SESSION_BATCH_SIZE)
        .updateAny();
  }
}
