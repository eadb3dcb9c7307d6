package io.kodama.feature.importexport.exports;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.model.MessageText;
import io.kodama.model.summary.LiteralTexts;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SafeMarkdownTest {

  private static final List<String> TOKENS =
      List.of(
          ">",
          "> ",
          "- ",
          "1. ",
          "*",
          "**",
          "_",
          "~~",
          "\u2060**\u2060",
          "\u2060~~\u2060",
          "\u2063",
          "\u2064",
          "[",
          "![",
          "](x)",
          "]",
          "(",
          "`",
          "<",
          "|",
          "-|",
          "\n",
          " ",
          "a",
          "\\",
          "&",
          "```",
          "\n```\n",
          "\r",
          "\n  - ",
          "[x] ",
          "\n|-|\n",
          "](tel:1)",
          "https://a.bc/",
          "\"",
          "@a",
          "ع");

  private static final Pattern TAG = Pattern.compile("<(/?)(\\w+)[^<>]*>");

  /** Returns the HTML without its wrapper. */
  private static String render(String text, InlineHtml.Name... mentions) {
    return SafeMarkdown.render(text, List.of(mentions)).replaceAll("</?div[^>]*>\n?", "");
  }

  private void assertBounded(String text) {
    assertThat(render(text).length()).isLessThan(400_000);
  }

  @Test
  void shouldApplyInvisibleMarkers() {
    assertThat(render("- \u2064月\u2060~~\u2060曜/\u2060~~\u2060火 \u2063*a\u2063*"))
        .isEqualTo("<ul><li>月<del>曜/</del>火 *a*</li></ul>");
  }

  @Test
  void shouldKeepLiteralText() throws IOException {
    assertThat(LiteralTexts.all())
        .allSatisfy(
            text -> assertThat(render(text)).isEqualTo("<p>" + InlineHtml.escaped(text) + "</p>"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      textBlock =
          """
    これは**「大事」**です 2*3*4 => <p>これは<strong>「大事」</strong>です 2*3*4</p>
    ***a*** `*b*` \\*c\\* => <p><strong><em>a</em></strong> <code>*b*</code> *c*</p>
    a¶===¶¶    b => <p>a<br>===<br><br>    b</p>
    > a¶b => <blockquote><p>a</p></blockquote><p>b</p>
    > ```js¶>  <a>¶> ```¶b => <blockquote><pre><code> &lt;a&gt;¶</code></pre></blockquote><p>b</p>
    2) a¶  - b¶5) c¶  d => <ol><li>2) a<ul><li>b</li></ul></li><li>5) c<br>d</li></ol>
    - [x] a => <ol><li>☑ a</li></ol>
    | a |¶|-:|¶| b\\|c | => <table><tr><th>a</th></tr><tr><td align="right">b|c</td></tr></table>
    [https://a.bc](tel:1"x) => <p><a rel="nofollow" href="tel:1&quot;x">https://a.bc</a></p>
    [a](javascript:b) => <p>[a](javascript:b)</p>
    @all مرحبا => <p><bdi>@all</bdi> مرحبا</p>
    """)
  void shouldFormatLikeTheWebApp(String text, String html) {
    for (String lineBreak : List.of("\n", "\r\n")) {
      assertThat(render(text.replace("¶", lineBreak))).isEqualTo(html.replace('¶', '\n'));
    }
  }

  @Test
  void shouldNotFormatDisplayNames() {
    assertThat(render("@ann hi", new InlineHtml.Name(0, 4, "@<Ann> *Lee*")))
        .isEqualTo("<p>@&lt;Ann&gt; *Lee* hi</p>");
  }

  @Test
  void shouldNestTagsAndShowTheTextOfTheSummary() {
    Fuzz.forEachSeed(
        random -> {
          String text = Fuzz.randomText(random, TOKENS, 60);
          String html = render(text).replace("<br>", "");
          Deque<String> open = new ArrayDeque<>();
          for (MatchResult tag : TAG.matcher(html).results().toList()) {
            if (tag.group(1).isEmpty()) {
              open.push(tag.group(2));
            } else {
              assertThat(open.pop()).as(text).isEqualTo(tag.group(2));
            }
          }
          String spacesAndBullets = "[\\s*-]";
          assertThat(open).as(text).isEmpty();
          assertThat(TAG.matcher(html).replaceAll("").replaceAll(spacesAndBullets, ""))
              .as(text)
              .isEqualTo(
                  InlineHtml.escaped(LiteralTexts.summaryOf(text))
                      .replaceAll(spacesAndBullets, ""));
        });
  }

  @Test
  void shouldRenderOrdinaryMarkdown() {
    assertThat(render("> - **a** ~~b~~\n> - [c](https://x.example)\n\n|d|\n|-|\n|<e>|"))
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
        Fuzz.runCapped(pair + " " + depth, () -> assertThat(render(text)).contains("core"));
      }
    }
  }

  @Test
  void shouldNotMultiplyTableCellsOrLinkTargets() {
    String table = "|".repeat(600) + "\n" + "|-".repeat(599) + "|\n" + "|a\n".repeat(700);
    String links = "[a]: /" + "x".repeat(2_000) + "\n\n" + "[a] ".repeat(490);

    assertThat(List.of(table, links))
        .allSatisfy(text -> assertThat(render(text)).hasSizeLessThan(10 * text.length()));
  }

  @Test
  void shouldRenderAnyTextWithinBounds() {
    Fuzz.forEachSeed(random -> assertBounded(Fuzz.randomText(random, TOKENS, 2_000)));
    Fuzz.forEachRepetition(TOKENS, MessageText.MAX_CODE_POINTS, this::assertBounded);
  }
}
