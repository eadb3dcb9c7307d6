package io.kodama.feature.search.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.feature.search.index.QueryNames.Lookup;
import io.kodama.model.UserId;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueryNamesTest {

  private static final List<String> USERS =
      List.of("mei tanaka", "mei ito", "ken", "佐藤 花子", "森", "さくら", "すみす", "王伟", "민수");

  private static Map<Lookup, Set<UserId>> findUsers(Set<Lookup> lookups) {
    return lookups.stream()
        .collect(
            Collectors.toMap(
                lookup -> lookup,
                lookup ->
                    IntStream.range(0, USERS.size())
                        .filter(i -> List.of(USERS.get(i).split(" ")).contains(lookup.text()))
                        .mapToObj(i -> new UserId(i + 1))
                        .collect(Collectors.toSet())));
  }

  private static List<Phrase> parse(String query) {
    return SearchQueryParser.parse(query, ZoneOffset.UTC, Instant.EPOCH).phrases();
  }

  /** The expected text has each name in brackets, followed by the number of its users. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          is Mei’s plan ready | is [Mei’s]2 plan ready
          plan of mei.tanaka | plan of [mei.tanaka]1
          Tanaka Mei and Ken | [Tanaka Mei]1 and [Ken]1
          Mei Ken plan | [Mei]2 [Ken]1 plan
          "Mei" plan | plan
          Mei | Mei
          佐藤さんが言っていた見積 | [佐藤さんが言っていた]1見積
          昨日佐藤花子様の見積 | 昨日佐藤[花子様]1の見積
          佐藤部長の見積 | [佐藤部長]1の見積
          森くんの見積 | [森くん]1の見積
          大森くんの見積 | 大森くんの見積
          見積はさくらちゃん | 見積は[さくらちゃん]1
          スミスの見積 | [スミス]1の見積
          王伟说的预算 | [王伟]1说的预算
          민수님 예산 | [민수님]1 예산
          """)
  void shouldFindNames(String query, String expected) {
    List<Phrase> phrases = parse(query);
    StringBuilder text = new StringBuilder(QueryNames.textOf(phrases));

    for (AuthorName name : QueryNames.find(phrases, QueryNamesTest::findUsers).reversed()) {
      text.insert(name.to(), "]" + name.users().size()).insert(name.from(), '[');
    }

    assertThat(text).hasToString(expected);
  }

  @Test
  void shouldReturnSeparateRangesForAnyQuery() {
    List<String> tokens =
        List.of(
            " ", "Mei", "ito", "'s", "s", "@", "\"", "-", "さん", "様", "森", "𠮷", "𐐀", "ー", "佐藤");
    Random random = new Random(1);
    for (int i = 0; i < 2_000; i++) {
      List<Phrase> phrases = parse(Fuzz.randomText(random, tokens, 12));
      List<AuthorName> names = QueryNames.find(phrases, QueryNamesTest::findUsers);
      int end = 0;
      for (AuthorName name : names) {
        assertThat(name.from()).isGreaterThanOrEqualTo(end);
        assertThat(QueryNames.textOf(phrases).substring(name.from(), name.to()))
            .startsWith(name.name());
        end = name.to();
      }
      assertThat(QueryTerms.of(phrases, names).isEmpty())
          .isEqualTo(QueryTerms.of(phrases).isEmpty());
    }
  }
}
