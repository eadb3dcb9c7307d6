package io.kodama.feature.search.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.feature.search.index.Phrase.SearchableText;
import io.kodama.model.FoldedText.Span;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PhraseTest {

  @ParameterizedTest
  @CsvSource({
    "京都, 東京都と京都, 1-3 4-6",
    "カタカナ, かたかなとｶﾀｶﾅ, 0-4 5-9",
    "が, ｶﾞス, 0-2",
    "か, がか, 1-2",
    "高橋, 髙橋さん, 0-2",
    "宮崎, 宮﨑, 0-2",
    "サーバー, サ―バ―が, 0-4",
    "cafe, Café au lait, 0-4",
    "hel, Hello shell, 0-3",
    "world, 'hello, WORLD', 7-12",
    "ell, hello, ''",
    "don't, I don’t, 2-7",
    "c++, C and C++, 6-9",
    "𠮷野, 𠮷野家, 0-2",
    "吉野, 𠮷野家, 0-2",
    "ABC, ＡＢＣ商事, 0-3",
    "👍, ok 👍🏽, 3-4",
    "ガ, カ\u3099ス, 0-2",
    "2026, 12026 2026年, 6-10",
    "株式会社, ㍿春, 0-1",
    "2.14, 🌱 v2.14.1 and 12.14, 3-7",
    "pointer, ＮｕｌｌＰｏｉｎｔｅｒ, 4-11",
    "Größe, maßGröße, 3-8",
    "server, HTTPServer observer, 4-10",
    "erver, HTTPServer, ''",
    "234, INV1234, ''",
    "9c2, commit a3f9c2e, ''",
    "Xk, aB3Xk9Qz7Lm2, ''"
  })
  void shouldMatchUnquotedPhraseLoosely(String query, String text, String expectedSpans) {
    assertThat(matches(new Phrase(query, false), text)).isEqualTo(expectedSpans);
  }

  @ParameterizedTest
  @CsvSource({
    "café, cafe Café, 5-9",
    "カナ, かなカナｶﾅ, 2-4 4-6",
    "cat, cats cat, 5-8",
    "hello world, HELLO   world, 0-13",
    "京都, 東京都, 1-3",
    "script, JavaScript script, 11-17"
  })
  void shouldMatchQuotedPhraseLiterally(String query, String text, String expectedSpans) {
    assertThat(matches(new Phrase(query, true), text)).isEqualTo(expectedSpans);
  }

  private static String matches(Phrase phrase, String text) {
    List<Span> spans = phrase.findIn(new SearchableText(text));
    return String.join(" ", spans.stream().map(span -> span.from() + "-" + span.to()).toList());
  }
}
