package io.kodama.feature.search.index.lucene;

import io.kodama.core.store.MessagePosition;
import io.kodama.feature.search.index.CloseHits;
import io.kodama.feature.search.index.FileTexts;
import io.kodama.feature.search.index.HitQuery;
import io.kodama.feature.search.index.IndexCheckpoints;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.feature.search.index.lucene.MessageDocuments.IndexedMessage;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.apache.lucene.document.LongField;
import org.apache.lucene.index.ConcurrentMergeScheduler;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.KeepOnlyLastCommitDeletionPolicy;
import org.apache.lucene.index.SnapshotDeletionPolicy;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.TieredMergePolicy;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.FieldDoc;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.SearcherManager;
import org.apache.lucene.search.Sort;
import org.apache.lucene.search.SortedNumericSelector;
import org.apache.lucene.search.TopFieldCollectorManager;
import org.apache.lucene.search.TopScoreDocCollectorManager;
import org.apache.lucene.store.AlreadyClosedException;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.store.NRTCachingDirectory;
import org.apache.lucene.util.IOFunction;
import org.apache.lucene.util.IOUtils;
import org.jspecify.annotations.Nullable;

/**
 * A Lucene index in one directory. It is sorted newest first, so a search can terminate after the
 * first page. Writes become visible to searches after at most {@link #MAX_STALENESS}. Only a search
 * triggers the flush for that, so an index that is not searched is cheap.
 */
final class LuceneIndex implements SearchIndex {

  private static final Duration MAX_STALENESS = Duration.ofMillis(300);

  private static final double BUFFER_MB = 16;

  /**
   * About 1.5 million messages. A merge of the default 5 GB would occupy a core for many minutes.
   */
  private static final double MAX_SEGMENT_MB = 128;

  /**
   * Segments up to this size stay in memory until the next commit, so a search creates no files.
   */
  private static final double CACHED_SEGMENT_MB = 2;

  private static final double SEGMENT_CACHE_MB = 8;

  /** Rewriting an index of this size does not noticeably delay new messages. */
  private static final long MAX_AWAITED_PURGE_BYTES = 4 << 20;

  private static final String CHECKPOINTS_KEY = "places";

  /** The number of newest candidates that are ranked by relevance. */
  private static final int MAX_RANKED_CANDIDATES = 2_000;

  private static final Sort BY_ID =
      new Sort(LongField.newSortField(MessageDocuments.ID, true, SortedNumericSelector.Type.MIN));

  /** Differs from the index's order only for imported messages, so Lucene skips most documents. */
  private static final Sort BY_TIME =
      new Sort(
          LongField.newSortField(MessageDocuments.TIME, true, SortedNumericSelector.Type.MIN),
          BY_ID.getSort()[0]);

  private final Path folder;
  private final Directory directory;
  private final IndexWriter writer;
  private final SearcherManager searchers;
  private final IndexVerifier verifier;
  private final MessageDocuments documents = new MessageDocuments();

  /** Bounds their memory, which is about one bit per message for each common word. */
  private final Semaphore closeSearches =
      new Semaphore(Runtime.getRuntime().availableProcessors(), true);

  private volatile @Nullable Throwable commitFailure;
  private volatile long lastRefreshNanos = System.nanoTime() - MAX_STALENESS.toNanos();

  private LuceneIndex(Path folder, Directory directory, IndexWriter writer, IndexVerifier verifier)
      throws IOException {
    this.verifier = verifier;
    this.folder = folder;
    this.directory = directory;
    this.writer = writer;
    this.searchers = new SearcherManager(writer, null);
  }

