package io.kodama.feature.importexport.exports;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.model.MessageText;
import java.util.List;
import org.junit.jupiter.api.Test;

class SafeMarkdownTest {

  private static final List<String> TOKENS =
      List.of(
          ">", "> ", "- ", "1. ", "*", "**", "_", "~~", "[", "![", "](x)", "]", "(", "`", "<", "|",
          "-|", "\n", " ", "a", "\\", "&");

  private final SafeMarkdown markdown = new SafeMarkdown();

  private void assertBounded(String text) {
    assertThat(markdown.render(text, "test").length()).isLessThan(400_000);
  }

  @Test
  void shouldRenderOrdinaryMarkdown() {
    assertThat(markdown.render("> - **a** ~~b~~ [c](https://x.example)\n\n|d|\n|-|\n|<e>|", "test"))
        .contains("<blockquote>", "<li><strong>a</strong> <del>b</del>", "<td>&lt;e&gt;</td>");
  }

  @Test
  void shouldKeepTheTextOfEveryDeeplyNestedConstruct() {
    List<List<String>> pairs =
        List.of(
            List.of(">", ""),
            List.of("- ", ""),
            List.of("1. ", ""),
            List.of("> - ", ""),
            List.of("*", "*"),
            List.of("**", "**"),
            List.of("*a _a ", " a_ a*"),
            List.of("~~a ", " a~~"),
            List.of("![", "](x)"),
            List.of("[", "](x)"));
    for (List<String> pair : pairs) {
      int maxDepth = (MessageText.MAX_CODE_POINTS - 4) / String.join("", pair).length();
      for (int depth : List.of(SafeMarkdown.MAX_DEPTH, 249, 499, maxDepth)) {
        String text = pair.getFirst().repeat(depth) + "core" + pair.getLast().repeat(depth);
        Fuzz.runCapped(
            pair + " " + depth, () -> assertThat(markdown.render(text, "test")).contains("core"));
      }
    }
  }

  @Test
  void shouldNotMultiplyTableCellsOrLinkTargets() {
    String table = "|".repeat(600) + "\n" + "|-".repeat(599) + "|\n" + "|a\n".repeat(700);
    String links = "[a]: /" + "x".repeat(2_000) + "\n\n" + "[a] ".repeat(490);

    assertThat(List.of(table, links))
        .allSatisfy(text -> assertThat(markdown.render(text, "test")).startsWith("<pre>"));
  }

  @Test
  void shouldRenderAnyTextWithinBounds() {
    Fuzz.forEachSeed(random -> assertBounded(Fuzz.randomText(random, TOKENS, 2_000)));
    Fuzz.forEachRepetition(TOKENS, MessageText.MAX_CODE_POINTS, this::assertBounded);
  }
}
