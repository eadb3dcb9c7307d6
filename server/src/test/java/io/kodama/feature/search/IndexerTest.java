package io.kodama.feature.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.feature.search.index.Phrase;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.feature.search.index.SearchIndex.Hit;
import io.kodama.feature.search.index.SearchIndex.Selection;
import io.kodama.feature.search.index.lucene.LuceneShelf;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IndexerTest {

  private static final RoomId ROOM = new RoomId(5);
  private static final RoomId OTHER = new RoomId(6);
  private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(60);

  @TempDir private Path folder;
  private final MemorySearchStore store = new MemorySearchStore();

  private static List<Long> found(SearchIndex index, String word) throws IOException {
    Selection selection =
        new Selection(
            Set.of(ROOM, OTHER),
            List.of(new Phrase(word, false)),
            List.of(),
            null,
            Set.of(),
            null,
            null,
            Set.of(),
            Set.of());
    return index.newest(List.of(selection), new MessageId(Long.MAX_VALUE), 20).stream()
        .map(Hit::messageId)
        .map(MessageId::value)
        .toList();
  }

  /** Returns a throttle whose pauses take no real time. */
  private static Pace pace(double load) {
    AtomicLong nanos = new AtomicLong();
    return new Pace(() -> load, nanos::get, nanos::addAndGet);
  }

  private void with(Work work) throws IOException {
    try (SearchIndex index = new LuceneShelf(folder).open(0);
        Indexer indexer = new Indexer(store, index, pace(0), SEARCH_TIMEOUT)) {
      indexer.work();
      work.on(index);
    }
  }

  private interface Work {
    void on(SearchIndex index) throws IOException;
  }

  @Test
  void shouldGoOnWhereItStopped() throws IOException {
    store.say(ROOM, "apple pie");
    store.say(ROOM, "apple juice");
    store.say(OTHER, "りんごのapple");
    with(index -> assertThat(found(index, "apple")).containsExactly(6001L, 5002L, 5001L));
    store.edit(ROOM, 1, "pear pie");
    store.delete(OTHER, 1);
    store.say(ROOM, "apple cake");
    with(
        index -> {
          assertThat(found(index, "apple")).containsExactly(5003L, 5002L);
          assertThat(found(index, "pear")).containsExactly(5001L);
          assertThat(index.messages()).isEqualTo(3);
        });
  }

  @Test
  void shouldFollowAStoreThatWentBack() throws IOException {
    store.say(ROOM, "plum one");
    store.say(ROOM, "plum two");
    store.say(OTHER, "plum three");
    with(index -> assertThat(found(index, "plum")).hasSize(3));
    store.rooms.remove(OTHER);
    store.room(ROOM).remove(2L);
    with(index -> assertThat(found(index, "plum")).containsExactly(5001L));
  }

  /** Uses more messages than one batch, with changes to messages that are read first or last. */
  @Test
  void shouldTakeInALongPast() throws IOException {
    int many = 6_000;
    for (int i = 1; i <= many; i++) {
      store.say(i % 3 == 0 ? OTHER : ROOM, "fig " + i);
    }
    for (long seq : new long[] {1, 2_600, 4_000}) {
      store.edit(ROOM, seq, "date " + seq);
    }
    store.delete(OTHER, 2_000);
    with(
        index -> {
          assertThat(index.messages()).isEqualTo(many - 1);
          assertThat(found(index, "date")).containsExactly(9_000L, 7_600L, 5_001L);
          assertThat(found(index, "5998")).hasSize(1);
          assertThat(found(index, "6000")).isEmpty();
        });
  }

  /** Indexing pauses on a busy machine, but a search still finds every message sent before it. */
  @Test
  void shouldCatchUpForWhoeverSearches() throws IOException {
    int many = 2_000;
    Pace pace = pace(0.9);
    for (int i = 1; i <= many; i++) {
      store.say(ROOM, "fig ".repeat(100) + i);
    }
    try (SearchIndex index = new LuceneShelf(folder).open(0);
        Indexer indexer = new Indexer(store, index, pace, SEARCH_TIMEOUT)) {
      indexer.start();
      await().until(() -> index.messages() == many && pace.isBusy());
      store.say(OTHER, "plum");

      indexer.searched();

      assertThat(found(index, "plum")).containsExactly(6001L);
    }
  }
}
