package io.kodama.model.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.docs.LanguageSamples;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class EmphasisScannerTest {

  @ParameterizedTest
  @MethodSource(LanguageSamples.SOURCE + "emphasis")
  void shouldRecognizeEmphasisInEachLanguage(String text) {
    assertThat(PlainText.of(text, List.of(), Map.of())).doesNotContain("*", "~");
  }
}
