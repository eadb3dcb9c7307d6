package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SearchKeyTest {

  private static final List<String> SIGNS =
      List.of(
          "a", "B", "é", "ß", "Ø", "1", " ", "\u3000", "-", ".", "_", "'", "+", "田", "中", "太", "か",
          "ガ", "ｶ", "ー", "Я", "김", "🍣", "Ａ");

  private static String some(Random random, int most) {
    StringBuilder text = new StringBuilder();
    for (int length = random.nextInt(1, most + 1); length > 0; length--) {
      text.append(SIGNS.get(random.nextInt(SIGNS.size())));
    }
    return text.toString();
  }

  @Test
  void shouldFindEveryPartOfEveryName() {
    Random random = new Random(16);
    for (int i = 0; i < 20_000; i++) {
      String before = some(random, 4);
      String part = some(random, 4);
      String name = before + part + some(random, 4);

      assertThat(SearchKey.of("x", name)).as(name).contains(SearchKey.part(part));
      assertThat(SearchKey.of(part + before)).as(name).contains("\n" + SearchKey.part(part));
    }
  }

  @Test
  void shouldKnowWhereNamesAndWordsBegin() {
    assertThat(SearchKey.of("Ann O'Neill", "ann.neill"))
        .contains("\n" + SearchKey.part("ANN"), "\nann neill\n", " " + SearchKey.part("neill"));
    assertThat(SearchKey.of("田中　太郎"))
        .contains("\n" + SearchKey.part("田中太郎") + "\n", " " + SearchKey.part("太郎"));
    assertThat(SearchKey.of("田中太郎")).contains(SearchKey.part("田中 太郎"));
  }

  @Test
  void shouldNotLetAQueryReachBeyondAName() {
    assertThat(SearchKey.part("a\nb")).isEqualTo("a b");
    assertThat(SearchKey.part("\n\u200B \u3000")).isEmpty();
  }
}
