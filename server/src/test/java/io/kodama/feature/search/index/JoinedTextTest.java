package io.kodama.feature.search.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.feature.search.index.Phrase.SearchableText;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JoinedTextTest {

  private static final List<String> TOKENS =
      List.of(
          "1", "23", "456", "２０２６", ",", ".", "-", "－", "-\n", " ", "  ", "　", "年", "月", "日", "請",
          "𠮷", "A", "INV", "é", "e\u0301", "ﷺ", "\uD800");

  @Test
  void shouldMapEveryMatchIntoTheOriginalText() {
    Random random = new Random(1);
    for (int i = 0; i < 2_000; i++) {
      String text = Fuzz.randomText(random, TOKENS, 20);
      int length = text.codePointCount(0, text.length());
      for (var segment : JoinedText.segmentsOf(text)) {
        assertThat(new Phrase(segment.text(), false).findIn(new SearchableText(text)))
            .as("%s in %s", segment.text(), text)
            .isNotEmpty()
            .allMatch(span -> 0 <= span.from() && span.from() < span.to() && span.to() <= length);
      }
    }
  }

  @Test
  void shouldJoinARunOfAnyLength() {
    for (String unit : List.of("a ", "請　", "123,", "1-")) {
      assertThat(JoinedText.segmentsOf(unit.repeat(20_000))).as(unit).hasSize(1);
    }
  }
}
