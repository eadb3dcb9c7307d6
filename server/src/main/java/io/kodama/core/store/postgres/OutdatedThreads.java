package io.kodama.core.store.postgres;

import io.kodama.model.RoomId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.ItemGuard;
import java.util.List;

/**
 * Updates the followers of large threads that have become idle. Until then, each list computes
 * their unread counts, so this keeps the cost of lists independent of the number of such threads.
 * Several processes may run it at once.
 */
public record OutdatedThreads(ChatDatabase database, ItemGuard guard) {

  private static final Sql LIST_IDLE = Sql.of("list_idle_threads");
  private static final Sql RECOUNT =
      Sql.combine(Sql.of("lock_thread_room"), Sql.of("recount_outdated_thread"));
  private static final int MAX_THREADS_PER_RUN = 1_000;

  /** Uses one transaction per thread. */
  public void recountIdle() {
    List<MessageRowKey> threads =
        database
            .query(LIST_IDLE)
            .set("limit", MAX_THREADS_PER_RUN)
            .all(row -> new MessageRowKey(new RoomId(row.getLong(1)), row.getLong(2)));
    guard.forEach(threads, thread -> "thread " + thread.room() + "/" + thread.seq(), this::recount);
  }

  private void recount(MessageRowKey thread) {
    database.transact(
        "recount a thread in room " + thread.room(),
        connection -> {
          RECOUNT
              .on(connection)
              .set("room_id", thread.room())
              .set("thread_seq", thread.seq())
              .run();
          return true;
        });
  }
}
