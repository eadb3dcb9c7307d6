package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.Places;
import io.kodama.feature.search.index.SearchIndex;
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
import java.util.stream.Stream;
import org.apache.lucene.document.LongField;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.index.Term;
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
import org.jspecify.annotations.Nullable;

/**
 * A Lucene index in one directory. It is sorted newest first, so a search can terminate after the
 * first page. Writes become visible to searches after at most {@link #STALE}. Only a search
 * triggers the flush for that, so an index that is not searched is cheap.
 */
final class LuceneIndex implements SearchIndex {

  private static final Duration STALE = Duration.ofMillis(300);

  private static final double BUFFER_MB = 16;
  private static final String PLACES = "places";

  /** The number of newest candidates that are ranked by relevance. */
  private static final int CONSIDERED = 2_000;

  private static final Sort NEWEST =
      new Sort(LongField.newSortField(Documents.ID, true, SortedNumericSelector.Type.MIN));

  private final Path folder;
  private final Directory directory;
  private final IndexWriter writer;
  private final SearcherManager searchers;
  private final Documents documents = new Documents();
  private volatile long refreshed = System.nanoTime() - STALE.toNanos();

  private LuceneIndex(Path folder, Directory directory, IndexWriter writer) throws IOException {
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
    Files.createDirectories(folder);
    Directory directory = FSDirectory.open(folder);
    IndexWriterConfig config = new IndexWriterConfig();
    config.setIndexSort(NEWEST);
    config.setRAMBufferSizeMB(BUFFER_MB);
    config.setMaxFullFlushMergeWaitMillis(0);
    config.setCommitOnClose(false);
    return new LuceneIndex(folder, directory, new IndexWriter(directory, config));
  }

  @Override
  public List<Hit> newest(List<Selection> selections, MessageId before, int limit)
      throws IOException {
    IndexSearcher searcher = acquire();
    try {
      return hits(searcher, newest(searcher, Selections.of(selections), before.value(), limit));
    } finally {
      searchers.release(searcher);
    }
  }

  private static ScoreDoc[] newest(IndexSearcher searcher, Query query, long before, int limit)
      throws IOException {
    FieldDoc after = new FieldDoc(Integer.MAX_VALUE, Float.NaN, new Object[] {before});
    return searcher.search(query, new TopFieldCollectorManager(NEWEST, limit, after, 1)).scoreDocs;
  }

  @Override
  public List<Hit> best(List<Selection> selections, MessageId upTo, int skip, int limit)
      throws IOException {
    if (skip >= CONSIDERED) {
      return List.of();
    }
    IndexSearcher searcher = acquire();
    try {
      Query query = Selections.of(selections);
      ScoreDoc[] newest = newest(searcher, query, upTo.value() + 1, CONSIDERED);
      if (newest.length == 0) {
        return List.of();
      }
      long oldest = (Long) ((FieldDoc) newest[newest.length - 1]).fields[0];
      BooleanQuery.Builder ranked = new BooleanQuery.Builder();
      ranked.add(query, Occur.FILTER);
      ranked.add(LongField.newRangeQuery(Documents.ID, oldest, upTo.value()), Occur.FILTER);
      Rank.of(selections, oldest, upTo.value()).forEach(each -> ranked.add(each, Occur.SHOULD));
      ScoreDoc[] best =
          searcher.search(
                  ranked.build(), new TopScoreDocCollectorManager(skip + limit, CONSIDERED + 1))
              .scoreDocs;
      return skip >= best.length
          ? List.of()
          : hits(searcher, Arrays.copyOfRange(best, skip, best.length));
    } finally {
      searchers.release(searcher);
    }
  }

  private IndexSearcher acquire() throws IOException {
    try {
      if (System.nanoTime() - refreshed > STALE.toNanos()) {
        refreshed = System.nanoTime();
        searchers.maybeRefreshBlocking();
      }
      return searchers.acquire();
    } catch (AlreadyClosedException e) {
      throw new IOException("the index is closed", e);
    }
  }

  private static List<Hit> hits(IndexSearcher searcher, ScoreDoc[] found) throws IOException {
    List<LeafReaderContext> leaves = searcher.getIndexReader().leaves();
    List<Hit> hits = new ArrayList<>(found.length);
    for (ScoreDoc doc : found) {
      LeafReaderContext leaf = leaves.get(ReaderUtil.subIndex(doc.doc, leaves));
      int place = doc.doc - leaf.docBase;
      NumericDocValues ids =
          DocValues.unwrapSingleton(DocValues.getSortedNumeric(leaf.reader(), Documents.ID));
      hits.add(
          new Hit(
              new RoomId(value(leaf.reader().getNumericDocValues(Documents.ROOM_VALUE), place)),
              value(leaf.reader().getNumericDocValues(Documents.SEQ), place),
              new MessageId(value(ids, place))));
    }
    return hits;
  }

  private static long value(@Nullable NumericDocValues values, int place) throws IOException {
    if (values == null || !values.advanceExact(place)) {
      throw new IOException("the index lacks a value: build it anew");
    }
    return values.longValue();
  }

  @Override
  public void add(Collection<Message> messages) throws IOException {
    for (Message message : messages) {
      if (!message.isDeleted()) {
        writer.addDocument(documents.of(message));
      }
    }
  }

  @Override
  public void replace(Collection<Message> messages) throws IOException {
    for (Message message : messages) {
      if (message.isDeleted()) {
        writer.deleteDocuments(Documents.key(message));
      } else {
        writer.updateDocument(Documents.key(message), documents.of(message));
      }
    }
  }

  @Override
  public void forget(RoomId room) throws IOException {
    writer.deleteDocuments(new Term(Documents.ROOM, room.toString()));
  }

  @Override
  public Places places() {
    Iterable<Map.Entry<String, String>> data = writer.getLiveCommitData();
    if (data != null) {
      for (Map.Entry<String, String> entry : data) {
        if (entry.getKey().equals(PLACES)) {
          return Places.read(entry.getValue());
        }
      }
    }
    return new Places();
  }

  @Override
  public void commit(Places places) throws IOException {
    writer.setLiveCommitData(Map.of(PLACES, places.write()).entrySet());
    writer.commit();
  }

  @Override
  public boolean isOpen() {
    return writer.isOpen();
  }

  @Override
  public long messages() {
    return writer.getDocStats().numDocs;
  }

  @Override
  public long bytes() {
    try (Stream<Path> files = Files.list(folder)) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    } catch (IOException e) {
      return 0; // the directory is missing; the next search reports that
    }
  }

  /** Discards uncommitted writes. They are indexed again from the store. */
  @Override
  public void close() throws IOException {
    searchers.close();
    writer.rollback();
    directory.close();
  }
}
