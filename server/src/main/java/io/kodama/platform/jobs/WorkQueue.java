package io.kodama.platform.jobs;

import io.kodama.platform.db.Database;
import io.kodama.platform.runtime.ChangeSignal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A feature's queue in the database. {@link #process} and {@link #setAside} run concurrently; the
 * other methods do not.
 *
 * @param <T> a claimed item
 */
public interface WorkQueue<T> {

  /**
   * @param concurrency the maximum number of items in progress in one process
   * @param lease longer than any attempt. After a crash, an item waits until its lease has expired.
   *     It must be shorter than the 15 minutes for which attempts are then recorded.
   */
  record Limits(int concurrency, Duration lease) {}

  Limits limits();

  /** Leases up to {@code limit} due items. A queue may always return fewer. */
  List<T> claim(Instant now, Instant leaseEnd, int limit);

  /** Identifies an item to administrators, and across processes. Must not contain user text. */
  String key(T item);

  /**
   * Processes an item, and removes or reschedules it. If this throws, the lease expires instead.
   */
  void process(T item) throws Exception;

  /** Gives up on an item whose attempts kept crashing the process or throwing. */
  void setAside(T item);

  /** Frees what {@link #claim} reserved in memory. */
  default void release(T item) {}

  Backlog backlog(Instant now);

  /** Returns the signal after which an idle queue may have work. */
  ChangeSignal changes(Database database);
}
