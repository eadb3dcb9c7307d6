package io.kodama.feature.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.Fuzz;
import io.kodama.docs.LanguageSamples;
import io.kodama.feature.search.SearchService.Order;
import io.kodama.feature.search.SearchService.Page;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.feature.search.index.SearchQuery;
import io.kodama.feature.search.index.SearchQueryParser;
import io.kodama.feature.search.index.lucene.LuceneIndexDirectory;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests search from the query parser, through a real index, to the matches in a message. */
class SearchServiceTest {

  private static final RoomId ROOM = new RoomId(5);
  private static final RoomId OTHER = new RoomId(6);

  @TempDir private Path folder;
  private final MemorySearchStore store = new MemorySearchStore();

  private interface Searches {
    void run(SearchService search) throws IOException;
  }

  /** Indexes the messages and everything else in the store, then runs the searches. */
  private void withIndexed(List<String> messages, Searches searches) throws IOException {
    messages.forEach(text -> store.append(ROOM, text));
    try (SearchIndex index = new LuceneIndexDirectory(folder).open(0);
        SearchIndexer indexer =
            new SearchIndexer(
                store,
                index,
                TestJobs.unguarded(),
                InstantSource.system(),
                new IndexThrottle(() -> 0, () -> 0, _ -> {}),
                Duration.ZERO)) {
      indexer.runOnce();
      searches.run(
          new SearchService(
              store,
              () -> new IndexGeneration(0, index, indexer).beginSearch(SearchLimits.forQueries())));
    }
  }

  private static SearchQuery parse(String query) {
    return SearchQueryParser.parse(query, ZoneOffset.UTC, Instant.EPOCH);
  }

  private static Page page(SearchService search, String query, Order order) throws IOException {
    return search.search(MemorySearchStore.ANN, parse(query), order, null, 500);
  }

  private static List<String> texts(Page page) {
    return page.found().stream().map(found -> found.message().content()).toList();
  }

  private static List<String> found(SearchService search, String query) throws IOException {
    return texts(page(search, query, Order.NEWEST));
  }

  /** Returns the messages that were found, with their matches in «». */
  private static List<String> marked(SearchService search, String query) throws IOException {
    return page(search, query, Order.NEWEST).found().stream()
        .map(
            found -> {
              StringBuilder text = new StringBuilder(found.message().content());
              found
                  .matches()
                  .reversed()
                  .forEach(span -> text.insert(span.to(), '»').insert(span.from(), '«'));
              return text.toString();
            })
        .toList();
  }

  @Test
  void shouldPageByTimeThenId() throws IOException {
    Random random = new Random(1);
    for (int i = 0; i < 300; i++) {
      store.append(
          i % 2 == 0 ? ROOM : OTHER, "launch " + i, Instant.ofEpochSecond(random.nextInt(-5, 30)));
    }
    List<String> expected =
        store.rooms.values().stream()
            .flatMap(room -> room.values().stream())
            .sorted(
                Comparator.comparing(Message::timestamp)
                    .thenComparing(Message::messageId)
                    .reversed())
            .map(Message::content)
            .toList();
    withIndexed(
        List.of(),
        search -> {
          List<String> found = new ArrayList<>();
          String cursor = null;
          do {
            Page page =
                search.search(MemorySearchStore.ANN, parse("launch"), Order.NEWEST, cursor, 7);
            found.addAll(texts(page));
            cursor = page.nextCursor();
          } while (cursor != null);
          assertThat(found).isEqualTo(expected);
        });
  }

  @Test
  void shouldFindPastedText() throws IOException {
    List<String> pastes =
        List.of(
            "tar -xzf seeds.tgz",
            "rm -rf build",
            "git push --force",
            "x -1",
            "Error: cannot find module \"a/b\"",
            "expected “}” but got \"",
            "rejected from:10.0.0.1 in:eth0 -v",
            "from:mailer bounced has:file",
            "in:queue",
            "curl -sS https://example.com/a?b=-1",
            "-Xmx2g -jar app.jar",
            "make -j4\r\n\tError 2\n-bash: exit",
            "削除は rm -rf で",
            IntStream.range(0, 150).mapToObj(i -> "-o" + i).collect(Collectors.joining(" ")));
    withIndexed(
        pastes.stream().map(paste -> "see `" + paste + "` here").toList(),
        search -> {
          for (String paste : pastes) {
            String message = "see `" + paste + "` here";
            for (String query :
                List.of(paste, paste.replaceAll("\\s+", " "), "in:room5 from:ann " + paste)) {
              assertThat(found(search, query)).as(query).contains(message);
            }
            assertThat(texts(page(search, paste, Order.BEST))).startsWith(message);
            assertThat(found(search, "from:nobody " + paste)).as(paste).isEmpty();
          }
          assertThat(found(search, "from:mailer bounced has:file in:room5")).hasSize(1);
          assertThat(marked(search, "RM -rf bui")).containsExactly("see `«rm -rf bui»ld` here");
          assertThat(found(search, "find module \"a/")).hasSize(1);
          assertThat(found(search, "rejected from:10.0.0.1 in:et")).hasSize(1);
          assertThat(found(search, "--force git")).hasSize(1);
        });
  }

