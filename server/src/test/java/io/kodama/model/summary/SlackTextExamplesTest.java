package io.kodama.model.summary;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.docs.WireExamples;
import io.kodama.platform.slack.SlackMessageConverter;
import io.kodama.platform.slack.TestSlackNames;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The web app's {@code slackText.test.ts} parses the Markdown of the same examples. */
class SlackTextExamplesTest {
  static Stream<JsonNode> examples() {
    return WireExamples.of("slack-text.json");
  }

  @ParameterizedTest
  @MethodSource("examples")
  void shouldShowNoSyntaxOfConvertedText(JsonNode example) {
    String markdown =
        SlackMessageConverter.toMarkdown(example.get("message"), new TestSlackNames());

    assertThat(markdown).isEqualTo(example.get("markdown").asText());
    assertThat(PlainText.of(markdown, List.of(), Map.of()))
        .isEqualTo(example.get("shown").asText());
  }
}
