package io.kodama.feature.importexport.imports;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.model.MessageText;
import java.util.List;
import org.junit.jupiter.api.Test;

class NoteSplitterTest {

  private static List<String> split(String text) {
    List<String> parts = NoteSplitter.split(text);
    assertThat(parts).allMatch(part -> MessageText.checkLong(part) == MessageText.Check.OK);
    return parts;
  }

  @Test
  void shouldKeepANoteThatFits() {
    assertThat(split("x\n".repeat(MessageText.MAX_OTHER_BYTES / 2))).hasSize(1);
  }

  @Test
  void shouldSplitBeforeAHeading() {
    String section = "# Title" + "\n- [ ] 項目".repeat(1_500);

    assertThat(split(section + "\n\n" + section)).containsExactly(section, section);
  }

  @Test
  void shouldContinueACodeBlock() {
    List<String> parts = split("```\n" + "# comment\n".repeat(5_000) + "```");

    assertThat(parts)
        .hasSize(2)
        .allMatch(part -> part.startsWith("```\n") && part.endsWith("\n```"));
    assertThat(parts.stream().flatMap(String::lines).filter("# comment"::equals)).hasSize(5_000);
  }

  @Test
  void shouldSplitALongLineBetweenCharacters() {
    String line = "a🌲".repeat(20_000);

    assertThat(String.join("", split(line))).isEqualTo(line);
  }
}
