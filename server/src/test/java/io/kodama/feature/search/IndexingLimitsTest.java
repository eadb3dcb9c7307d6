package io.kodama.feature.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.store.MessagePosition;
import io.kodama.feature.search.SearchService.ClosePage;
import io.kodama.feature.search.SearchService.Order;
import io.kodama.feature.search.index.HitQuery;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.feature.search.index.SearchQueryParser;
import io.kodama.feature.search.index.lucene.LuceneIndexDirectory;
import io.kodama.model.FileId;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import io.kodama.platform.capacity.Cancellation;
import io.kodama.platform.capacity.OverloadException;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.runtime.FileTree;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the indexer does once, postpones or skips, and what searches report meanwhile. */
class IndexingLimitsTest {

  private static final RoomId ROOM = new RoomId(5);
  private static final RoomId OTHER = new RoomId(6);

  /** Fills a batch of files with few tokens. */
  private static final List<String> LONG_TEXT =
      Collections.nCopies(250, "report" + ".".repeat(990));

  private final MemorySearchStore store = new MemorySearchStore();
  private final Set<String> skipped = new HashSet<>();
  @TempDir private Path root;
  private Instant now = Instant.EPOCH;
  private volatile boolean hasDiskSpace = true;
  private SearchIndexManager indexes;

  @BeforeEach
  void start() {
    Metrics metrics = new Metrics();
    indexes =
        new SearchIndexManager(
            new LuceneIndexDirectory(root, () -> hasDiskSpace),
            store,
            TestJobs.skipping(skipped::contains),
            metrics,
            () -> now);
    indexes.start(TestJobs.manual(metrics, () -> now));
  }

  @AfterEach
  void close() {
    indexes.close();
  }

  private SearchIndex index() throws IOException {
    return ((ActiveIndex) indexes.activeIndex()).index();
  }

  private void update() throws IOException {
    indexes.index();
    index().refresh();
  }

  private ClosePage search(String query) {
    try {
      var parsed = SearchQueryParser.parse(query, ZoneOffset.UTC, now);
      return new SearchService(store, indexes)
          .searchClose(MemorySearchStore.ANN, parsed, Order.NEWEST, null, true, 10);
    } catch (IOException e) {
      return Assertions.fail(e);
    }
  }

  private MessagePosition attach(RoomId room, List<String> text, long... files) {
    MessagePosition message = store.appendFiles(room, "plum", files);
    for (long file : files) {
      store.fileTexts.put(message, new FileId(file), text);
    }
    return message;
  }

  @Test
  void shouldIndexOnlyTheTextThatChanged() throws IOException {
    MessagePosition message = attach(ROOM, List.of("minutes"), 1, 2);
    update();
    store.edit(ROOM, 1, "pear");
    update();
    indexes.close();
    start();
    List<Path> files = FileTree.list(root.resolve("lucene-5-0"), "_*");

    store.pin(ROOM, 1);
    update();

    assertThat(index().filterChanged(List.copyOf(store.room(ROOM).values()))).isEmpty();
    indexes.close();
    assertThat(FileTree.list(root.resolve("lucene-5-0"), "_*")).isEqualTo(files);
    assertThat(store.fileTexts.reads).containsExactly(1L, 2L);

    start();
    store.fileTexts.put(message, new FileId(2), List.of("budget"));
    for (String text : List.of("fig", "pear", "fig")) {
      store.edit(ROOM, 1, text);
      indexes.index();
    }
    update();

    assertThat(store.fileTexts.reads).containsExactly(1L, 2L, 2L);
    assertThat(search("fig").exact().found()).hasSize(1);
    assertThat(search("budget").close()).hasSize(1);
    assertThat(search("minutes").close().getFirst().files()).hasSize(1);
  }

  @Test
  void shouldLetOthersOvertakeAMessageWithManyFiles() throws IOException {
    attach(ROOM, LONG_TEXT, 1, 2, 3);
    store.append(OTHER, "pear");
    List<Boolean> complete = new ArrayList<>();
    store.fileTexts.onRead =
        file -> {
          if (file.value() == 1) {
            attach(OTHER, List.of("budget"), 9);
          } else if (file.value() == 3) {
            assertThat(search("budget").close()).hasSize(1);
            complete.add(search("report").isComplete());
            complete.add(search("report in:room6").isComplete());
          }
        };

    update();

    assertThat(store.fileTexts.reads).containsExactly(1L, 9L, 2L, 3L);
    assertThat(complete).containsExactly(false, true);
    assertThat(search("report").isComplete()).isTrue();
  }

