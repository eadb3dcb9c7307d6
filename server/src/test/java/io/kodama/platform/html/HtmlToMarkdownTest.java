package io.kodama.platform.html;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.model.Mentions;
import io.kodama.model.summary.BlockLine;
import io.kodama.model.summary.SyntaxScanner;
import io.kodama.model.text.InvisibleMarkers;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jsoup.nodes.Entities;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HtmlToMarkdownTest {

  private static String convert(String html) throws IOException {
    return HtmlToMarkdown.convert(BoundedHtml.parse(html), _ -> null);
  }

  /** A line break is written as ¶. */
  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '"',
      textBlock =
          """
          <h1>A</h1>b<h2>C</h2><h5>D</h5> => "# A¶b¶¶## C¶¶### D"
          <p>a  <b>b </b> <i>c</i> <s>d</s></p><p>e<br>f<br><br>g</p> => a **b** *c* ~~d~~¶¶e¶f¶¶g
          <ul><li>a<ul><li>b<li>c</ul><li>d</ul>e => - a¶    - b¶    - c¶- d¶¶e
          <ol start=3><li>a<li>b</ol> => 3. a¶4. b
          <ul><li><input type=checkbox checked> a<li><input type=checkbox>b</ul> => - [x] a¶- [ ] b
          a<blockquote><p>b</p><p>c</p></blockquote>d => a¶¶> b¶>¶> c¶¶d
          <pre>a  *b*<br>```</pre> => ````¶a  *b*¶```¶````
          <code>`a` @b</code> => `` `a` @b ``
          <a href='https://a.example/x (1)'>b</a> => [b](https://a.example/x%20%281%29)
          <a href='https://a.example/_x_'>https://a.example/_x_</a> => https://a.example/_x_
          <a href='javascript:x()'>a</a><script>b</script><style>c</style> => a
          <img src='https://a.example/b.png' alt=Plan> => [Plan](https://a.example/b.png)
          <table><tr><th>a<tr><td>b|c<td><p>d<p>e</table> => | a |  |¶| --- | --- |¶| b\\|c | d e |
          <table><tr><td><h1>a</h1><tr><td>b</table> => "# a¶b"
          snake_case C:\\temp a@b.example => snake_case C:\\temp a@b.example
          """)
  void shouldConvert(String html, String markdown) throws IOException {
    assertThat(convert(html)).isEqualTo(markdown.replace('¶', '\n'));
  }

  @Test
  void shouldKeepEmphasisWithinWordsAndAListOfOneItem() throws IOException {
    assertThat(SyntaxScanner.of(convert("これは<b>「重要」</b>です")).elements()).hasSize(1);
    assertThat(SyntaxScanner.of(convert("<ul><li>only</ul>")).lines())
        .extracting(BlockLine::kind)
        .containsExactly(BlockLine.Kind.LIST_ITEM);
  }

  @Test
  void shouldShowLiteralTextAsItIs() throws IOException {
    List<String> tokens =
        List.of(
            "*", "**", "_", "~", "~~", "`", "```", "\\", "[x]", "](", ">", "-", "1.", "#", "|",
            "@all", "a", "語", " ", " ");
    Random random = new Random(1);
    for (int i = 0; i < 5_000; i++) {
      String text =
          random
              .ints(1 + random.nextInt(8), 0, tokens.size())
              .mapToObj(tokens::get)
              .collect(Collectors.joining("", "", "z"))
              .replaceAll(" +", " ")
              .strip();
      String markdown = convert(Entities.escape(text) + "<br>" + Entities.escape(text));
      SyntaxScanner syntax = SyntaxScanner.of(markdown);
      String shown =
          IntStream.range(0, markdown.length())
              .mapToObj(at -> String.valueOf(syntax.shownAt(at)))
              .collect(Collectors.joining())
              .replace(String.valueOf(SyntaxScanner.HIDDEN), "");

      assertThat(InvisibleMarkers.strip(shown)).isEqualTo(text + "\n" + text);
      assertThat(syntax.lines()).as(text).allMatch(line -> line.kind() == BlockLine.Kind.TEXT);
      assertThat(Mentions.findCandidates(markdown)).as(text).isEmpty();
      assertThat(markdown).doesNotStartWith("# ");
    }
  }

  @Test
  void shouldBoundTheTreeAndTheOutput() throws IOException {
    String longLink = "<a href='https://a.example/%s'>".formatted("x".repeat(3_000));

    assertThat(convert("<div><b>".repeat(20_000) + "deep")).contains("deep");
    for (String html : List.of("<p>".repeat(300_000), longLink + "a<br>".repeat(10_000))) {
      assertThatThrownBy(() -> convert(html)).isInstanceOf(HtmlTooLargeException.class);
    }
  }
}
