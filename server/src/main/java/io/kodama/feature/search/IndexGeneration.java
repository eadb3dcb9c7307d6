package io.kodama.feature.search;

import io.kodama.feature.search.index.SearchIndex;
import io.kodama.platform.capacity.FairShare;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An open index and its indexer. */
record IndexGeneration(long number, SearchIndex index, SearchIndexer indexer) {

  private static final Logger LOG = LoggerFactory.getLogger(IndexGeneration.class);

  /** Returns whether the index has the format of an earlier release. */
  boolean isOutdated() {
    return number < 0;
  }

  /** Returns whether the index is built in the current format, and is being updated. */
  boolean isComplete() {
    return !isOutdated() && !isStopped() && indexer.hasCaughtUp();
  }

  /** Returns whether a failed write or a low disk prevents updates. */
  boolean isStopped() {
    return !isWritable() || !index.hasDiskSpace();
  }

  Optional<String> pauseReason() {
    return index.hasDiskSpace()
        ? Optional.empty()
        : Optional.of("Indexing is paused, because the disk of search.dir is almost full");
  }

  /** Returns the index for one search. It can wait briefly for a throttled indexer. */
  ActiveIndex beginSearch(FairShare queries) {
    indexer.onSearch();
    return new ActiveIndex(this, queries, isComplete() && !indexer.isLagging());
  }

  private boolean isWritable() {
    return index.writeFailure().isEmpty();
  }

  /**
   * Runs the indexer, and returns whether it has more work. A failed write is not thrown, because
   * {@link SearchIndex#writeFailure} reports it.
   */
  boolean update() {
    try {
      return isWritable() && indexer.runOnce();
    } catch (RuntimeException e) {
      if (isWritable()) {
        throw e;
      }
      return false;
    }
  }

  void commitAndClose() {
    indexer.close();
    close();
  }

  /** Discards uncommitted writes. */
  void close() {
    indexer.stop();
    try {
      index.close();
    } catch (IOException | RuntimeException e) {
      LOG.debug("Failed to close the search index", e);
    }
  }
}
