package io.kodama.feature.search.index.lucene;

import io.kodama.core.store.MessagePosition;
import io.kodama.feature.search.index.CloseHits;
import io.kodama.feature.search.index.HitQuery;
import io.kodama.feature.search.index.IndexCheckpoints;
import io.kodama.feature.search.index.IndexedFile;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.feature.search.index.lucene.MessageDocuments.IndexedMessage;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import io.kodama.platform.capacity.OverloadException;
import io.kodama.platform.runtime.DiskSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.lucene.document.LongField;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.KeepOnlyLastCommitDeletionPolicy;
import org.apache.lucene.index.SnapshotDeletionPolicy;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.FieldDoc;
import org.apache.lucene.search.FieldExistsQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.SearcherManager;
import org.apache.lucene.search.Sort;
import org.apache.lucene.search.SortedNumericSelector;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.search.TopFieldCollectorManager;
import org.apache.lucene.search.TopScoreDocCollectorManager;
import org.apache.lucene.store.AlreadyClosedException;
import org.apache.lucene.store.Directory;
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

  /** Rewriting an index of this size does not noticeably delay new messages. */
  private static final long MAX_AWAITED_PURGE_BYTES = 4 << 20;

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
  private final BooleanSupplier hasDiskSpace;
  private volatile @Nullable Throwable commitFailure;
  private volatile long lastRefreshNanos = System.nanoTime() - MAX_STALENESS.toNanos();

  private LuceneIndex(
      Path folder,
      Directory directory,
      IndexWriter writer,
      IndexVerifier verifier,
      BooleanSupplier hasDiskSpace)
      throws IOException {
    this.verifier = verifier;
    this.folder = folder;
    this.directory = directory;
    this.writer = writer;
    this.searchers = new SearcherManager(writer, SnapshotSearcher.FACTORY);
    this.hasDiskSpace = hasDiskSpace;
  }

  /**
   * Opens the index in a directory, creating it if necessary.
   *
   * @throws IOException if the directory is unusable or in use by another process
   */
  static LuceneIndex open(Path folder, BooleanSupplier hasDiskSpace) throws IOException {
    Path lock = Files.createDirectories(folder).resolve(IndexWriter.WRITE_LOCK_NAME);
    if (lock.toFile().length() > 0) {
      Files.delete(lock); // Lucene would reject every write
    }
    Directory directory = WriterSettings.openDirectory(folder);
    IndexWriterConfig config = WriterSettings.newConfig(hasDiskSpace);
    config.setIndexSort(BY_ID);
    var commits = new SnapshotDeletionPolicy(new KeepOnlyLastCommitDeletionPolicy());
    config.setIndexDeletionPolicy(commits);
    IndexWriter writer = null;
    try {
      writer = new IndexWriter(directory, config);
      return new LuceneIndex(
          folder, directory, writer, new IndexVerifier(folder, commits), hasDiskSpace);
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
    return search(searcher -> CloseSearch.run(searcher, criteria, close, limit));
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

  private <T> T search(IOFunction<SnapshotSearcher, T> query) throws IOException {
    try {
      // A refresh writes the buffered documents to the disk.
      if (System.nanoTime() - lastRefreshNanos > MAX_STALENESS.toNanos()
          && writeFailure().isEmpty()
          && hasDiskSpace()) {
        lastRefreshNanos = System.nanoTime();
        searchers.maybeRefreshBlocking();
      }
      return read(query);
    } catch (OverloadException e) {
      throw e;
    } catch (RuntimeException | AssertionError | InternalError e) {
      // Corrupt bytes cause arbitrary exceptions, and a truncated mapped file an InternalError.
      throw new IOException("Failed to read the search index", e);
    }
  }

  private <T> T read(IOFunction<SnapshotSearcher, T> query) throws IOException {
    IndexSearcher searcher = searchers.acquire();
    try {
      return query.apply((SnapshotSearcher) searcher);
    } finally {
      searchers.release(searcher);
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
  public void add(Collection<Message> messages) throws IOException {
    for (Message message : messages) {
      if (!message.isDeleted()) {
        writer.addDocument(documents.toDocument(message));
      }
    }
  }

  @Override
  public List<Message> filterChanged(List<Message> messages) throws IOException {
    if (messages.stream().anyMatch(MessageDocuments::hasVersion)) {
      refresh();
    }
    List<Message> changed = new ArrayList<>();
    for (Message message : messages) {
      if (message.isDeleted()
          || (MessageDocuments.hasVersion(message) && !has(MessageDocuments.version(message)))) {
        changed.add(message);
      }
    }
    return changed;
  }

  private boolean has(Term term) throws IOException {
    return read(searcher -> searcher.count(new TermQuery(term))) > 0;
  }

  @Override
  public void replace(Collection<Message> messages) throws IOException {
    for (Message message : messages) {
      if (message.isDeleted()) {
        remove(List.of(message));
      } else {
        writer.deleteDocuments(MessageDocuments.formerKey(message));
        writer.updateDocument(MessageDocuments.key(message), documents.toDocument(message));
      }
    }
  }

  @Override
  public void remove(Collection<Message> messages) throws IOException {
    for (Message message : messages) {
      writer.deleteDocuments(
          MessageDocuments.formerKey(message),
          MessageDocuments.key(message),
          FileDocuments.chunksOf(MessagePosition.of(message)));
    }
  }

  @Override
  public boolean contains(IndexedFile file) throws IOException {
    return has(FileDocuments.version(file));
  }

  @Override
  public void put(IndexedFile file, List<String> passages) throws IOException {
    int to = FileDocuments.endOfChunk(passages, 0);
    writer.updateDocument(
        FileDocuments.chunksOf(file), FileDocuments.toChunk(file, passages, 0, to));
    for (int from = to; from < passages.size(); from = to) {
      to = FileDocuments.endOfChunk(passages, from);
      writer.addDocument(FileDocuments.toChunk(file, passages, from, to));
    }
  }

  @Override
  public void deleteRoom(RoomId room) throws IOException {
    writer.deleteDocuments(
        new Term(MessageDocuments.ROOM, room.toString()), FileDocuments.chunksOf(room));
  }

  @Override
  public boolean hasDiskSpace() {
    return hasDiskSpace.getAsBoolean();
  }

  @Override
  public IndexCheckpoints checkpoints() {
    Map<String, String> stored = new HashMap<>();
    writer.getLiveCommitData().forEach(entry -> stored.put(entry.getKey(), entry.getValue()));
    return IndexCheckpoints.decode(stored);
  }

  @Override
  public void commit(IndexCheckpoints checkpoints) throws IOException {
    try {
      writer.setLiveCommitData(checkpoints.encode().entrySet());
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
    if (DiskSpace.of(folder).spareBytes() > 2 * size) {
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
    try {
      Query chunks = new FieldExistsQuery(FileDocuments.MESSAGE_ID);
      return Math.max(0, writer.getDocStats().numDocs - read(searcher -> searcher.count(chunks)));
    } catch (IOException | RuntimeException | AssertionError | InternalError e) {
      return 0; // the index is closed or damaged
    }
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
