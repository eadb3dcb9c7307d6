package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.docs.LanguageSamples;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SearchKeyTest {

  private static final List<String> CHARACTERS =
      List.of(
          "a", "B", "é", "ß", "Ø", "1", " ", "\u3000", "-", ".", "_", "'", "+", "田", "中", "太", "か",
          "ガ", "ｶ", "ー", "Я", "김", "🍣", "Ａ");

  private static String randomText(Random random, int maxLength) {
    StringBuilder text = new StringBuilder();
    for (int length = random.nextInt(1, maxLength + 1); length > 0; length--) {
      text.append(CHARACTERS.get(random.nextInt(CHARACTERS.size())));
    }
    return text.toString();
  }

  @Test
  void shouldMatchEverySubstringOfName() {
    Random random = new Random(16);
    for (int i = 0; i < 20_000; i++) {
      String before = randomText(random, 4);
      String part = randomText(random, 4);
      String name = before + part + randomText(random, 4);

      assertThat(NameSearchKey.of("x", name)).as(name).contains(NameSearchKey.normalizeQuery(part));
      assertThat(NameSearchKey.of(part + before))
          .as(name)
          .contains("\n" + NameSearchKey.normalizeQuery(part));
    }
  }

  @Test
  void shouldMarkStartOfNamesAndWords() {
    assertThat(NameSearchKey.of("Ann O'Neill", "ann.neill"))
        .contains(
            "\n" + NameSearchKey.normalizeQuery("ANN"),
            "\nann neill\n",
            " " + NameSearchKey.normalizeQuery("neill"));
    assertThat(NameSearchKey.of("田中　太郎"))
        .contains(
            "\n" + NameSearchKey.normalizeQuery("田中太郎") + "\n",
            " " + NameSearchKey.normalizeQuery("太郎"));
    assertThat(NameSearchKey.of("田中太郎")).contains(NameSearchKey.normalizeQuery("田中 太郎"));
  }

  @Test
  void shouldNotLetQuerySpanNames() {
    assertThat(NameSearchKey.normalizeQuery("a\nb")).isEqualTo("a b");
    assertThat(NameSearchKey.normalizeQuery("\n\u200B \u3000")).isEmpty();
  }

  @ParameterizedTest
  @MethodSource(LanguageSamples.SOURCE + "names")
  void shouldFindNamesInEachLanguage(String query, String name) {
    assertThat(NameSearchKey.of(name)).contains(NameSearchKey.normalizeQuery(query));
  }
}
