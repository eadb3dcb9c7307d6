package io.kodama.client;

import java.util.List;
import java.util.UUID;

/**
 * Stores message changes until the server has applied them. The client never calls it concurrently,
 * and closes it on stop.
 */
public interface ChangeStore extends AutoCloseable {

  /** Returns a store that does not survive a restart. */
  static ChangeStore inMemory() {
    return new MemoryChangeStore();
  }

  /** Returns the pending changes in the order added. Called once at startup. */
  List<Change> load();

  /** Stores a change. Returns once it is as durable as this store can make it. */
  void add(Change change);

  /** Removes a change that was applied or permanently rejected. Ignores unknown IDs. */
  void remove(UUID id);

  @Override
  void close();
}
