package io.kodama.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.SeededProperty;
import io.kodama.platform.runtime.StartupException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WordListTest {
  @TempDir private Path folder;

  private List<String> read(String text, String charset) throws IOException, StartupException {
    return WordList.read(
        Files.writeString(folder.resolve("words"), text, Charset.forName(charset)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
  void shouldReadUnicode(String charset) throws Exception {
    assertThat(read("buy now\r\nバカ\r\n", charset)).containsExactly("buy now", "バカ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\uFEFF# Spam, mostly\n\n buy\u00A0now \r#ad",
        "sep=;\r\n\"buy now\";;\r\n\"#ad\";\"\"",
        "```csv\n\"buy\nnow\"\n#ad\n```",
        "buy now、#ad,\tbuy now"
      })
  void shouldReadCommonLayouts(String text) throws Exception {
    assertThat(read(text, "UTF-8")).containsExactly("buy now", "#ad");
  }

  @Test
  void shouldRejectOtherEncodings() {
    assertThatThrownBy(() -> read("buy now\r\n髙①\r\n", "windows-31j"))
        .hasMessageContainingAll("line 2", "save the file as UTF-8");
  }

  @Test
  void shouldRejectTablesAndEmptyOrBinaryFiles() {
    assertThatThrownBy(() -> read("spam,\nplonk,checked", "UTF-8"))
        .hasMessageContainingAll("Line 2", "2 columns");
    assertThatThrownBy(() -> read("\n", "UTF-8")).hasMessageContaining("no words");
    assertThatThrownBy(() -> read("PK\3\4\0", "UTF-8"))
        .hasMessageContaining("not valid UTF-8 text");
  }

  @Test
  void shouldReadWhatItPrints() {
    SeededProperty.check(
        random -> {
          List<String> words =
              Stream.generate(
                      () ->
                          random
                              .ints(random.nextInt(1, 6), 0, 6)
                              .mapToObj(i -> "a\",;、#".substring(i, i + 1))
                              .collect(Collectors.joining()))
                  .limit(5)
                  .distinct()
                  .toList();
          assertThat(WordList.parse(WordList.format(words))).isEqualTo(words);
        });
  }
}
