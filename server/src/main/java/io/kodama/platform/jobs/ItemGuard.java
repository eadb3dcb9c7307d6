package io.kodama.platform.jobs;

import java.util.List;
import java.util.function.Function;

/**
 * Skips an item on which a job keeps failing, even if the item crashes the process. Thread-safe.
 *
 * <p>A call can throw after it has processed some items, also to postpone an item that has failed
 * before. Let every exception reach the {@link JobRunner}, and make both handlers idempotent.
 */
public interface ItemGuard {

  /** Processes a list of items. */
  interface Handler<T, X extends Exception> {
    void process(T items) throws X;
  }

  /** Processes one item. */
  interface Step<X extends Exception> {
    void run() throws X;
  }

  /**
   * Processes items as one batch, normally without an SQL statement of its own. After a failure, it
   * processes the items of each key separately and in order, to find those that caused it.
   *
   * @param key identifies an item to administrators, and across processes. It must not contain user
   *     text.
   * @param work must not use a guard
   * @param skip replaces {@code work} for an item that keeps failing. It must not delete user data.
   */
  <T, X extends Exception> void run(
      List<T> items, Function<T, String> key, Handler<List<T>, X> work, Handler<List<T>, X> skip)
      throws X;

  /** Reports an item on which the job has given up by its own count. */
  void reportSkipped(String key);

  /** Like {@link #run}, for one item. */
  default <X extends Exception> void runOne(String key, Step<X> work, Step<X> skip) throws X {
    this.<String, X>run(List.of(key), each -> each, _ -> work.run(), _ -> skip.run());
  }

  /** Like {@link #run}, for items that are processed one at a time and stay due if skipped. */
  default <T, X extends Exception> void forEach(
      List<T> items, Function<T, String> key, Handler<T, X> work) throws X {
    this.<T, X>run(
        items,
        key,
        batch -> {
          for (T item : batch) {
            work.process(item);
          }
        },
        _ -> {});
  }
}
