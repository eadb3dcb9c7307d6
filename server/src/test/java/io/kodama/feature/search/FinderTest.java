package io.kodama.feature.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.Fuzz;
import io.kodama.feature.search.Finder.Order;
import io.kodama.feature.search.Finder.Page;
import io.kodama.feature.search.Indexes.Answering;
import io.kodama.feature.search.index.QueryReader;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.feature.search.index.SearchQuery;
import io.kodama.feature.search.index.lucene.LuceneShelf;
import io.kodama.model.RoomId;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests search from the query parser, through a real index, to the matches in a message. */
class FinderTest {

  private static final RoomId ROOM = new RoomId(5);
  private static final RoomId OTHER = new RoomId(6);

  @TempDir private Path folder;
  private final MemorySearchStore store = new MemorySearchStore();

  private interface Searches {
    void run(Finder finder) throws IOException;
  }

  /** Indexes the messages and everything else in the store, then runs the searches. */
  private void with(List<String> messages, Searches searches) throws IOException {
    messages.forEach(text -> store.say(ROOM, text));
    try (SearchIndex index = new LuceneShelf(folder).open(0);
        Indexer indexer =
            new Indexer(store, index, new Pace(() -> 0, () -> 0, _ -> {}), Duration.ZERO)) {
      indexer.work();
      searches.run(new Finder(store, () -> new Answering(index, true)));
    }
  }

  private static SearchQuery parse(String query) {
    return QueryReader.read(query, ZoneOffset.UTC, Instant.EPOCH);
  }

  private static Page page(Finder finder, String query, Order order) throws IOException {
    return finder.find(MemorySearchStore.ANN, parse(query), order, null, 500);
  }

  private static List<String> texts(Page page) {
    return page.found().stream().map(found -> found.message().content()).toList();
  }

  private static List<String> found(Finder finder, String query) throws IOException {
    return texts(page(finder, query, Order.NEWEST));
  }

  /** Returns the messages that were found, with their matches in «». */
  private static List<String> marked(Finder finder, String query) throws IOException {
    return page(finder, query, Order.NEWEST).found().stream()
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
    with(
        pastes.stream().map(paste -> "see `" + paste + "` here").toList(),
        finder -> {
          for (String paste : pastes) {
            String message = "see `" + paste + "` here";
            for (String query :
                List.of(paste, paste.replaceAll("\\s+", " "), "in:room5 from:ann " + paste)) {
              assertThat(found(finder, query)).as(query).contains(message);
            }
            assertThat(texts(page(finder, paste, Order.BEST))).startsWith(message);
            assertThat(found(finder, "from:nobody " + paste)).as(paste).isEmpty();
          }
          assertThat(found(finder, "from:mailer bounced has:file in:room5")).hasSize(1);
          assertThat(marked(finder, "RM -rf bui")).containsExactly("see `«rm -rf bui»ld` here");
          assertThat(found(finder, "find module \"a/")).hasSize(1);
          assertThat(found(finder, "rejected from:10.0.0.1 in:et")).hasSize(1);
          assertThat(found(finder, "--force git")).hasSize(1);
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
        Stream.generate(() -> "q" + Fuzz.text(random, tokens, 10))
            .map(query -> random.nextBoolean() ? query : Fuzz.pick(random, tokens) + query)
            .filter(query -> !parse(query).isEmpty())
            .limit(200)
            .toList();
    with(
        queries.stream().map(query -> "( " + query + " )").toList(),
        finder -> {
          for (String query : queries) {
            assertThat(found(finder, query)).as(query).contains("( " + query + " )");
          }
        });
  }

  @Test
  void shouldStillExcludeWordsAndApplyFilters() throws IOException {
    store.say(OTHER, "plum in room6");
    store.say(OTHER, "plum in:(room5)");
    with(
        List.of("plum pie", "plum-pie", "plum - pie", "plum (-pie)", "plum jam", "say \"cafe\""),
        finder -> {
          assertThat(found(finder, "plum -pie in:room5")).containsExactly("plum jam");
          assertThat(found(finder, "plum in:room5")).hasSize(5);
          assertThat(found(finder, "-pie")).doesNotContain("plum-pie", "plum pie");
          assertThat(found(finder, "\"café")).isEmpty();
        });
  }

  @Test
  void shouldNotLoadMessagesThatOnlyResembleTheQuery() throws IOException {
    store.say(ROOM, "new shoes");
    with(
        Collections.nCopies(100, "new york, new-york, java.util.ArrayList"),
        finder -> {
          assertThat(found(finder, "new -york")).containsExactly("new shoes");
          assertThat(found(finder, "java.util.List")).isEmpty();
          assertThat(store.loaded).isEqualTo(1);
        });
  }

  @Test
  void shouldFindPartsOfIdentifiers() throws IOException {
    with(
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
        finder -> {
          assertThat(marked(finder, "2.14.1")).containsExactly("v«2.14.1»");
          assertThat(marked(finder, "2.14")).containsExactly("v«2.14».1");
          assertThat(marked(finder, "pointerexception"))
              .containsExactly("java.lang.Null«PointerException»");
          assertThat(marked(finder, "user_id")).containsExactly("get_«user_id»");
          assertThat(marked(finder, "userId")).containsExactly("get«UserId»");
          assertThat(marked(finder, "1234")).containsExactly("INV«1234»", "JIRA-«1234»");
          assertThat(marked(finder, "Server.java:42"))
              .containsExactly("src/main/HTTP«Server.java:42»");
          assertThat(marked(finder, "poi")).containsExactly("java.lang.Null«Poi»nterException");
          assertThat(found(finder, "ointer")).isEmpty();
          assertThat(found(finder, "\"1234\"")).containsExactly("JIRA-1234");
          assertThat(found(finder, "java -exception"))
              .containsExactly("src/main/HTTPServer.java:42");
        });
  }

  @Test
  void shouldAnswerFromAnIndexOfThePreviousFormatUntilItIsRebuilt() throws IOException {
    // In lower case, the identifier gets the tokens that the previous format had for it.
    with(List.of("nullpointerexception"), _ -> {});
    Path previous = Files.move(folder.resolve("lucene-2-0"), folder.resolve("lucene-1-0"));
    store.rooms.clear();
    store.say(ROOM, "NullPointerException");
    store.pause(); // Prevents any index from catching up.

    try (Indexes indexes = Indexes.open(new LuceneShelf(folder), store, new Metrics())) {
      Finder finder = new Finder(store, indexes::answering);
      Page meanwhile = page(finder, "nullpointer", Order.NEWEST);
      store.resume();
      assertThat(texts(meanwhile)).containsExactly("NullPointerException");
      assertThat(meanwhile.isComplete()).isFalse();

      await()
          .untilAsserted(
              () -> {
                indexes.watch();
                assertThat(page(finder, "pointer", Order.NEWEST).isComplete()).isTrue();
                assertThat(found(finder, "pointer")).hasSize(1);
                assertThat(previous).doesNotExist();
              });
    }
  }
}
