package io.kodama.core.balance;

import java.util.List;
import java.util.Optional;

/** Tracks the live processes of a role that share work. Thread-safe; only {@link #close} blocks. */
public interface WorkerRegistry extends AutoCloseable {

  /** Returns this worker's id, which is unique per start. */
  String workerId();

  /** Starts sending heartbeats. Call once. */
  void join();

  /**
   * Returns the workers known to be live, including this one, in no particular order. Empty if the
   * list was never loaded. The last known list is kept while the backend is unavailable.
   */
  Optional<List<String>> liveWorkers();

  /** Sets a non-blocking action that runs when the list of workers or {@link #isReady} changes. */
  default void onChange(Runnable action) {}

  boolean isReady();

  /**
   * Deregisters this worker, so that others need not wait for a timeout. Blocks for at most two
   * seconds; idempotent.
   */
  @Override
  void close();
}
