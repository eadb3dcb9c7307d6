package io.kodama.feature.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.live.StreamBuffers.Snapshot;
import io.kodama.core.rest.ApiJson;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class StreamTextTest {

  private final StreamText texts = new StreamText(Pattern.compile("\\bcat\\b").asPredicate());
  private final StringBuilder shown = new StringBuilder();
  private Snapshot buffer = Snapshot.EMPTY;

  private void append(String piece) {
    StreamText.Growth growth = texts.check(buffer, piece);
    assertThat(ApiJson.isText(growth.shown())).isTrue();
    shown.replace(growth.offset(), growth.offset() + growth.shown().length(), growth.shown());
    String tail = buffer.tail() + piece;
    buffer =
        new Snapshot(
            buffer.length() + piece.length(),
            growth.bytes(),
            tail.substring(Math.max(0, tail.length() - StreamText.CONTEXT)),
            Instant.EPOCH,
            false,
            false);
  }

  @Test
  void shouldShowTheSameTextHoweverItIsSplit() {
    Random random = new Random(44);
    List<String> words = List.of("catalog", "bobcat", "🌸🌸", "木霊", "é");
    String text =
        random.ints(1_000, 0, words.size()).mapToObj(words::get).collect(Collectors.joining(" "));

    while (buffer.length() < text.length()) {
      append(
          text.substring(
              buffer.length(), Math.min(text.length(), buffer.length() + random.nextInt(6))));
    }

    assertThat(shown).hasToString(text);
    assertThat(buffer.bytes()).isEqualTo(text.getBytes(StandardCharsets.UTF_8).length);
  }

  @Test
  void shouldNeverShowABlockedWordThatIsSplit() {
    append("a c");
    append("at");

    assertThatThrownBy(() -> append(" sat")).hasMessageStartingWith("BLOCKED_WORD");
    assertThat(shown).hasToString("a c");
  }

  @Test
  void shouldRejectUnpairedSurrogates() {
    assertThatThrownBy(() -> append("\udf38")).hasMessageStartingWith("INVALID");
    append("\ud83c");
    assertThatThrownBy(() -> append("x")).hasMessageStartingWith("INVALID");
  }
}