  @Test
  void shouldFindEveryMessageThatContainsTheQuery() throws IOException {
    List<String> tokens =
        List.of(
            " ",
            " ",
            " ",
            "\n",
            "-",
            " -",
            "－",
            "\"",
            "“",
            ":",
            "：",
            "/",
            ".",
            "+",
            "a",
            "Bc",
            "12",
            "word",
            "é",
            "ß",
            "½",
            "e\u0301",
            "❤\ufe0f",
            "桜",
            "ｶﾞ",
            "👍",
            " from:",
            " in:",
            " has:file ",
            " after:today ");
    Random random = new Random(1);
    List<String> queries =
        Stream.generate(() -> "q" + Fuzz.randomText(random, tokens, 10))
            .map(query -> random.nextBoolean() ? query : Fuzz.pick(random, tokens) + query)
            .filter(query -> !parse(query).isEmpty())
            .limit(200)
            .toList();
    withIndexed(
        queries.stream().map(query -> "( " + query + " )").toList(),
        search -> {
          for (String query : queries) {
            assertThat(found(search, query)).as(query).contains("( " + query + " )");
          }
        });
  }

  @Test
  void shouldStillExcludeWordsAndApplyFilters() throws IOException {
    store.append(OTHER, "plum in room6");
    store.append(OTHER, "plum in:(room5)");
    withIndexed(
        List.of("plum pie", "plum-pie", "plum - pie", "plum (-pie)", "plum jam", "say \"cafe\""),
        search -> {
          assertThat(found(search, "plum -pie in:room5")).containsExactly("plum jam");
          assertThat(found(search, "plum in:room5")).hasSize(5);
          assertThat(found(search, "-pie")).doesNotContain("plum-pie", "plum pie");
          assertThat(found(search, "\"café")).isEmpty();
        });
  }

  @Test
  void shouldNotLoadMessagesThatOnlyResembleTheQuery() throws IOException {
    store.append(ROOM, "new shoes");
    withIndexed(
        Collections.nCopies(100, "new york, new-york, java.util.ArrayList"),
        search -> {
          assertThat(found(search, "new -york")).containsExactly("new shoes");
          assertThat(found(search, "java.util.List")).isEmpty();
          assertThat(store.loaded).isEqualTo(1);
        });
  }

  @Test
  void shouldFindPartsOfIdentifiers() throws IOException {
    withIndexed(
        List.of(
            "v2.14.1",
            "12.14 and 2.5.14",
            "java.lang.NullPointerException",
            "get_user_id",
            "getUserId",
            "JIRA-1234",
            "INV1234",
            "51234 ab1234cd",
            "src/main/HTTPServer.java:42"),
        search -> {
          assertThat(marked(search, "2.14.1")).containsExactly("v«2.14.1»");
          assertThat(marked(search, "2.14")).containsExactly("v«2.14».1");
          assertThat(marked(search, "pointerexception"))
              .containsExactly("java.lang.Null«PointerException»");
          assertThat(marked(search, "user_id")).containsExactly("get_«user_id»");
          assertThat(marked(search, "userId")).containsExactly("get«UserId»");
          assertThat(marked(search, "1234")).containsExactly("INV«1234»", "JIRA-«1234»");
          assertThat(marked(search, "Server.java:42"))
              .containsExactly("src/main/HTTP«Server.java:42»");
          assertThat(marked(search, "poi")).containsExactly("java.lang.Null«Poi»nterException");
          assertThat(found(search, "ointer")).isEmpty();
          assertThat(found(search, "\"1234\"")).containsExactly("JIRA-1234");
          assertThat(found(search, "java -exception"))
              .containsExactly("src/main/HTTPServer.java:42");
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"lucene-1-0", "lucene-2-0", "lucene-2-7", "lucene-3-0", "lucene-4-0"})
  void shouldServePreviousIndexFormatUntilRebuilt(String name) throws IOException {
    // In lower case, the identifier gets the tokens that the previous format had for it.
    withIndexed(List.of("nullpointerexception"), _ -> {});
    Path previous = Files.move(folder.resolve("lucene-5-0"), folder.resolve(name));
    store.rooms.clear();
    store.append(ROOM, "NullPointerException");

    try (SearchIndexManager indexes =
        new SearchIndexManager(
            new LuceneIndexDirectory(folder),
            store,
            TestJobs.unguarded(),
            new Metrics(),
            InstantSource.system())) {
      indexes.start(TestJobs.manual(new Metrics(), InstantSource.system()));
      SearchService search = new SearchService(store, indexes);
      Page duringRebuild = page(search, "nullpointer", Order.NEWEST);

      assertThat(texts(duringRebuild)).containsExactly("NullPointerException");
      assertThat(duringRebuild.isComplete()).isFalse();

      await()
          .untilAsserted(
              () -> {
                indexes.maintain();
                indexes.index();
                assertThat(page(search, "pointer", Order.NEWEST).isComplete()).isTrue();
                assertThat(found(search, "pointer")).hasSize(1);
                assertThat(found(search, "poi")).hasSize(1);
                assertThat(previous).doesNotExist();
              });
    }
  }

  @ParameterizedTest
  @MethodSource(LanguageSamples.SOURCE + "search")
  void shouldSearchInEachLanguage(String query, String sample) throws IOException {
    List<String> expected =
        sample.contains("[") ? List.of(sample.replace('[', '«').replace(']', '»')) : List.of();
    withIndexed(
        List.of(LanguageSamples.unmarked(sample)),
        search -> assertThat(marked(search, query)).as(query).isEqualTo(expected));
  }

  @Test
  void shouldRankWholeWordsAboveCompounds() throws IOException {
    List<String> messages = List.of("Der Schlauch", "Der Gartenschlauch");
    withIndexed(
        messages,
        search -> assertThat(texts(page(search, "schlauch", Order.BEST))).isEqualTo(messages));
  }

  @Test
  void shouldReadBracketsAsQuotesOnlyAtStartOfTerm() {
    SearchQuery query = parse("「a b」 in:企画「春」");

    assertThat(query.phrases()).isEqualTo(parse("\"a b\"").phrases());
    assertThat(query.filters())
        .extracting(SearchQuery.Filter::condition)
        .containsExactly(new SearchQuery.Condition.In("企画「春」"));
  }
}
