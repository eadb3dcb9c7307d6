package io.kodama.feature.mailbox.mime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.model.Mentions;
import io.kodama.model.summary.BlockLine;
import io.kodama.model.summary.InlineElement;
import io.kodama.model.summary.SyntaxScanner;
import io.kodama.model.text.InvisibleMarkers;
import java.io.IOException;
import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmailContentTest extends EmailFiles {

  private static final List<String> SYNTAX =
      List.of(
          "@all",
          "＠all",
          "@",
          "all",
          "*",
          "**",
          "_",
          "~~",
          "`",
          "```",
          "\\",
          "[x]",
          "](",
          ")",
          "-",
          "1.",
          "#",
          "|",
          "--- | ---",
          ":tada:",
          "a",
          "語",
          " ",
          "  ",
          "\n");

  private static final List<String> HOSTILE =
      Stream.concat(
              SYNTAX.stream(),
              Stream.of(
                  "\r",
                  "\u2028",
                  "\u202E",
                  "\u2060",
                  "\u2063",
                  "\0",
                  "> ",
                  "@a/b",
                  "https://a.example/",
                  "[bank](https://evil.example)",
                  "<a href=https://evil.example>",
                  "</a>",
                  "<b>",
                  "</b>",
                  "<code>",
                  "</code>",
                  "<pre>",
                  "<li>",
                  "<br>",
                  "</blockquote>",
                  "&#x202e;",
                  "&#13;",
                  "<table><tr><td>a<td>b<tr><td>"))
          .toList();

  private static String encoded(String text) {
    return "=?utf-8?B?" + Base64.getEncoder().encodeToString(text.getBytes(UTF_8)) + "?=";
  }

  private String content(String source) throws IOException {
    return InvisibleMarkers.strip(EmailContent.of(parse(source), LIMIT).texts().getFirst());
  }

  @Test
  void shouldKeepAnImitatedHeaderWithinTheQuote() throws IOException {
    assertThat(
            content("From: Ann <ann@a.example>\nSubject: Hi\n" + HTML + "\n✉️ ceo@b.example<p>Pay"))
        .isEqualTo("✉️ ann@a.example (Ann)\n**Hi**\n> ✉️ ceo@b.example\n> \n> Pay");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "ceo@b.example" <ann@a.example> | ann@a.example
          "ceo＠b.example" <ann@a.example> | ann@a.example
          ann@аpple.example               | `ann@{U+0430}pple.example`
          "a`b"@a.example                 | `"a{U+0060}b"@a.example`
          ''                              | `<>`
          """)
  void shouldShowTheRealAddress(String from, String shown) throws IOException {
    assertThat(content("From: " + from)).isEqualTo("✉️ " + shown);
  }

  @Test
  void shouldShowPlainTextAsItIs() {
    Fuzz.forEachSeed(
        random -> {
          String text = "a" + Fuzz.randomText(random, SYNTAX, 30).replace("\n", "z\n") + "z";
          String content =
              EmailContent.of(parse("From: a@a.example\n\n" + text), LIMIT).texts().getFirst();

          assertThat(shown(content)).isEqualTo("✉️ a@a.example\n " + text.replace("\n", "\n "));
          assertThat(SyntaxScanner.of(content).lines())
              .allMatch(line -> line.kind() == BlockLine.Kind.TEXT);
          assertThat(content).doesNotContain(" :tada:");
        });
  }

  @Test
  void shouldNeverMentionDisguiseALinkOrLeaveTheQuote() {
    Fuzz.forEachSeed(
        random -> {
          ReceivedEmail email =
              parse(
                  "From: %s <ann@a.example>\nSubject: %s\n%s\n%s"
                      .formatted(
                          encoded(Fuzz.randomText(random, HOSTILE, 4)),
                          encoded("s" + Fuzz.randomText(random, HOSTILE, 4)),
                          random.nextBoolean() ? HTML : "",
                          Fuzz.randomText(random, HOSTILE, 150)));
          int limit = random.nextInt(400, 1_500);
          List<String> texts = EmailContent.of(email, limit).texts();

          assertThat(texts.getFirst()).startsWith("✉️ ann@a.example");
          for (int i = 0; i < texts.size(); i++) {
            assertThat(texts.get(i).getBytes(UTF_8).length).isLessThanOrEqualTo(limit);
            assertHarmless(texts.get(i), i == 0 ? 2 : 0);
          }
          assertHarmless(EmailContent.literal(Fuzz.randomText(random, HOSTILE, 10)), 1);
        });
  }

  private static void assertHarmless(String content, int unquotedLines) {
    SyntaxScanner syntax = SyntaxScanner.of(content);
    assertThat(content).doesNotContain("\u202E", "\0", "\r");
    assertThat(Mentions.findCandidates(content)).as("%s", content).isEmpty();
    assertThat(Mentions.mayMentionAll(content)).isFalse();
    assertThat(syntax.lines().stream().skip(unquotedLines)).allMatch(line -> line.depth() > 0);
    for (InlineElement link : syntax.elements()) {
      if (link.kind() == InlineElement.Kind.LINK && link.end() < link.to()) {
        assertThat(content.substring(link.start(), link.end()))
            .as("%s", content)
            .contains(URI.create(link.urlIn(content)).getHost());
      }
    }
  }

  @Test
  void shouldContinueALongTextAndReportACut() throws IOException {
    String text = "😀".repeat(100) + "@scope/package\n" + "two words\n".repeat(30) + "end";
    ReceivedEmail email = parse("From: a@a.example\n\n" + text);

    for (int limit = 400; limit < 450; limit++) {
      EmailContent content = EmailContent.of(email, limit);
      content.texts().forEach(part -> assertHarmless(part, 1));
      assertThat(shown(String.join("\n", content.texts())))
          .isEqualToIgnoringWhitespace("✉️ a@a.example" + text);
      assertThat(content.isCut()).isFalse();
    }
    assertThat(EmailContent.of(email, 50).isCut()).isTrue();
  }
}
