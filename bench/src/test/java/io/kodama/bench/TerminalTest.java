package io.kodama.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class TerminalTest {

  private static String said(boolean interactive, String... lines) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Terminal terminal =
        new Terminal(new PrintStream(bytes, true, StandardCharsets.UTF_8), interactive);
    for (String line : lines) {
      terminal.say(line);
    }
    terminal.end();
    return bytes.toString(StandardCharsets.UTF_8);
  }

  @Test
  void shouldTellAFileOfEachKindOnce() {
    assertThat(said(false, "1 of 3 done", "2 of 3 done", "kept 1\n", "kept 2\n", "resting"))
        .isEqualTo("1 of 3 done\nkept 1\nkept 2\nresting\n");
  }

  @Test
  void shouldWriteOneLineOverAnotherOnATerminal() {
    String shown = said(true, "1 of 3 done", "kept\n");

    assertThat(shown.split("\n", -1)).hasSize(2);
    assertThat(shown).contains("\r\033[K").endsWith("\r\033[K");
  }
}