  /**
   * Opens the index in a directory, creating it if necessary.
   *
   * @throws IOException if the directory is unusable or in use by another process
   */
  static LuceneIndex open(Path folder) throws IOException {
    Path lock = Files.createDirectories(folder).resolve(IndexWriter.WRITE_LOCK_NAME);
    if (lock.toFile().length() > 0) {
      Files.delete(lock); // Lucene would reject every write
    }
    Directory directory =
        new NRTCachingDirectory(FSDirectory.open(folder), CACHED_SEGMENT_MB, SEGMENT_CACHE_MB);
    IndexWriterConfig config = new IndexWriterConfig();
    config.setIndexSort(BY_ID);
    config.setRAMBufferSizeMB(BUFFER_MB);
    config.setMaxFullFlushMergeWaitMillis(0);
    config.setCommitOnClose(false);
    config.setMergePolicy(
        new TieredMergePolicy()
            .setMaxMergedSegmentMB(MAX_SEGMENT_MB)
            .setForceMergeDeletesPctAllowed(0));
    var commits = new SnapshotDeletionPolicy(new KeepOnlyLastCommitDeletionPolicy());
    config.setIndexDeletionPolicy(commits);
    config.setMergeScheduler(
        new ConcurrentMergeScheduler() {
          @Override
          protected void handleMergeException(Throwable failure) {
            // Reported by writeFailure().
          }
        });
    IndexWriter writer = null;
    try {
      writer = new IndexWriter(directory, config);
      return new LuceneIndex(folder, directory, writer, new IndexVerifier(folder, commits));
    } catch (IOException | RuntimeException e) {
      IOUtils.closeWhileHandlingException(writer, directory);
      throw e;
    }
  }

  @Override
  public List<Hit> searchNewest(
      List<Criteria> selections, MessageId before, @Nullable Long beforeMillis, int limit)
      throws IOException {
    return searchHits(
        searcher -> {
          Query query = LuceneQueries.of(selections, searcher.getIndexReader());
          if (beforeMillis == null) {
            return newest(searcher, query, before.value(), limit);
          }
          FieldDoc after =
              new FieldDoc(
                  Integer.MAX_VALUE, Float.NaN, new Object[] {beforeMillis, before.value()});
          return searcher.search(query, new TopFieldCollectorManager(BY_TIME, limit, after, 1))
              .scoreDocs;
        });
  }

  private static ScoreDoc[] newest(IndexSearcher searcher, Query query, long before, int limit)
      throws IOException {
    FieldDoc after = new FieldDoc(Integer.MAX_VALUE, Float.NaN, new Object[] {before});
    return searcher.search(query, new TopFieldCollectorManager(BY_ID, limit, after, 1)).scoreDocs;
  }

  @Override
  public List<Hit> searchByRelevance(List<Criteria> selections, MessageId upTo, int skip, int limit)
      throws IOException {
    if (skip >= MAX_RANKED_CANDIDATES) {
      return List.of();
    }
    return searchHits(
        searcher -> {
          Query query = LuceneQueries.of(selections, searcher.getIndexReader());
          ScoreDoc[] newest = newest(searcher, query, upTo.value() + 1, MAX_RANKED_CANDIDATES);
          if (newest.length == 0) {
            return newest;
          }
          long oldest = (Long) ((FieldDoc) newest[newest.length - 1]).fields[0];
          BooleanQuery.Builder ranked = new BooleanQuery.Builder();
          ranked.add(query, Occur.FILTER);
          ranked.add(
              LongField.newRangeQuery(MessageDocuments.ID, oldest, upTo.value()), Occur.FILTER);
          RelevanceQueries.of(selections, oldest, upTo.value())
              .forEach(each -> ranked.add(each, Occur.SHOULD));
          ScoreDoc[] best =
              searcher.search(
                      ranked.build(),
                      new TopScoreDocCollectorManager(skip + limit, MAX_RANKED_CANDIDATES + 1))
                  .scoreDocs;
          return Arrays.copyOfRange(best, Math.min(skip, best.length), best.length);
        });
  }

  @Override
  public CloseHits searchClose(Criteria criteria, HitQuery.Close close, int limit)
      throws IOException {
    closeSearches.acquireUninterruptibly();
    try {
      return search(searcher -> CloseSearch.run(searcher, criteria, close, limit));
    } finally {
      closeSearches.release();
    }
  }

  @Override
  public void refresh() throws IOException {
    try {
      searchers.maybeRefreshBlocking();
    } catch (AlreadyClosedException e) {
      throw new IOException("The search index is closed", e);
    }
  }

  private List<Hit> searchHits(IOFunction<IndexSearcher, ScoreDoc[]> query) throws IOException {
    return search(searcher -> toHits(searcher, query.apply(searcher)));
  }

