package io.kodama.feature.search;

import io.kodama.feature.search.index.IndexShelf;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.platform.runtime.PeriodicTask;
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
public final class Indexes implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Indexes.class);

  /** Also the time that a running search has to finish on a replaced index. */
  private static final Duration PERIOD = Duration.ofSeconds(5);

  private enum Purpose {
    SEARCH
  }

  /** An index generation and its indexer. */
  private record Edition(long number, SearchIndex index, Indexer indexer) {

    void close() {
      indexer.close();
      try {
        index.close();
      } catch (IOException e) {
        LOG.warn("the search index was not closed well: {}", e.toString());
      }
    }
  }

  private final IndexShelf shelf;
  private final SearchStore store;
  private final PeriodicTask watching = new PeriodicTask("search editions", PERIOD, this::watch);
  private volatile Edition answering;
  private volatile @Nullable Edition next;
  private @Nullable Edition replaced;
  private boolean isClosed;

  private Indexes(IndexShelf shelf, SearchStore store, Edition answering) {
    this.shelf = shelf;
    this.store = store;
    this.answering = answering;
  }

  /**
   * Opens the index and starts indexing.
   *
   * @throws IOException if its folder cannot be used
   */
  public static Indexes open(IndexShelf shelf, SearchStore store, Metrics metrics)
      throws IOException {
    List<Long> there = shelf.editions();
    long first = there.isEmpty() ? store.edition() : there.getFirst();
    Indexes indexes = new Indexes(shelf, store, begin(shelf, store, first));
    metrics.follower(Purpose.SEARCH, indexes, all -> all.answering.indexer().left());
    metrics.searchIndex(
        indexes, all -> all.answering.index().messages(), all -> all.answering.index().bytes());
    indexes.watching.start();
    return indexes;
  }

  private static Edition begin(IndexShelf shelf, SearchStore store, long number)
      throws IOException {
    SearchIndex index = shelf.open(number);
    Indexer indexer = new Indexer(store, index);
    indexer.start();
    return new Edition(number, index, indexer);
  }

  /**
   * The index to query during the next few seconds.
   *
   * @param isComplete false until it has caught up with the store for the first time since the
   *     start, and while it has the format of an earlier release
   */
  public record Answering(SearchIndex index, boolean isComplete) {}

  /** Returns the index to query. Thread-safe. */
  public Answering answering() {
    Edition now = answering;
    Edition coming = next;
    boolean isOutdated = now.number() < 0;
    if (isOutdated && coming != null) {
      coming.indexer().prioritize();
    }
    now.indexer().searched();
    return new Answering(now.index(), !isOutdated && now.indexer().hasCaughtUp());
  }

  /** Starts, promotes or deletes a generation as needed. */
  synchronized void watch() {
    if (isClosed) {
      return;
    }
    try {
      if (!answering.index().isOpen()) {
        LOG.warn("the search index could not be written, and is opened anew");
        answering.close();
        answering = begin(shelf, store, answering.number());
      }
      Edition old = replaced;
      if (old != null) {
        replaced = null;
        old.close();
        shelf.remove(old.number());
      }
      Edition coming = next;
      if (coming == null) {
        long wanted = store.edition();
        if (wanted > answering.number()) {
          LOG.info("the search index is built anew");
          next = begin(shelf, store, wanted);
        }
      } else if (coming.indexer().hasCaughtUp()) {
        LOG.info("the new search index answers: {} messages", coming.index().messages());
        replaced = answering;
        answering = coming;
        next = null;
      }
    } catch (IOException e) {
      watching.failed(e);
    }
  }

  /** Commits and closes the indexes. */
  @Override
  public synchronized void close() {
    isClosed = true;
    watching.close();
    for (Edition edition : new Edition[] {next, replaced, answering}) {
      if (edition != null) {
        edition.close();
      }
    }
  }
}
