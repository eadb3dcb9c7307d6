package io.kodama.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class EventNameTest {

  private static final Pattern RULE = Pattern.compile("[a-z0-9][a-z0-9_.-]{0,63}");

  @Test
  void shouldAcceptOnlyTheDocumentedNames() {
    for (char c = 0; c < 256; c++) {
      for (String name : List.of("", c + "a", "a".repeat(63) + c, "a".repeat(64) + c)) {
        assertThat(EventName.isValid(name)).as(name).isEqualTo(RULE.matcher(name).matches());
      }
    }
    assertThat(EventName.isValid(EventName.WATCHERS)).isFalse();
  }
}
