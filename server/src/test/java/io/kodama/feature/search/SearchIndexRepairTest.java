package io.kodama.feature.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.feature.search.SearchService.Order;
import io.kodama.feature.search.SearchService.Page;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.feature.search.index.SearchQueryParser;
import io.kodama.feature.search.index.lucene.LuceneIndexDirectory;
import io.kodama.model.RoomId;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.runtime.FileTree;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Damages a real index, and runs the manager's jobs step by step. */
@Tag("system")
class SearchIndexRepairTest {

  private static final RoomId ROOM = new RoomId(5);

  private final MemorySearchStore store = new MemorySearchStore();
  private Instant now = Instant.EPOCH;
  private Path root;
  private Path folder;
  private SearchIndexManager indexes;

  enum Damage {
    FLIPPED,
    TRUNCATED,
    DELETED;

    void applyTo(Path path) throws IOException {
      try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
        long middle = file.length() / 2;
        switch (this) {
          case FLIPPED -> {
            file.seek(middle);
            int original = file.read();
            file.seek(middle);
            file.write(~original);
          }
          case TRUNCATED -> file.setLength(middle);
          case DELETED -> Files.delete(path);
        }
      }
    }
  }

  @BeforeEach
  void createIndex(@TempDir Path temporary) {
    root = temporary.resolve("search");
    folder = root.resolve("lucene-5-0");
    store.append(ROOM, "plum");
    start();
    indexes.index();
    indexes.close();
    start();
    indexes.maintain();
    assertThat(indexes.problem()).isEmpty();
  }

  @AfterEach
  void close() {
    indexes.close();
  }

  private void start() {
    Metrics metrics = new Metrics();
    indexes =
        new SearchIndexManager(
            new LuceneIndexDirectory(root), store, TestJobs.unguarded(), metrics, () -> now);
    indexes.start(TestJobs.manual(metrics, () -> now));
  }

  private Page search() throws IOException {
    return new SearchService(store, indexes)
        .search(
            MemorySearchStore.ANN,
            SearchQueryParser.parse("plum", ZoneOffset.UTC, now),
            Order.NEWEST,
            null,
            10);
  }

  private Path file(String glob) throws IOException {
    return FileTree.list(folder, glob).getFirst();
  }

  private void assertRepairs() throws IOException {
    indexes.maintain();
    assertThat(indexes.problem()).isPresent();
    assertThat(search().isComplete()).isFalse();
    assertCatchesUp();
  }

  private void assertCatchesUp() throws IOException {
    indexes.index();
    indexes.maintain();
    assertThat(indexes.problem()).isEmpty();
    assertThat(search().isComplete()).isTrue();
    assertThat(search().found()).hasSize(store.room(ROOM).size());
  }

  @ParameterizedTest
  @EnumSource
  void shouldRepairDamageAtStartup(Damage damage) throws IOException {
    for (String glob : List.of("write.lock", "*.cfs", "*.cfe", "*.si", "segments_*")) {
      indexes.close();
      damage.applyTo(file(glob));
      start();
      indexes.maintain();
      assertThat(search().isComplete()).isFalse();
      assertCatchesUp();
    }
  }

  @ParameterizedTest
  @EnumSource
  void shouldRepairDamageWhileRunning(Damage damage) throws IOException {
    for (String glob : List.of("*.cfs", "segments_*")) {
      damage.applyTo(file(glob));
      assertRepairs();
    }
  }

  @Test
  void shouldRecreateDirectoryThatIsDeletedWhileRunning() throws IOException {
    FileTree.delete(root);
    assertRepairs();
  }

  /** Like a failing disk, changes neither the size nor the modification time. */
  private void corruptSilently() throws IOException {
    Path file = file("*.cfs");
    FileTime modified = Files.getLastModifiedTime(file);
    byte[] garbage = new byte[(int) Files.size(file)];
    Arrays.fill(garbage, (byte) 0x7f);
    Files.write(file, garbage, StandardOpenOption.WRITE);
    Files.setLastModifiedTime(file, modified);
    indexes.maintain();
    assertThat(indexes.problem()).isEmpty();
  }

  @Test
  void shouldFindSilentCorruptionDaily() throws IOException {
    corruptSilently();
    now = now.plus(SearchIndexManager.FULL_CHECK_INTERVAL);
    assertRepairs();
  }

  @Test
  void shouldFindSilentCorruptionBySearching() throws IOException {
    corruptSilently();
    assertThatThrownBy(this::search).isInstanceOf(IOException.class);
    assertRepairs();
  }

  @Test
  void shouldFindSilentCorruptionByMerging() throws IOException {
    corruptSilently();
    SearchIndex index = ((ActiveIndex) indexes.activeIndex()).index();
    await()
        .pollInterval(Duration.ofMillis(1))
        .ignoreExceptions()
        .until(
            () -> {
              if (index.writeFailure().isPresent()) {
                return true;
              }
              index.add(store.room(ROOM).values());
              index.refresh();
              return false;
            });
    assertRepairs();
  }

  /** Occupies the names of the next commits, so that each fails as on a full disk. */
  private void failCommits() throws IOException {
    for (int i = 1; i < 10; i++) {
      Files.createDirectories(folder.resolve("pending_segments_" + i));
    }
  }

  @Test
  void shouldKeepServingAndReportOneProblemUntilWritesSucceed() throws IOException {
    store.append(ROOM, "plum jam");
    now = now.plus(Duration.ofMinutes(2));
    for (int i = 0; i < 2; i++) {
      failCommits();
      indexes.index();
      indexes.maintain();
      assertThat(indexes.problem().orElseThrow()).contains("search.dir");
      assertThat(search().found()).isNotEmpty();
    }
    now = now.plus(SearchIndexManager.REOPEN_INTERVAL);
    assertRepairs();
  }

  @Test
  void shouldOpenDirectoryThatWasUnusableAtStartup() throws IOException {
    indexes.close();
    FileTree.delete(root);
    Files.createFile(root);
    start();
    assertThat(indexes.problem().orElseThrow()).contains(root.toString());
    assertThatThrownBy(this::search).isInstanceOf(IOException.class);

    Files.delete(root);
    assertRepairs();
  }

  @Test
  void shouldNotDeleteTheIndexOfAnotherProcess() throws IOException {
    try (var _ = indexes) {
      start();
      indexes.maintain();
      assertThat(indexes.problem()).isPresent();
      assertThat(file("*.cfs")).exists();
    }
    assertRepairs();
  }

  @Test
  void shouldRebuildAfterRestoreAndDeleteAbandonedGenerations() throws IOException {
    indexes.close();
    Files.move(folder, root.resolve("lucene-5-7"));
    Files.createDirectory(root.resolve("lucene-5-8"));
    start();
    indexes.maintain();
    indexes.maintain();
    assertThat(FileTree.list(root, "*")).containsExactly(folder);
    assertThat(folder).isDirectoryContaining("glob:**.cfs");
  }
}
