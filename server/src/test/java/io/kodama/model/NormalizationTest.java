package io.kodama.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.core.auth.AccountRules;
import io.kodama.platform.media.FileName;
import java.text.Normalizer;
import java.util.List;
import org.junit.jupiter.api.Test;

class NormalizationTest {

  @Test
  void shouldAgreeWithTheJdkOnOrdinaryText() {
    List<String> tokens = List.of("e", "\u0301", "\u0316", "ｶ", "ﾞ", "が", "\u1112", "\u1161", "🌸");
    Fuzz.forEachSeed(
        random -> {
          String text = Fuzz.randomText(random, tokens, 1_000);
          for (Normalizer.Form form : Normalizer.Form.values()) {
            assertThat(Normalization.of(text, form)).isEqualTo(Normalizer.normalize(text, form));
          }
        });
  }

  /** Marks of two combining classes in alternation are the worst case for reordering. */
  @Test
  void shouldHandleLongRunsOfMarksInLinearTime() {
    Fuzz.forEachRepetition(
        List.of("\u0301\u0316", "\u0301ﾞ", "."),
        300_000,
        text -> {
          assertThat(AccountRules.isValidPassword(text)).isFalse();
          assertThat(SearchFolding.of(text)).isNotNull();
          assertThat(FoldedText.ofExact(text).text()).isNotEmpty();
          assertThat(FileName.of(text)).hasSizeLessThanOrEqualTo(FileName.MAX_LENGTH);
        });
  }
}
