package io.kodama.feature.search.index.lucene;

import io.kodama.platform.capacity.HeapShare;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.apache.lucene.index.ConcurrentMergeScheduler;
import org.apache.lucene.index.FilterMergePolicy;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.index.TieredMergePolicy;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.store.NRTCachingDirectory;
import org.jspecify.annotations.Nullable;

/** The limits on the memory and the disk space that writing an index uses. */
final class WriterSettings {

  /** Two indexes are written during a rebuild. A third of the share remains for their input. */
  private static final double INDEX_MB = HeapShare.SEARCH_INDEXING.bytes() / 3.0 / (1 << 20);

  private static final double BUFFER_MB = Math.clamp(INDEX_MB * 0.75, 1, 16);
  private static final double SEGMENT_CACHE_MB = Math.min(INDEX_MB * 0.25, 8);

  /**
   * Segments up to this size stay in memory until the next commit, so a search creates no files.
   */
  private static final double CACHED_SEGMENT_MB = 2;

  /**
   * About 1.5 million messages. A merge of the default 5 GB would occupy a core for many minutes.
   */
  private static final double MAX_SEGMENT_MB = 128;

  private WriterSettings() {}

  static Directory openDirectory(Path folder) throws IOException {
    return new NRTCachingDirectory(FSDirectory.open(folder), CACHED_SEGMENT_MB, SEGMENT_CACHE_MB);
  }

  static IndexWriterConfig newConfig(BooleanSupplier hasDiskSpace) {
    IndexWriterConfig config = new IndexWriterConfig();
    config.setRAMBufferSizeMB(BUFFER_MB);
    config.setMaxFullFlushMergeWaitMillis(0);
    config.setCommitOnClose(false);
    config.setMergePolicy(mergePolicy(hasDiskSpace));
    var merges =
        new ConcurrentMergeScheduler() {
          @Override
          protected void handleMergeException(Throwable failure) {
            // The writer keeps it as its tragic exception.
          }
        };
    merges.setMaxMergesAndThreads(6, 1); // each running merge takes memory and disk space
    config.setMergeScheduler(merges);
    return config;
  }

  private static MergePolicy mergePolicy(BooleanSupplier hasDiskSpace) {
    return new FilterMergePolicy(
        new TieredMergePolicy()
            .setMaxMergedSegmentMB(MAX_SEGMENT_MB)
            .setForceMergeDeletesPctAllowed(0)) {
      @Override
      public @Nullable MergeSpecification findMerges(
          MergeTrigger trigger, SegmentInfos segments, MergeContext context) throws IOException {
        return hasDiskSpace.getAsBoolean() ? super.findMerges(trigger, segments, context) : null;
      }
    };
  }
}
