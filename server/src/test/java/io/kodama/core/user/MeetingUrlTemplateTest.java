package io.kodama.core.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MeetingUrlTemplateTest {
  @Test
  void shouldReplaceEveryPlaceholder() {
    assertThat(
            MeetingUrlTemplate.parse(" https://meet.example/{id}?title={id} ")
                .orElseThrow()
                .expand("a1"))
        .isEqualTo("https://meet.example/a1?title=a1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://meet.example/lobby",
        "meet.example/{id}",
        "javascript://meet.example/{id}",
        "https://user:password@meet.example/{id}",
        "https://meet.example/{room}/{id}"
      })
  void shouldRejectInvalidTemplate(String text) {
    assertThatIllegalArgumentException().isThrownBy(() -> MeetingUrlTemplate.parse(text));
  }

  @Test
  void shouldExpandToAWebUrlOrExplainTheError() {
    Random random = new Random(67);
    String characters = "/:@{}#?%<> \"\\\0\na.会";
    for (int i = 0; i < 1_000; i++) {
      StringBuilder text = new StringBuilder("https://meet.example/team-{id}?a=b");
      for (int edits = random.nextInt(3); edits >= 0; edits--) {
        text.setCharAt(
            random.nextInt(text.length()), characters.charAt(random.nextInt(characters.length())));
      }
      try {
        assertThat(MeetingUrlTemplate.parse(text.toString()).orElseThrow().expand("z9"))
            .matches("https://[^\\s\\x00<>{}\"]+")
            .contains("z9");
      } catch (IllegalArgumentException e) {
        assertThat(e).hasMessageContaining("http or https URL");
      }
    }
  }
}
