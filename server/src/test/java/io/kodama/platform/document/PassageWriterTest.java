package io.kodama.platform.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.Fuzz;
import java.util.List;
import org.junit.jupiter.api.Test;

class PassageWriterTest {

  private static List<String> split(String input) {
    DocumentText text = new DocumentText();
    PassageWriter out = new PassageWriter(text::add);
    out.append(input);
    out.finish();
    return text.passages();
  }

  @Test
  void shouldBreakAtALineThenASentenceThenASpace() {
    String words = "word ".repeat(80);

    assertThat(split(words + "end\n" + "A sentence. ".repeat(80)).getFirst()).endsWith("end");
    assertThat(split(words + "end. " + words.repeat(3)).getFirst()).endsWith("end.");
    assertThat(split("会議は十時からです。".repeat(300))).allMatch(passage -> passage.endsWith("。"));
    assertThat(split(words.repeat(9))).allMatch(passage -> passage.matches("word( word)*+"));
    assertThat(split("a " + "b".repeat(999) + " c")).containsExactly("a", "b".repeat(999), "c");
  }

  @Test
  void shouldKeepEveryVisibleCharacter() {
    List<String> tokens =
        List.of("a", "b".repeat(333), "𠮷".repeat(250), " ", "\r\n", ". ", "。", "\0");
    Fuzz.forEachSeed(
        random -> {
          String input = Fuzz.randomText(random, tokens, 60);

          assertThat(String.join("", split(input)).replaceAll("\\s", ""))
              .isEqualTo(input.replaceAll("[\\s\0]", ""));
        });
  }

  @Test
  void shouldRemoveLoneSurrogatesAndSoftHyphens() {
    assertThat(split("\uFEFFa\uD800b\uDC00 in\u00ADvoice\0\t c")).containsExactly("ab invoice c");
  }

  @Test
  void shouldKeepTheGapsThatSearchInterprets() {
    String wrapped = "word ".repeat(70) + "cross-\u2028border " + "word ".repeat(200);

    assertThat(split("T O P   S E C R E T, 請　求　書")).containsExactly("T O P  S E C R E T, 請 求 書");
    assertThat(split("1\u202F234\u00A0567 a\u00A0b")).containsExactly("1\u00A0234\u00A0567 a b");
    assertThat(split("in\u00AD\u2028voice")).containsExactly("invoice");
    assertThat(split(wrapped).getFirst()).contains("cross-\nborder");
  }

  @Test
  void shouldStopAfterTheLastPassage() {
    DocumentText text = new DocumentText();
    PassageWriter out = new PassageWriter(text::add);
    for (int page = 1; page <= DocumentText.MAX_PASSAGES; page++) {
      out.nextPage();
      out.append("a");
    }
    out.nextPage();

    assertThatThrownBy(() -> out.append("a")).hasMessage("the text limit is reached");
    assertThat(text.pages()).hasSize(DocumentText.MAX_PASSAGES);
    assertThatIllegalArgumentException().isThrownBy(() -> text.add(5_000, "a"));
  }

  @Test
  void shouldRejectInvalidPassagesFromTheWorker() {
    DocumentText text = new DocumentText();
    text.add(2, "a");
    for (String passage : List.of("", " ", "a\0", "a\uD800", "a".repeat(1_001))) {
      assertThatIllegalArgumentException().isThrownBy(() -> text.add(2, passage));
    }
    for (int page : List.of(-2, 0, 1)) {
      assertThatIllegalArgumentException().isThrownBy(() -> text.add(page, "a"));
    }
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> {
              for (int i = 0; i <= DocumentText.MAX_CHARS / 1_000; i++) {
                text.add(2, "a".repeat(1_000));
              }
            });
  }
}