  @Test
  void shouldContinueWithTheRemainingFilesAfterARestart() throws IOException {
    attach(ROOM, LONG_TEXT, 1, 2);
    store.fileTexts.onRead = _ -> hasDiskSpace = false;
    indexes.index();
    store.fileTexts.onRead = _ -> {};
    hasDiskSpace = true;
    indexes.close();
    assertThat(store.fileTexts.reads).containsExactly(1L);

    start();
    update();

    assertThat(store.fileTexts.reads).containsExactly(1L, 2L);
    assertThat(search("report").close().getFirst().files()).hasSize(2);
  }

  @Test
  void shouldSkipOnlyTheMessageOrFileThatKeepsFailing() throws IOException {
    store.append(ROOM, "plum poison");
    attach(ROOM, List.of("minutes"), 1, 2);
    skipped.add("message 5/1");
    store.fileTexts.onRead =
        file -> {
          if (file.value() == 1) {
            throw new StackOverflowError();
          }
        };
    assertThatThrownBy(indexes::index).isInstanceOf(StackOverflowError.class);

    skipped.add("file 1");
    update();

    assertThat(index().messageCount()).isEqualTo(1);
    assertThat(search("minutes").close().getFirst().files())
        .extracting(match -> match.file().value())
        .containsExactly(2L);
    assertThat(search("minutes").isComplete()).isTrue();
  }

  @Test
  void shouldSkipAMessageThatCannotBeRead() throws IOException {
    store.append(ROOM, MemorySearchStore.UNREADABLE);
    for (int i = 0; i < 150; i++) {
      store.append(ROOM, "plum");
    }
    assertThatThrownBy(indexes::index).isInstanceOf(IllegalStateException.class);

    skipped.add("stored message 5/1");
    update();

    assertThat(index().messageCount()).isEqualTo(150);
    assertThat(search("plum").isComplete()).isTrue();
  }

  @Test
  void shouldReportALagUntilTheIndexerHasCaughtUp() throws IOException {
    attach(ROOM, List.of("minutes"), 1);
    store.fileTexts.onRead =
        _ -> {
          store.append(OTHER, "pear");
          now = now.plus(IndexLag.TOLERANCE).plusMillis(1);
        };

    update();

    assertThat(search("pear").exact().found()).isEmpty();
    assertThat(search("pear").exact().isComplete()).isFalse();
    assertThat(indexes.state()).isEqualTo(ReplicaState.COMPLETE);

    update();
    now = now.plusSeconds(3_600);
    store.append(OTHER, "fig");

    assertThat(search("pear").exact().found()).hasSize(1);
    assertThat(search("pear").isComplete()).isTrue();
  }

  @Test
  void shouldWriteNothingWhileTheDiskIsLow() throws IOException {
    store.append(ROOM, "plum");
    indexes.index();
    store.append(ROOM, "plum in the buffer");
    indexes.index();
    hasDiskSpace = false;
    List<Path> files = FileTree.list(root.resolve("lucene-5-0"), "*");

    attach(ROOM, List.of("minutes"), 1);
    now = now.plusSeconds(3_600);
    indexes.index();
    indexes.maintain();

    assertThat(search("plum").exact().found()).hasSize(1);
    assertThat(search("plum").isComplete()).isFalse();
    assertThat(indexes.problem().orElseThrow()).contains("paused");
    assertThat(FileTree.list(root.resolve("lucene-5-0"), "*")).isEqualTo(files);
    assertThat(store.indexed).isEqualTo(2);

    hasDiskSpace = true;
    update();

    assertThat(search("plum").exact().found()).hasSize(3);
    assertThat(search("minutes").close()).hasSize(1);
    assertThat(search("plum").isComplete()).isTrue();
    assertThat(indexes.problem()).isEmpty();
  }

  @Test
  void shouldEndACancelledQueryInsideTheIndex() throws IOException {
    store.append(ROOM, "plum");
    update();
    SearchIndex index = index();
    var parsed = SearchQueryParser.parse("plum", ZoneOffset.UTC, now);
    var criteria =
        SearchFilterResolver.resolve(store, MemorySearchStore.ANN, parsed).getFirst().selection();
    Cancellation client = new Cancellation();
    client.cancel();

    for (HitQuery query :
        List.of(
            HitQuery.highestIds(List.of(criteria), new MessageId(Long.MAX_VALUE), 1),
            HitQuery.close(criteria, new HitQuery.Close(false, Set.of(), List.of()), 1))) {
      assertThat(client.call(() -> Assertions.catchThrowable(() -> query.runOn(index, true))))
          .isInstanceOf(OverloadException.class);
    }
  }
}
