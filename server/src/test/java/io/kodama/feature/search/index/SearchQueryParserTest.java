package io.kodama.feature.search.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.feature.search.index.SearchQuery.Condition;
import io.kodama.feature.search.index.SearchQuery.Filter;
import io.kodama.feature.search.index.SearchQuery.Kind;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchQueryParserTest {

  private static final ZoneId TOKYO = ZoneId.of("Asia/Tokyo");
  private static final Instant NOW = Instant.parse("2026-12-05T20:00:00Z"); // December 6 in Tokyo.

  private static SearchQuery parse(String text) {
    return SearchQueryParser.parse(text, TOKYO, NOW);
  }

  @Test
  void shouldParseWordsQuotesAndFilters() {
    SearchQuery query = parse("花見　\"just so\" -rain from:@ann ｉｎ：\"春 花見\" -has:file");
    assertThat(query.phrases())
        .containsExactly(new Phrase("花見", false), new Phrase("just so", true));
    assertThat(query.without()).containsExactly(new Phrase("rain", false));
    assertThat(query.filters())
        .containsExactly(
            new Filter(new Condition.From("@ann"), true),
            new Filter(new Condition.In("春 花見"), true),
            new Filter(new Condition.Has(Kind.FILE), false));
  }

  @ParameterizedTest
  @CsvSource({
    "2026-12-01, 2026-11-30T15:00:00Z",
    "12/1, 2026-11-30T15:00:00Z",
    "12/24, 2025-12-23T15:00:00Z",
    "2026年12月1日, 2026-11-30T15:00:00Z",
    "２０２６／１２／０１, 2026-11-30T15:00:00Z",
    "昨日, 2026-12-04T15:00:00Z",
    "Yesterday, 2026-12-04T15:00:00Z",
    "今日, 2026-12-05T15:00:00Z",
    "12月1日, 2026-11-30T15:00:00Z",
    "2/29, 2024-02-28T15:00:00Z"
  })
  void shouldParseCommonDateFormats(String day, Instant begins) {
    assertThat(parse("after:" + day).filters())
        .containsExactly(new Filter(new Condition.After(begins), true));
    assertThat(parse("before:" + day).filters())
        .containsExactly(new Filter(new Condition.Before(begins), true));
  }

  @ParameterizedTest
  @CsvSource({
    "to:ann, to:ann",
    "before:soon, before:soon",
    "after:13/45, after:13/45",
    "has:time, has:time",
    "'\"never closed', never closed",
    "https://example.com, https://example.com",
    "(hello), hello",
    "from:, from"
  })
  void shouldTreatUnknownFiltersAsWords(String typed, String word) {
    SearchQuery query = parse(typed);
    assertThat(query.filters()).isEmpty();
    assertThat(query.phrases()).extracting(Phrase::text).containsExactly(word);
  }

  @ParameterizedTest
  @CsvSource({"''", "'  　 '", "-", "'\"\"'", "'...'", "'- -'", "'\"'"})
  void shouldDetectEmptyQuery(String typed) {
    assertThat(parse(typed).isEmpty()).isTrue();
  }

  /** Any input parses to a query, and does so quickly. */
  @Test
  void shouldParseAnyInput() {
    Random random = new Random(20);
    String parts = "\"“”-－:： 　frominhas:beforeafter12/1年月日昨日ｶﾞ\u3099👍🏽𠮷\uD800\u0000@#().";
    for (int i = 0; i < 20_000; i++) {
      StringBuilder text = new StringBuilder();
      for (int j = random.nextInt(30); j > 0; j--) {
        text.append(parts.charAt(random.nextInt(parts.length())));
      }
      SearchQuery query = parse(text.toString());
      for (Phrase phrase : query.phrases()) {
        assertThat(phrase.findIn(new Phrase.SearchableText(phrase.text())))
            .as(text.toString())
            .isNotEmpty();
      }
    }
  }
}
