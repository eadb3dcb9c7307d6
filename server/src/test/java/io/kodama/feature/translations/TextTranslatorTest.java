package io.kodama.feature.translations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.feature.models.ChatModel;
import io.kodama.feature.models.ModelException;
import io.kodama.feature.translations.MaskedText.Restored;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TextTranslatorTest {
  private final List<String> inputs = new ArrayList<>();
  private int maxLength = 500;
  private String language = "de";
  private int checks;

  private TextResult translate(String source, UnaryOperator<String> answer) {
    ChatModel model =
        new ChatModel() {
          @Override
          public JsonNode complete(String instructions, String input, ObjectNode schema, int max) {
            inputs.add(input);
            return JsonNodeFactory.instance
                .objectNode()
                .put("source_language", language)
                .put("translation", answer.apply(input));
          }

          @Override
          public boolean fits(String instructions, String input, int max) {
            return input.length() <= maxLength;
          }
        };
    TargetLanguage english = TargetLanguage.parse("en").orElseThrow();
    return TextTranslator.translate(
        new MaskedText(source, List.of()), english, model, () -> checks++);
  }

  private TextResult translated(String text) {
    return new TextResult.Translated(new Restored(text, List.of()), language);
  }

  private static String upper(String text) {
    return text.toUpperCase(Locale.ROOT);
  }

  private static String tooLong() {
    throw new ModelException(ModelException.Reason.TOO_LONG, "too long");
  }

  @Test
  void shouldSplitANoteAtParagraphsAndKeepAllOfIt() {
    String note =
        IntStream.range(0, 600)
            .mapToObj("Der Punkt %d kostet 1 500 Euro. Siehe `X` dazu."::formatted)
            .collect(Collectors.joining("\n\n"));

    assertThat(translate(note, TextTranslatorTest::upper)).isEqualTo(translated(upper(note)));
    assertThat(inputs)
        .hasSize(checks)
        .allMatch(part -> part.length() <= 500 && part.startsWith("Der") && part.endsWith("dazu."));
  }

  @Test
  void shouldSplitAtSentencesWhenTheModelReportsTooLong() {
    language = "ja";

    TextResult result =
        translate(
            "明日の会議は中止になりましたので、資料の準備は不要です。".repeat(4),
            part -> part.length() > 30 ? tooLong() : "It is cancelled.");

    assertThat(result).isEqualTo(translated("It is cancelled. ".repeat(4).strip()));
  }

  @Test
  void shouldSplitATextWithoutBoundaries() {
    maxLength = 100;

    assertThat(translate("ab".repeat(400), TextTranslatorTest::upper))
        .isEqualTo(translated("AB".repeat(400)));
  }

  @Test
  void shouldGiveUpSoonOnAModelThatNeverStops() {
    assertThatExceptionOfType(ModelException.class)
        .isThrownBy(() -> translate("Guten Tag. ".repeat(300), _ -> tooLong()));
    assertThat(inputs).hasSizeLessThan(7);
  }

  @Test
  void shouldBelieveTheSameLanguageOnlyIfTheScriptAllowsIt() {
    language = "en";

    assertThat(translate("Good morning", _ -> "")).isEqualTo(new TextResult.Unchanged());
    assertThat(translate("Good morning", _ -> "Hi")).isEqualTo(new TextResult.Unchanged());
    assertThat(translate("おはよう", _ -> "Hi"))
        .isEqualTo(new TextResult.Translated(new Restored("Hi", List.of()), null));
    assertThatExceptionOfType(ModelException.class).isThrownBy(() -> translate("おはよう", _ -> ""));
  }

  @Test
  void shouldRejectAnAnswerThatOmitsMostOfTheText() {
    assertThat(translate("Guten Tag. ".repeat(40), _ -> "Good day."))
        .isEqualTo(new TextResult.Unfaithful());
  }

  @Test
  void shouldRemoveControlCharactersFromTheAnswer() {
    assertThat(translate("Hallo", _ -> "Hel\0lo\u202E\uD800")).isEqualTo(translated("Hello"));
  }
}
