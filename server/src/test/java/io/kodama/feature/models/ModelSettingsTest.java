package io.kodama.feature.models;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.app.SettingsCatalog;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ModelSettingsTest {

  static ModelSettings read(Map<String, String> values) {
    return SettingsCatalog.sources().flags(values).load().get(ModelSettings.GROUP);
  }

  @ParameterizedTest
  @CsvSource({
    "http://localhost:11434, http://localhost:11434/v1",
    "' http://[::1]:8081/v1/ ', http://[::1]:8081/v1",
    "https://llm.example/api, https://llm.example/api/v1",
    "https://llm.example/v1beta/openai/, https://llm.example/v1beta/openai",
    "https://llm.example/v1/chat/completions, https://llm.example/v1",
    "https://llm.example/chat/completions/, https://llm.example",
    "https://llm.example/v1/audio/transcriptions, https://llm.example/v1"
  })
  void shouldAcceptPastedUrls(String pasted, String base) {
    assertThat(ModelEndpoint.parseUrl(pasted)).hasToString(base);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "localhost:11434",
        "ftp://a.example",
        "http://u:p@a.example",
        "http://a.example?k"
      })
  void shouldExplainAnInvalidUrl(String url) {
    assertThatThrownBy(() -> read(Map.of("model.url", url)))
        .hasMessageContaining("such as http://localhost:11434/v1");
  }

  @Test
  void shouldSendTheChatKeyOnlyToTheChatUrl() {
    Map<String, String> values =
        new HashMap<>(
            Map.of("model.url", "http://a.example", "model.key", "k3y", "model.speech-name", "w"));
    assertThat(read(values).speech().orElseThrow().key()).isEqualTo("k3y");
    assertThat(read(values).toString()).doesNotContain("k3y");

    values.put("model.speech-url", "http://b.example");
    assertThat(read(values).speech().orElseThrow().key()).isEmpty();
  }

  @Test
  void shouldRejectAKeyThatIsNoHeaderValueWithoutQuotingIt() {
    assertThatThrownBy(() -> read(Map.of("model.key", "k3y\nmore")))
        .hasMessageContaining("model.key")
        .hasMessageNotContaining("k3y");
  }
}