  private <T> T search(IOFunction<IndexSearcher, T> query) throws IOException {
    try {
      if (System.nanoTime() - lastRefreshNanos > MAX_STALENESS.toNanos()
          && writeFailure().isEmpty()) {
        lastRefreshNanos = System.nanoTime();
        searchers.maybeRefreshBlocking();
      }
      IndexSearcher searcher = searchers.acquire();
      try {
        return query.apply(searcher);
      } finally {
        searchers.release(searcher);
      }
    } catch (RuntimeException | AssertionError | InternalError e) {
      // Corrupt bytes cause arbitrary exceptions, and a truncated mapped file an InternalError.
      throw new IOException("Failed to read the search index", e);
    }
  }

  private static List<Hit> toHits(IndexSearcher searcher, ScoreDoc[] found) throws IOException {
    List<Hit> hits = new ArrayList<>(found.length);
    for (ScoreDoc doc : found) {
      IndexedMessage message = MessageDocuments.read(searcher.getLeafContexts(), doc.doc);
      MessagePosition thread = message.thread();
      hits.add(
          new Hit(
              message.position().roomId(),
              message.position().seq(),
              message.messageId(),
              doc instanceof FieldDoc sorted && sorted.fields.length > 1
                  ? (Long) sorted.fields[0]
                  : null,
              thread == null ? null : thread.seq()));
    }
    return hits;
  }

  @Override
  public void add(Collection<Message> messages, FileTexts files) throws IOException {
    for (Message message : messages) {
      if (!message.isDeleted()) {
        writer.addDocument(documents.toDocument(message, files));
      }
    }
  }

  @Override
  public void replace(Collection<Message> messages, FileTexts files) throws IOException {
    for (Message message : messages) {
      writer.deleteDocuments(MessageDocuments.formerKey(message));
      if (message.isDeleted()) {
        writer.deleteDocuments(MessageDocuments.key(message));
      } else {
        writer.updateDocument(MessageDocuments.key(message), documents.toDocument(message, files));
      }
    }
  }

  @Override
  public void deleteRoom(RoomId room) throws IOException {
    writer.deleteDocuments(new Term(MessageDocuments.ROOM, room.toString()));
  }

  @Override
  public IndexCheckpoints checkpoints() {
    Iterable<Map.Entry<String, String>> data = writer.getLiveCommitData();
    if (data != null) {
      for (Map.Entry<String, String> entry : data) {
        if (entry.getKey().equals(CHECKPOINTS_KEY)) {
          return IndexCheckpoints.decode(entry.getValue());
        }
      }
    }
    return new IndexCheckpoints();
  }

  @Override
  public void commit(IndexCheckpoints checkpoints) throws IOException {
    try {
      writer.setLiveCommitData(Map.of(CHECKPOINTS_KEY, checkpoints.encode()).entrySet());
      writer.commit();
      searchers.maybeRefreshBlocking(); // an open searcher keeps the replaced files
    } catch (IOException | RuntimeException e) {
      commitFailure = e;
      throw new IOException("Failed to commit the search index", e);
    }
  }

  @Override
  public boolean hasDeletions() {
    return writer.hasDeletions();
  }

  @Override
  public void purgeDeletions() throws IOException {
    long size = sizeInBytes();
    // A merge that fills the disk would stop the writer, and possibly the database.
    if (folder.toFile().getUsableSpace() > 2 * size) {
      try {
        writer.forceMergeDeletes(size <= MAX_AWAITED_PURGE_BYTES);
      } catch (IllegalStateException e) {
        throw new IOException("Failed to purge the search index", e);
      }
    }
  }

  @Override
  public Optional<Throwable> writeFailure() {
    Throwable tragedy = writer.getTragicException();
    return Optional.ofNullable(tragedy == null ? commitFailure : tragedy);
  }

  @Override
  public void verify(boolean includeUnchanged) throws IOException {
    verifier.verify(includeUnchanged);
  }

  @Override
  public long messageCount() {
    return writer.isOpen() ? writer.getDocStats().numDocs : 0;
  }

  @Override
  public long sizeInBytes() {
    try (Stream<Path> files = Files.list(folder)) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    } catch (IOException e) {
      return 0; // the directory is missing
    }
  }

  /** Discards uncommitted writes. They are indexed again from the store. */
  @Override
  public void close() throws IOException {
    IOUtils.close(searchers, writer::rollback, directory);
  }
}
