package io.kodama.platform.media;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.text.Normalizer;
import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileNameTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "花見 2026.jpg | 花見 2026.jpg",
        "../../etc/passwd | passwd",
        "C:\\Users\\ann\\photo.png | photo.png",
        "a\u202Egnp.exe | agnp.exe",
        "what? \"now\": *.txt | what? \"now\": *.txt",
        ".env.example | .env.example",
        "to be continued... | to be continued...",
        "' a.txt ' | ' a.txt '",
        "NUL.txt | NUL.txt",
        "\u200Fpdf.\u200Fexe | pdf.exe",
        ". | file",
        ".. | file",
        "\u200B | file",
        "🌸.png | 🌸.png"
      })
  void shouldStripPathAndInvisibleCharacters(String sent, String expected) {
    assertThat(FileName.of(sent)).isEqualTo(expected);
  }

  @Test
  void shouldNormalizeDecomposedName() {
    String composed = "資料が.pdf";

    assertThat(FileName.of(Normalizer.normalize(composed, Normalizer.Form.NFD)))
        .isEqualTo(composed);
  }

  @Test
  void shouldKeepExtensionWhenTruncating() {
    String name = FileName.of("木".repeat(300) + ".pdf");

    assertThat(name.codePointCount(0, name.length())).isEqualTo(FileName.MAX_LENGTH);
    assertThat(name).endsWith("木….pdf");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        ".env.example | .env.example",
        "what? \"now\": *.txt | what_ _now__ _.txt",
        "... | .._",
        "'a ' | a_",
        "nul | _nul",
        "COM1.tar.gz | _COM1.tar.gz",
        "console.log | console.log"
      })
  void shouldBePortableInAnArchive(String stored, String entry) {
    assertThat(FileName.forArchive(stored)).isEqualTo(entry);
  }

  @Test
  void shouldLimitArchiveNamesInBytes() {
    assertThat(FileName.forArchive("木".repeat(200) + ".pdf")).isEqualTo("木".repeat(82) + "….pdf");
  }

  @RepeatedTest(200)
  void shouldNeverReturnPathForRandomInput(RepetitionInfo run) {
    Random random = new Random(run.getCurrentRepetition());
    StringBuilder sent = new StringBuilder();
    for (int i = random.nextInt(400); i > 0; i--) {
      int kind = random.nextInt(4);
      sent.append(
          kind == 0
              ? "./\\:\0\u202e\u200b".charAt(random.nextInt(7))
              : (char) random.nextInt(kind == 1 ? 128 : Character.MAX_VALUE));
    }

    String name = FileName.of(sent.toString());

    assertThat(name).isNotBlank().isNotIn(".", "..").doesNotContain("/", "\\", "\0", "\n");
    assertThat(FileName.forHeader(name)).matches("UTF-8''[\\w.%-]+");
    String entry = FileName.forArchive(name);
    assertThat(entry).matches("[^<>:\"/\\\\|?*\\p{Cc}]+(?<![. ])");
    assertThat(entry.getBytes(UTF_8)).hasSizeLessThanOrEqualTo(FileName.MAX_LENGTH);
    assertThat(name.codePointCount(0, name.length())).isLessThanOrEqualTo(FileName.MAX_LENGTH);
    assertThat(FileName.of(name)).as("sanitizing is idempotent").isEqualTo(name);
  }
}
