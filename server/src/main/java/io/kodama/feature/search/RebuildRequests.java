package io.kodama.feature.search;

import io.kodama.platform.runtime.ChangeSignal;
import org.jspecify.annotations.Nullable;

/** A server's side of {@code kodama search rebuild}. Not thread-safe. */
final class RebuildRequests {

  private final SearchStore store;
  private ChangeSignal.@Nullable Change nextCommit;
  private long requested;
  private long confirmed;

  RebuildRequests(SearchStore store) {
    this.store = store;
  }

  /** Returns the requested generation. Queries the database only after a commit. */
  long latest() {
    if (nextCommit == null || nextCommit.hasOccurred()) {
      ChangeSignal.Change change = store.changes().next();
      requested = store.indexGeneration();
      nextCommit = change;
    }
    return requested;
  }

  /** Reports to the command, once, that the rebuild has started or why it cannot. */
  void confirm(long generation, @Nullable String failure) {
    if (generation != confirmed) {
      store.confirmRebuild(generation, failure);
      confirmed = generation;
    }
  }
}
