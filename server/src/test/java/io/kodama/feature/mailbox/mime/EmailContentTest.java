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
    return InvisibleMarkers.strip(EmailContent.of(parse(source), LIMIT).text());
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
          String content = EmailContent.of(parse("From: a@a.example\n\n" + text), LIMIT).text();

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
          String content = EmailContent.of(email, limit).text();
          SyntaxScanner syntax = SyntaxScanner.of(content);

          assertThat(content).startsWith("✉️ ann@a.example").doesNotContain("\u202E", "\0", "\r");
          assertThat(content.getBytes(UTF_8).length).isLessThanOrEqualTo(limit);
          assertThat(Mentions.findCandidates(content)).as(content).isEmpty();
          assertThat(Mentions.mayMentionAll(content)).isFalse();
          assertThat(syntax.lines().stream().skip(2)).allMatch(line -> line.depth() > 0);
          for (InlineElement link : syntax.elements()) {
            if (link.kind() == InlineElement.Kind.LINK && link.end() < link.to()) {
              assertThat(content.substring(link.start(), link.end()))
                  .as(content)
                  .contains(URI.create(link.urlIn(content)).getHost());
            }
          }
        });
  }

  @Test
  void shouldReportACut() throws IOException {
    ReceivedEmail email = parse("From: a@a.example\n\n" + "😀".repeat(100) + " @scope/package");
    int length = EmailContent.of(email, LIMIT).text().getBytes(UTF_8).length;

    assertThat(EmailContent.of(email, length).isCut()).isFalse();
    for (int limit = length - 30; limit < length; limit++) {
      EmailContent content = EmailContent.of(email, limit);
      assertThat(content.isCut()).isTrue();
      assertThat(content.text()).endsWith("…").matches("\\P{Cs}*");
      assertThat(Mentions.findCandidates(content.text())).isEmpty();
    }
  }
}
