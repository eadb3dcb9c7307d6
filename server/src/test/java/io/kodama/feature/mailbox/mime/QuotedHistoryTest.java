package io.kodama.feature.mailbox.mime;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuotedHistoryTest extends EmailFiles {

  private static final String WROTE = "On Mon, Jan 4, 2027 at 10:00 AM Ann <ann@a.example> wrote:";
  private static final String OUTLOOK =
      "From: Ann\nSent: Monday, January 4, 2027 10:00\nTo: Bob\nSubject: Plan\n\n";
  private static final String LONG_QUOTE = "> 1\n> 2\n> 3\n> 4\n> 5\n> 6\n> 7\n";

  static final List<String> ATTRIBUTIONS =
      List.of(
          WROTE,
          "On Mon, Jan 4, 2027 at 10:00 AM Ann Lee <\nann@a.example> wrote:",
          "On Jan 4, 2027, at 10:00, Ann Lee\n<ann@a.example>\nwrote:",
          "On 1/4/27 10:00, Ann wrote:",
          "> On Jan 4, 2027, at 10:00, Ann <ann@a.example> wrote:\n>",
          "Am 04.01.27 um 10:00 schrieb Ann:",
          "2027年1月4日(月) 10:00 山田 太郎 <yamada@a.example>:",
          "> 2027/01/04 10:00、山田 太郎 <yamada@a.example>のメール:",
          "On 2027/01/04 10:00, 山田 太郎 wrote:",
          "山田 太郎 さんは書きました:",
          "----- Original Message -----");

  static final List<String> HISTORIES =
      List.of(
          LONG_QUOTE,
          "-----Original Message-----\n" + OUTLOOK + "Old",
          "________________________________\n" + OUTLOOK + "Old",
          "差出人: 山田\n送信日時: 2027年1月4日 10:00\n宛先: 鈴木\n件名: RE: Plan\n\nOld");

  static final List<String> HTML_HISTORIES =
      List.of(
          "<div class=gmail_quote><div>On Mon, Jan 4, 2027 at 10:00\u202FAM Ann &lt;<a"
              + " href=mailto:ann@a.example>ann@a.example</a>&gt; wrote:<br></div><blockquote>Old",
          "<blockquote type=cite>2027/01/04 10:00、山田 &lt;y@a.example&gt;のメール:<br><br>"
              + "</blockquote><blockquote type=cite>Old",
          "<div class=moz-cite-prefix>On 1/4/27 10:00, Ann wrote:</div><blockquote><pre>Old",
          "<div class=yahoo_quoted><div>On Monday, January 4, 2027, Ann wrote:</div><div>Old",
          "<hr><div id=divRplyFwdMsg><b>From:</b> Ann<br><b>Sent:</b> Monday<br>"
              + "<b>Subject:</b> Plan</div><div>Old");

  static final List<String> TEXTS_TO_KEEP =
      List.of(
          WROTE + "\n> When?\n\nToday.\n\n> Where?\n\nHere.",
          WROTE + "\n> Only a quote",
          "The log says:\n" + LONG_QUOTE.strip(),
          "I ran it.\n> npm start",
          "New\n" + WROTE + "\nNot a quote",
          "See my answers below.\n\n" + OUTLOOK + "When? Today.",
          "赤字で回答します。\n\n" + WROTE + "\n> いつですか。今日です。",
          "Hi Ann,\n\n" + OUTLOOK + "When?\n\nToday.",
          OUTLOOK + "When?\n\nToday.",
          "I also got this one.\n\n" + OUTLOOK.replace("Plan", "Invoice") + "Pay",
          "FYI\n\n---------- Forwarded message ---------\n" + OUTLOOK + WROTE + "\n> Old",
          "FYI\n\n> Begin forwarded message:\n" + LONG_QUOTE.strip(),
          "FYI\n\n-------- 転送メッセージ --------\n" + OUTLOOK + "Old");

  private ReceivedEmail reply(String text) throws IOException {
    return parse("Subject: Re: Plan\n\n" + text);
  }

  private static void assertOnlyNewText(ReceivedEmail email) {
    assertThat(body(email)).isEqualTo("New");
    assertThat(email.isShortened()).isTrue();
  }

  @ParameterizedTest
  @FieldSource("ATTRIBUTIONS")
  void shouldRemoveAnAttributedQuoteAtTheEnd(String attribution) throws IOException {
    assertOnlyNewText(reply("New\n\n" + attribution + "\n> Old\n>> Older\n"));
  }

  @ParameterizedTest
  @FieldSource("HISTORIES")
  void shouldRemoveHistoryWithoutAnAttribution(String history) throws IOException {
    assertOnlyNewText(reply("New\n\n" + history));
  }

  @ParameterizedTest
  @FieldSource("HTML_HISTORIES")
  void shouldRemoveHtmlHistory(String history) throws IOException {
    assertOnlyNewText(parse("Subject: Re: Plan\n" + HTML + "\n<div>New</div>" + history));
  }

  @Test
  void shouldKeepTheEndOfALongQuoteAboveAnAnswer() throws IOException {
    assertThat(body(reply(WROTE + "\n" + LONG_QUOTE + "\nYes\n\n" + LONG_QUOTE + "-- \nBob")))
        .isEqualTo(WROTE + "\n\n> …\n> 5\n> 6\n> 7\n\nYes\n--\nBob");
  }

  @ParameterizedTest
  @FieldSource("TEXTS_TO_KEEP")
  void shouldKeepWhatMayBeNewOrForwarded(String text) throws IOException {
    ReceivedEmail email = reply(text);

    assertThat(body(email)).isEqualTo(text);
    assertThat(email.isShortened()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Fwd: Plan", "FW: Re: Plan", "[Sales] 転送: Plan", "【転送】Plan"})
  void shouldKeepAllOfAForward(String subject) throws IOException {
    String text = "FYI\n\n" + OUTLOOK + "Yes\n\n" + WROTE + "\n> Old";

    assertThat(body(parse("In-Reply-To: <a@a>\nSubject: " + subject + "\n\n" + text)))
        .isEqualTo(text);
  }

  @Test
  void shouldKeepEveryNewLine() {
    List<String> starts =
        List.of("", "On 1/4 I come ", "On Monday at 10:00 ", "2027年1月5日 10:00 ", "From: ", "> \n");
    Fuzz.forEachSeed(
        random -> {
          StringBuilder text = new StringBuilder();
          List<String> newLines = new ArrayList<>();
          for (int i = random.nextInt(1, 10); i > 0; i--) {
            if (random.nextBoolean()) {
              text.append(random.nextBoolean() ? Fuzz.pick(random, ATTRIBUTIONS) + "\n" : "");
              text.repeat("> Old\n", random.nextInt(1, 12));
            } else {
              newLines.add("new text " + i + (random.nextBoolean() ? "." : ""));
              text.append(Fuzz.pick(random, starts)).append(newLines.getLast()).append('\n');
            }
            text.repeat('\n', random.nextInt(2));
          }

          String body = body(reply(text.toString()));
          assertThat(newLines).as("%s", text).allMatch(body::contains);
        });
  }
}
