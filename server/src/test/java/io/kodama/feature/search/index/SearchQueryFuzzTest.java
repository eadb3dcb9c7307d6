package io.kodama.feature.search.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.feature.search.index.Phrase.SearchableText;
import io.kodama.feature.search.index.SearchIndex.Criteria;
import io.kodama.feature.search.index.SearchIndex.Hit;
import io.kodama.feature.search.index.lucene.LuceneIndexDirectory;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Property tests of search queries, from the parser to a real index, under the resource caps of
 * {@link Fuzz}.
 */
@Tag("system")
class SearchQueryFuzzTest {

  private static final int MAX_QUERY_LENGTH = 1_000;
  private static final int MESSAGES = 50;
  private static final ZoneId ZONE = ZoneId.of("Asia/Tokyo");
  private static final Instant NOW = Instant.parse("2026-05-01T00:00:00Z");
  private static final RoomId ROOM = new RoomId(1);
  private static final MessageId NEWEST = new MessageId(Long.MAX_VALUE);

  /** Query syntax, letters that folding expands or removes, and boundary dates. */
  private static final List<String> TOKENS =
      List.of(
          " ",
          "\u3000",
          "\n",
          "\"",
          "“",
          "-",
          "－",
          ":",
          "：",
          ",",
          "@",
          "#",
          "*",
          "\\",
          "a",
          "a ",
          "a-b ",
          "-a ",
          "\"a\" ",
          "Hello",
          "İ",
          "ß",
          "桜",
          "桜 ",
          "𠮷",
          "ｶﾞ",
          "ﾞ",
          "\u0301",
          "\u200d",
          "\ufe0f",
          "👍",
          "ﷺ",
          "㌀",
          "½ ",
          "from:",
          "in:",
          "in:\"",
          "has:",
          "has:file ",
          "before:",
          "after:",
          "today",
          "0000-01-01",
          "9999-12-31",
          "2-29",
          "13/45",
          "2026年5月");

  private static final List<String> WORDS =
      List.of("cherry", "Blossom", "東京都", "さくら", "ｻｸﾗ", "𠮷野家", "café", "v2.1", "한국어", "x");

  private final LuceneIndexDirectory shelf;
  private SearchIndex index;

  SearchQueryFuzzTest(@TempDir Path folder) throws IOException {
    shelf = new LuceneIndexDirectory(folder);
    index = shelf.open(1);
  }

  @AfterEach
  void close() throws IOException {
    index.close();
  }

  private static SearchQuery parse(String text) {
    return SearchQueryParser.parse(text, ZONE, NOW);
  }

  /** Indexes the texts as seq 1, 2, … and reopens the index, so that the next search sees them. */
  private void store(List<String> contents) throws IOException {
    for (int seq = 1; seq <= contents.size(); seq++) {
      MessageId id = new MessageId(seq);
      String content = contents.get(seq - 1);
      index.add(
          List.of(
              new Message(ROOM, seq, id, new UserId(1), new UUID(0, seq), "text", content, NOW)));
    }
    index.commit(new IndexCheckpoints());
    index.close();
    index = shelf.open(1);
  }

  private List<Hit> search(SearchQuery query) throws IOException {
    Criteria selection =
        new Criteria(
            Set.of(ROOM),
            query.phrases(),
            query.without(),
            null,
            Set.of(),
            null,
            null,
            Set.of(),
            Set.of(),
            null);
    List<Hit> hits = index.searchNewest(List.of(selection), NEWEST, null, MESSAGES);
    assertThat(index.searchByRelevance(List.of(selection), new MessageId(MESSAGES), 0, MESSAGES))
        .hasSameElementsAs(hits);
    return hits;
  }

  /** Parses and runs a query, and checks that its matches are within the text. */
  private void run(String query, String content) throws IOException {
    SearchQuery parsed = parse(query);
    SearchableText searchable = new SearchableText(content);
    for (Phrase phrase : parsed.phrases()) {
      assertThat(query).contains(phrase.text());
      assertThat(phrase.findIn(searchable))
          .allMatch(
              span -> 0 <= span.from() && span.from() < span.to() && span.to() <= content.length());
    }
    search(parsed);
  }

  @Test
  void shouldRunAnyQuery() throws IOException {
    String content = String.join("", TOKENS);
    store(List.of(content));

    Fuzz.forEachSeed(random -> run(Fuzz.randomText(random, TOKENS, 30), content));
  }

  @Test
  void shouldRunTheLongestRepetitions() throws IOException {
    String content = String.join("", TOKENS);
    store(List.of(content));

    Fuzz.forEachRepetition(TOKENS, MAX_QUERY_LENGTH, query -> run(query, content));
  }

  @Test
  void shouldParseInLinearTime() {
    Fuzz.forEachRepetition(TOKENS, 100 * MAX_QUERY_LENGTH, SearchQueryFuzzTest::parse);
  }

  @Test
  void shouldKeepEveryDistinctWord() {
    Fuzz.forEachSeed(
        random -> {
          List<String> words =
              IntStream.range(0, random.nextInt(200)).mapToObj(i -> "w" + i).toList();

          SearchQuery query = parse(String.join(" ", words) + " " + String.join(" ", words));

          assertThat(query.phrases()).extracting(Phrase::text).isEqualTo(words);
        });
  }

  @Test
  void shouldFindAndExcludeMessageByAnyOfItsWords() throws IOException {
    Random seeded = new Random(1);
    List<List<String>> messages = new ArrayList<>();
    for (int i = 0; i < MESSAGES; i++) {
      messages.add(Stream.generate(() -> Fuzz.pick(seeded, WORDS)).limit(1 + i % 7).toList());
    }
    store(messages.stream().map(words -> String.join(" ", words)).toList());

    Fuzz.forEachSeed(
        random -> {
          int position = random.nextInt(MESSAGES);
          String content = String.join(" ", messages.get(position));
          String word = Fuzz.pick(random, messages.get(position));
          SearchableText searchable = new SearchableText(content);

          for (String query : List.of(word, '"' + word + '"', content, '"' + content + '"')) {
            assertThat(search(parse(query)))
                .as("%s in %s", query, content)
                .extracting(Hit::seq)
                .contains(position + 1L);
            assertThat(parse(query).phrases())
                .noneMatch(phrase -> phrase.findIn(searchable).isEmpty());
          }
          assertThat(parse("-" + word).without().getFirst().findIn(searchable)).isNotEmpty();
        });
  }
}
