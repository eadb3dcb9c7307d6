package io.kodama.feature.notifications.keywords;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.docs.LanguageSamples;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which texts contain a keyword. */
class KeywordIndexTest {

  @ParameterizedTest
  @CsvSource({
    "deploy, DEPLOY now, true",
    "deploy, redeploy or deployment, false",
    "deploy, 今日ｄｅｐｌｏｙします, true",
    "on call, who is on   call?, true",
    "障害, 本番で障害が発生, true",
    "サーバー, ｻｰﾊﾞｰが停止, true",
    "りりーす, 明日リリース, true",
    "かき, かぎ, false",
    "café, CAFE, true",
    "C++, I like c++., true",
    "C++, plain C, false",
    "a.c, abc, false",
    "кот, котлета, false",
    "🔥, on🔥fire, true"
  })
  void shouldMatch(String keyword, String text, boolean expected) {
    KeywordIndex index = new KeywordIndex();
    index.add(keyword);

    assertThat(index.findIn(List.of(text)).contains(keyword)).isEqualTo(expected);
  }

  @Test
  void shouldFindOverlappingKeywordsInEverySpelling() {
    KeywordIndex index = new KeywordIndex();
    List.of("東京", "東京都", "京都", "東京駅", "QA", "qa").forEach(index::add);

    assertThat(index.findIn(List.of("東京都", "Qa"))).containsOnly("東京", "東京都", "京都", "QA", "qa");
  }

  @ParameterizedTest
  @MethodSource(LanguageSamples.SOURCE + "keywords")
  void shouldMatchInEachLanguage(String keyword, String text, boolean matches) {
    KeywordIndex keywords = new KeywordIndex();
    keywords.add(keyword);

    assertThat(keywords.findIn(List.of(text)).contains(keyword)).as(text).isEqualTo(matches);
  }
}
