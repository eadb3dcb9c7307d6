package io.kodama.feature.search.index.lucene;

import io.kodama.platform.capacity.Cancellation;
import java.io.IOException;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.SearcherFactory;
import org.jspecify.annotations.Nullable;

/**
 * Searches one snapshot of the index. A search throws when the {@link Cancellation} of its thread
 * ends. Thread-safe.
 */
final class SnapshotSearcher extends IndexSearcher {

  static final SearcherFactory FACTORY =
      new SearcherFactory() {
        @Override
        public IndexSearcher newSearcher(IndexReader reader, @Nullable IndexReader previous) {
          return new SnapshotSearcher(reader);
        }
      };

  private @Nullable FileChunks fileChunks;

  private SnapshotSearcher(IndexReader reader) {
    super(reader);
    setTimeout(
        () -> {
          Cancellation.current().throwIfCancelled();
          return false;
        });
  }

  synchronized FileChunks fileChunks() throws IOException {
    if (fileChunks == null) {
      fileChunks = new FileChunks(getIndexReader());
    }
    return fileChunks;
  }
}
