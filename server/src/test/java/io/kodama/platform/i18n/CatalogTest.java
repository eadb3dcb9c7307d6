package io.kodama.platform.i18n;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.model.i18n.TextKey;
import io.kodama.platform.runtime.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CatalogTest {

  private static Catalog catalog(String tag, Map<String, String> entries) {
    return new Catalog(
        new Language(List.of(tag), tag.equals("ar")), Json.JSON.valueToTree(entries));
  }

  private static String showMarks(String text) {
    return text.replace((char) 0x2068, '[').replace((char) 0x2069, ']').replace((char) 0x200F, '^');
  }

  @Test
  void shouldDeclareExactlyTheEnglishKeysAndPlaceholders() {
    Map<String, Set<String>> declared = new HashMap<>();
    for (TextKey key : TextKey.values()) {
      for (String suffix :
          key.placeholders().contains("count") ? List.of("_one", "_other") : List.of("")) {
        declared.put(key.key() + suffix, Set.copyOf(key.placeholders()));
      }
    }
    Map<String, Set<String>> english = new HashMap<>();
    Catalog.readResource("catalogs/en.json")
        .forEachEntry(
            (key, text) ->
                english.put(
                    key,
                    Catalog.PLACEHOLDER
                        .matcher(text.asText())
                        .results()
                        .map(match -> match.group(1))
                        .collect(Collectors.toSet())));
    english.keySet().removeIf(key -> !key.startsWith(TextKey.PREFIX));

    assertThat(english).containsExactlyInAnyOrderEntriesOf(declared);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 11, 100, 1_000_000})
  void shouldKeepAllValuesAndLinksInEveryLanguage(int count) {
    for (Language language : Languages.ALL) {
      for (TextKey key : TextKey.values()) {
        String text =
            language.text(
                key,
                key.placeholders().stream()
                    .map(name -> name.equals("count") ? count : "$" + name)
                    .toArray());
        key.placeholders().stream()
            .filter(name -> !name.equals("count"))
            .forEach(
                name ->
                    assertThat(text)
                        .as("%s in %s", key, language.tag())
                        .contains(name.equals("url") ? "\n$url\n" : "$" + name));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "pl, 1, one",
    "pl, 22, few",
    "pl, 12, many",
    "ar, 0, zero",
    "ar, 2, two",
    "ar, 103, few",
    "ar, 11, many",
    "fr, 0, one",
    "zh-Hant, 1, other",
    "uk, 21, one"
  })
  void shouldSelectCldrPluralForms(String tag, int count, String form) {
    assertThat(
            catalog(tag, Map.of("server.push.messages_" + form, form))
                .text(TextKey.PUSH_MESSAGES, count))
        .endsWith(form);
  }

  @Test
  void shouldFallBackToEnglishWithItsPluralRules() {
    Catalog catalog = catalog("uk", Map.of("server.push.message", ""));

    assertThat(catalog.text(TextKey.PUSH_MESSAGE)).isEqualTo("New message");
    assertThat(catalog.text(TextKey.PUSH_MESSAGES, 21)).isEqualTo("21 new messages");
  }

  @Test
  void shouldNotExpandPlaceholdersInValues() {
    assertThat(Languages.ENGLISH.text(TextKey.PUSH_QUOTE, "{{text}}", "$1\\"))
        .isEqualTo("{{text}}: $1\\");
  }

  @Test
  void shouldIsolateValuesInBidirectionalText() {
    Catalog arabic = catalog("ar", Map.of("server.email.join.body", "{{team}}:\n\n{{url}}"));

    assertThat(showMarks(arabic.text(TextKey.EMAIL_JOIN_BODY, "Hanami", "link")))
        .isEqualTo("^[Hanami]:\n\nlink");
    assertThat(showMarks(Languages.ENGLISH.text(TextKey.PUSH_QUOTE, "ليلى", "3 pm")))
        .isEqualTo("[ليلى]: 3 pm");
  }
}
