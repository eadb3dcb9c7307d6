package io.kodama.feature.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.feature.search.index.Phrase;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.feature.search.index.SearchIndex.Criteria;
import io.kodama.feature.search.index.SearchIndex.Hit;
import io.kodama.feature.search.index.lucene.LuceneIndexDirectory;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IndexerTest {

  private static final RoomId ROOM = new RoomId(5);
  private static final RoomId OTHER = new RoomId(6);
  private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(60);

  @TempDir private Path folder;
  private final MemorySearchStore store = new MemorySearchStore();
  @AutoClose private final JobRunner jobs = new JobRunner(new Metrics(), InstantSource.system());

  private static List<Long> found(SearchIndex index, String word) throws IOException {
    Criteria selection =
        new Criteria(
            Set.of(ROOM, OTHER),
            List.of(new Phrase(word, false)),
            List.of(),
            null,
            Set.of(),
            null,
            null,
            Set.of(),
            Set.of(),
            null);
    return index.searchNewest(List.of(selection), new MessageId(Long.MAX_VALUE), null, 20).stream()
        .map(Hit::messageId)
        .map(MessageId::value)
        .toList();
  }

  /** Returns a throttle whose pauses take no real time. */
  private static IndexThrottle throttle(double load) {
    AtomicLong nanos = new AtomicLong();
    return new IndexThrottle(() -> load, nanos::get, nanos::addAndGet);
  }

  private void withIndex(IndexAction work) throws IOException {
    try (SearchIndex index = new LuceneIndexDirectory(folder).open(0);
        SearchIndexer indexer =
            new SearchIndexer(
                store,
                index,
                TestJobs.unguarded(),
                InstantSource.system(),
                throttle(0),
                SEARCH_TIMEOUT)) {
      indexer.runOnce();
      work.run(index);
    }
  }

  private interface IndexAction {
    void run(SearchIndex index) throws IOException;
  }

  @Test
  void shouldResumeFromCheckpoint() throws IOException {
    store.append(ROOM, "apple pie");
    store.append(ROOM, "apple juice");
    store.append(OTHER, "りんごのapple");
    withIndex(index -> assertThat(found(index, "apple")).containsExactly(6001L, 5002L, 5001L));
    store.edit(ROOM, 1, "pear pie");
    store.delete(OTHER, 1);
    store.append(ROOM, "apple cake");
    withIndex(
        index -> {
          assertThat(found(index, "apple")).containsExactly(5003L, 5002L);
          assertThat(found(index, "pear")).containsExactly(5001L);
          assertThat(index.messageCount()).isEqualTo(3);
        });
  }

  /** Lucene would not merge a segment for so few deletions. */
  @Test
  void shouldPurgeDeletedWordsThatAnEarlierProcessCommitted() throws IOException {
    for (int i = 0; i < 100; i++) {
      store.append(ROOM, "apple");
    }
    store.append(OTHER, "secret");
    withIndex(index -> assertThat(index.messageCount()).isEqualTo(101));
    try (SearchIndex index = new LuceneIndexDirectory(folder).open(0)) {
      index.deleteRoom(OTHER);
      index.commit(index.checkpoints());
    }

    withIndex(index -> assertThat(index.hasDeletions()).isTrue());

    withIndex(
        index -> {
          assertThat(index.hasDeletions()).isFalse();
          assertThat(index.messageCount()).isEqualTo(100);
        });
  }

  @Test
  void shouldHandleStoreRestoredToEarlierState() throws IOException {
    store.append(ROOM, "plum one");
    store.append(ROOM, "plum two");
    store.append(OTHER, "plum three");
    withIndex(index -> assertThat(found(index, "plum")).hasSize(3));
    store.rooms.remove(OTHER);
    store.room(ROOM).remove(2L);
    withIndex(index -> assertThat(found(index, "plum")).containsExactly(5001L));
  }

  /** Uses more messages than one batch, with changes to messages that are read first or last. */
  @Test
  void shouldIndexLongHistory() throws IOException {
    int count = 6_000;
    for (int i = 1; i <= count; i++) {
      store.append(i % 3 == 0 ? OTHER : ROOM, "fig " + i);
    }
    for (long seq : new long[] {1, 2_600, 4_000}) {
      store.edit(ROOM, seq, "date " + seq);
    }
    store.delete(OTHER, 2_000);
    withIndex(
        index -> {
          assertThat(index.messageCount()).isEqualTo(count - 1);
          assertThat(found(index, "date")).containsExactly(9_000L, 7_600L, 5_001L);
          assertThat(found(index, "5998")).hasSize(1);
          assertThat(found(index, "6000")).isEmpty();
        });
  }

  @Test
  void shouldFindEverythingAsSoonAsCaughtUp() throws IOException {
    store.append(ROOM, "plum");
    try (SearchIndex index = new LuceneIndexDirectory(folder).open(0);
        SearchIndexer indexer =
            new SearchIndexer(
                store,
                index,
                TestJobs.unguarded(),
                InstantSource.system(),
                throttle(0),
                SEARCH_TIMEOUT)) {
      assertThat(found(index, "plum")).isEmpty();
      assertThat(indexer.hasCaughtUp()).isFalse();

      indexer.runOnce();

      assertThat(indexer.hasCaughtUp()).isTrue();
      assertThat(found(index, "plum")).containsExactly(5001L);
    }
  }

  @Test
  void shouldIndexMessagesThatALongPassMissedBeforeCaughtUp() throws IOException {
    for (int i = 0; i < 3_000; i++) {
      store.append(OTHER, "fig");
    }
    try (SearchIndex index = new LuceneIndexDirectory(folder).open(0);
        SearchIndexer indexer =
            new SearchIndexer(
                store,
                index,
                TestJobs.unguarded(),
                InstantSource.system(),
                throttle(0),
                SEARCH_TIMEOUT)) {
      indexer.runOnce();
      store.append(ROOM, "plum");
      assertThat(indexer.hasCaughtUp()).isFalse();

      jobs.poll(SearchIndexManager.INDEXING, store.changes(), indexer::runOnce);

      await().until(indexer::hasCaughtUp);
      assertThat(found(index, "plum")).containsExactly(5001L);
    }
  }

  @Test
  void shouldPauseOnlyBrieflyAfterImportedMessagesOnABusyMachine() throws IOException {
    for (int i = 0; i < 5_000; i++) {
      store.append(ROOM, "fig ".repeat(20) + i, Instant.EPOCH);
    }
    AtomicLong paused = new AtomicLong();
    var throttle = new IndexThrottle(() -> 0.9, paused::get, paused::addAndGet);
    try (SearchIndex index = new LuceneIndexDirectory(folder).open(0);
        SearchIndexer indexer =
            new SearchIndexer(
                store,
                index,
                TestJobs.unguarded(),
                InstantSource.system(),
                throttle,
                SEARCH_TIMEOUT)) {
      indexer.runOnce();

      assertThat(index.messageCount()).isEqualTo(5_000);
      assertThat(Duration.ofNanos(paused.get()))
          .as("the pauses after two batches")
          .isLessThanOrEqualTo(IndexThrottle.MAX_PRIORITY_PAUSE.multipliedBy(2));
    }
  }

  /** Indexing pauses on a busy machine, but a search still finds every message sent before it. */
  @Test
  void shouldCatchUpWhenSearched() throws IOException {
    int count = 2_000;
    IndexThrottle throttle = throttle(0.9);
    for (int i = 1; i <= count; i++) {
      store.append(ROOM, "fig ".repeat(100) + i);
    }
    try (SearchIndex index = new LuceneIndexDirectory(folder).open(0);
        SearchIndexer indexer =
            new SearchIndexer(
                store,
                index,
                TestJobs.unguarded(),
                InstantSource.system(),
                throttle,
                SEARCH_TIMEOUT)) {
      jobs.poll(SearchIndexManager.INDEXING, store.changes(), indexer::runOnce);
      await().until(() -> index.messageCount() == count && throttle.isBusy());
      store.append(OTHER, "plum");

      indexer.onSearch();

      assertThat(found(index, "plum")).containsExactly(6001L);
    }
  }
}
