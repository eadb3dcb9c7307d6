package io.kodama.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchFoldingTest {

  @ParameterizedTest
  @CsvSource({
    "ＡＢＣ, abc",
    "ｶﾞｷﾞ, ガギ",
    "カタカナ, かたかな",
    "か\u3099, が",
    "か\u309B, が",
    "ヴ, う\u3099",
    "José, jose",
    "JOSE\u0301, josé",
    "Ærøskøbing, aeroskobing",
    "Łódź, lodz",
    "STRASSE, straße",
    "ΟΔΟΣ, οδός",
    "İstanbul, istanbul",
    "ёлка, елка",
    "田中\u3000太郎, 田中 太郎",
    "a\u200Bb, ab",
    "' a  b ', a b",
    "㍿, 株式会社",
    "שָׁלוֹם, שלום"
  })
  void shouldFoldEquivalentTextToSameForm(String one, String other) {
    assertThat(SearchFolding.of(one)).isEqualTo(SearchFolding.of(other));
  }

  @ParameterizedTest
  @CsvSource({"か, が", "は, ぱ", "や, ゃ", "a, b", "कि, की", "กา, กี", "한, 하"})
  void shouldKeepDistinctLettersDistinct(String one, String other) {
    assertThat(SearchFolding.of(one)).isNotEqualTo(SearchFolding.of(other));
  }

  /** Any text folds to one form, regardless of its normalization form and case. */
  @Test
  void shouldBeIndependentOfNormalizationFormAndCase() {
    Random random = new Random(16);
    for (int i = 0; i < 20_000; i++) {
      String text = text(random);
      String folded = SearchFolding.of(text);
      assertThat(SearchFolding.of(folded)).as("folded twice: %s", text).isEqualTo(folded);
      for (Form form : Form.values()) {
        assertThat(SearchFolding.of(Normalizer.normalize(text, form))).as(text).isEqualTo(folded);
      }
      assertThat(SearchFolding.of(text.toUpperCase(Locale.ROOT))).as(text).isEqualTo(folded);
    }
  }

  /** Returns random text from scripts that are common in names. */
  private static String text(Random random) {
    int[] starts = {
      0x20, 0xC0, 0x100, 0x391, 0x410, 0x5D0, 0x3041, 0x30A1, 0x4E00, 0xAC00, 0xFF21, 0xFF66
    };
    int[] counts = {95, 64, 128, 25, 64, 27, 86, 90, 200, 200, 58, 56};
    StringBuilder text = new StringBuilder();
    for (int length = random.nextInt(1, 9); length > 0; length--) {
      int block = random.nextInt(starts.length);
      text.appendCodePoint(starts[block] + random.nextInt(counts[block]));
    }
    return text.toString();
  }
}
