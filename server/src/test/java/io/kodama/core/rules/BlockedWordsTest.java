package io.kodama.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.SeededProperty;
import io.kodama.docs.LanguageSamples;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class BlockedWordsTest {
  @ParameterizedTest
  @CsvSource({
    "ass, ASS!, true",
    "ass, a classic assessment, false",
    "spam, _spam_, true",
    "spam, spam2, false",
    "spam, ｓｐａｍ, true",
    "spam, sp\u200Bam, true",
    "spam, これはspamです, true",
    "café, CAFE, true",
    "straße, STRASSE, true",
    "кот, котлета, false",
    "кот, Кот., true",
    "バカ, おおﾊﾞｶもの, true",
    "バカ, はか, false",
    "buy now, buy   now, true",
    "buy now, buy nowhere, false",
    "a.c, abc, false",
    "💩, a💩b, true"
  })
  void shouldMatchAsSearchDoes(String word, String text, boolean blocked) {
    assertThat(new BlockedWords(List.of(word)).occurIn(text)).isEqualTo(blocked);
  }

  @Test
  void shouldAgreeWithRegularExpressions() {
    SeededProperty.check(
        random -> {
          List<String> words = Stream.generate(() -> text(random, 5)).limit(6).toList();
          String text = text(random, 40);
          String outsideWord = "(?!(?<=[ab])[ab])";
          Pattern expected =
              Pattern.compile(outsideWord + "(" + String.join("|", words) + ")" + outsideWord);
          assertThat(new BlockedWords(words).occurIn(text))
              .as("%s in %s", words, text)
              .isEqualTo(expected.matcher(text).find());
        });
  }

  private static String text(Random random, int maxLength) {
    return random
        .ints(random.nextInt(2, maxLength + 1), 0, 5)
        .mapToObj(i -> "ab,山川".substring(i, i + 1))
        .collect(Collectors.joining());
  }

  @ParameterizedTest
  @MethodSource(LanguageSamples.SOURCE + "keywords")
  void shouldMatchInEachLanguage(String word, String text, boolean blocked) {
    assertThat(new BlockedWords(List.of(word)).occurIn(text)).as(text).isEqualTo(blocked);
  }
}
