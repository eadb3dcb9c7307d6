package io.kodama.feature.search;

import io.kodama.feature.search.index.IndexDirectory;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.platform.runtime.PeriodicTask;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages this server's search index and, during a rebuild, its next generation. The old index
 * serves queries and stays up to date until the new one has caught up.
 */
public final class SearchIndexManager implements AutoCloseable {

  private static final Meter.Gauge MESSAGES =
      new Meter.Gauge("kodama.search.messages", "Number of messages in the search index");
  private static final Meter.Gauge BYTES =
      new Meter.Gauge("kodama.search.bytes", "Size of the search index on disk, in bytes");

  private static final Logger LOG = LoggerFactory.getLogger(SearchIndexManager.class);

  /** Also the time that a running search has to finish on a replaced index. */
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  private enum Purpose {
    SEARCH
  }

  /** An index generation and its indexer. */
  private record Generation(long number, SearchIndex index, SearchIndexer indexer) {

    void close() {
      indexer.close();
      try {
        index.close();
      } catch (IOException e) {
        LOG.warn("Failed to close the search index: {}", e.toString());
      }
    }
  }

  private final IndexDirectory directory;
  private final SearchStore store;
  private final PeriodicTask pollTask =
      new PeriodicTask("search editions", POLL_INTERVAL, this::poll);
  private volatile Generation active;
  private volatile @Nullable Generation next;
  private @Nullable Generation replaced;
  private boolean isClosed;

  private SearchIndexManager(IndexDirectory directory, SearchStore store, Generation active) {
    this.directory = directory;
    this.store = store;
    this.active = active;
  }

  /**
   * Opens the index and starts indexing.
   *
   * @throws IOException if its folder cannot be used
   */
  public static SearchIndexManager open(
      IndexDirectory directory, SearchStore store, Metrics metrics) throws IOException {
    List<Long> existing = directory.listGenerations();
    long first = existing.isEmpty() ? store.indexGeneration() : existing.getFirst();
    SearchIndexManager manager =
        new SearchIndexManager(directory, store, startGeneration(directory, store, first));
    metrics.registerConsumerLag(Purpose.SEARCH, manager, all -> all.active.indexer().backlog());
    metrics.register(MESSAGES, () -> manager.active.index().messageCount());
    metrics.register(BYTES, () -> manager.active.index().sizeInBytes());
    manager.pollTask.start();
    return manager;
  }

  private static Generation startGeneration(
      IndexDirectory directory, SearchStore store, long number) throws IOException {
    SearchIndex index = directory.open(number);
    SearchIndexer indexer = new SearchIndexer(store, index);
    indexer.start();
    return new Generation(number, index, indexer);
  }

  /**
   * The index to query during the next few seconds.
   *
   * @param isComplete false until it has caught up with the store for the first time since the
   *     start, and while it has the format of an earlier release
   */
  public record ActiveIndex(SearchIndex index, boolean isComplete) {}

  /** Returns the index to query. Thread-safe. */
  public ActiveIndex activeIndex() {
    Generation current = active;
    Generation upcoming = next;
    boolean isOutdated = current.number() < 0;
    if (isOutdated && upcoming != null) {
      upcoming.indexer().prioritize();
    }
    current.indexer().onSearch();
    return new ActiveIndex(current.index(), !isOutdated && current.indexer().hasCaughtUp());
  }

  /** Starts, promotes or deletes a generation as needed. */
  synchronized void poll() {
    if (isClosed) {
      return;
    }
    try {
      if (!active.index().isOpen()) {
        LOG.warn("Failed to write the search index; reopening it");
        active.close();
        active = startGeneration(directory, store, active.number());
      }
      Generation old = replaced;
      if (old != null) {
        replaced = null;
        old.close();
        directory.delete(old.number());
      }
      Generation upcoming = next;
      if (upcoming == null) {
        long requested = store.indexGeneration();
        if (requested > active.number()) {
          LOG.info("Rebuilding the search index");
          next = startGeneration(directory, store, requested);
        }
      } else if (upcoming.indexer().hasCaughtUp()) {
        LOG.info(
            "The rebuilt search index is in use: {} messages", upcoming.index().messageCount());
        replaced = active;
        active = upcoming;
        next = null;
      }
    } catch (IOException e) {
      pollTask.failed(e);
    }
  }

  /** Commits and closes the indexes. */
  @Override
  public synchronized void close() {
    isClosed = true;
    pollTask.close();
    for (Generation generation : new Generation[] {next, replaced, active}) {
      if (generation != null) {
        generation.close();
      }
    }
  }
}
