package io.kodama.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.docs.LanguageSamples;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class MentionsTest {

  @ParameterizedTest
  @CsvSource({
    "@ann, ann",
    "hello @ANN!, ann",
    "こんにちは@annさん, ann",
    "＠ａｎｎ, ann",
    "明日は＠Annですか, ann",
    "(@ann), ann",
    "_@ann, ann",
    "@ann. Thanks, ann",
    "@ann.smith, ann",
    "@ann.smith, ann.smith",
    "@ann-2, ann",
    "田中さん@田中さんへ, 田中",
    "@田中san, 田中",
    "@ﾀﾞﾝ, ダン",
    "@か\u3099く, がく",
    "@anna and @ann, ann"
  })
  void shouldFindMention(String text, String name) {
    assertThat(names(text)).anySatisfy(names -> assertThat(names).contains(name));
  }

  @ParameterizedTest
  @CsvSource({
    "@anna, ann",
    "@ann_, ann",
    "@ann2, ann",
    "＠ａｎｎａ, ann",
    "joe@ann.example, ann",
    "1@ann, ann",
    "@ ann, ann",
    "ann, ann",
    "@か\u3099く, か",
    "@ﾀﾞﾝ, タ"
  })
  void shouldNotFindFalseMention(String text, String name) {
    assertThat(names(text)).noneSatisfy(names -> assertThat(names).contains(name));
  }

  @Test
  void shouldListLongestCandidateFirst() {
    assertThat(names("@ann.smithさん, @Bob"))
        .containsExactly(
            List.of("ann.smithさん", "ann.smithさ", "ann.smith", "ann.", "ann"), List.of("bob"));
    assertThat(names("@" + "あ".repeat(100)).getFirst()).hasSize(64);
  }

  private static List<List<String>> names(String text) {
    return Mentions.findCandidates(text).stream()
        .map(place -> place.names().stream().map(Mentions.Name::text).toList())
        .toList();
  }

  @Test
  void shouldResolveLongestKnownNameWithCodePointOffsets() {
    UserId ann = new UserId(7);
    UserId smith = new UserId(8);
    Map<String, Optional<UserId>> known =
        Map.of("ann", Optional.of(ann), "ann.smith", Optional.of(smith), "all", Optional.empty());

    assertThat(Mentions.resolve(Mentions.findCandidates("🌲 @ann.smithさん、＠Ａｎｎさん@ken @all!"), known))
        .containsExactly(
            new Mention(2, 12, smith), new Mention(15, 19, ann), new Mention(26, 30, null));
  }

  @ParameterizedTest
  @MethodSource(LanguageSamples.SOURCE + "mentions")
  void shouldFindMentionsInEachLanguage(String username, String sample) {
    String text = LanguageSamples.unmarked(sample);
    StringBuilder marked = new StringBuilder(text);
    Mentions.resolve(Mentions.findCandidates(text), Map.of(username, Optional.empty()))
        .reversed()
        .forEach(found -> marked.insert(found.to(), ']').insert(found.from(), '['));

    assertThat(marked).hasToString(sample);
  }
}
