package io.kodama.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class TerminalProgressTest {

  private static String outputOf(boolean interactive, String... lines) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    TerminalProgress terminal =
        new TerminalProgress(new PrintStream(bytes, true, StandardCharsets.UTF_8), interactive);
    for (String line : lines) {
      terminal.report(line);
    }
    terminal.clear();
    return bytes.toString(StandardCharsets.UTF_8);
  }

  @Test
  void shouldPrintEachKindOfLineOnceWhenNotInteractive() {
    assertThat(outputOf(false, "1 of 3 done", "2 of 3 done", "kept 1\n", "kept 2\n", "resting"))
        .isEqualTo("1 of 3 done\nkept 1\nkept 2\nresting\n");
  }

  @Test
  void shouldOverwriteLineWhenInteractive() {
    String shown = outputOf(true, "1 of 3 done", "kept\n");

    assertThat(shown.split("\n", -1)).hasSize(2);
    assertThat(shown).contains("\r\033[K").endsWith("\r\033[K");
  }
}
