package io.kodama.feature.mailbox.mime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmailParserTest extends EmailFiles {

  private static final String IMAGE =
      "Content-Type: image/png\nContent-Transfer-Encoding: base64\n\nAAEC/w==";
  private static final String FORWARDED =
      "Content-Type: message/rfc822\n\nFrom: bob@b.example\nSubject: Re: Plan\n"
          + multipart("parallel", "\nYes\n\nOn Jan 4, 2027, Ann wrote:\n> Ready?", IMAGE);
  private static final String RICH =
      "From: Ann <ann@a.example>\nSubject: =?UTF-8?B?6KaL56mN5pu4?=\n"
          + multipart(
              "mixed",
              multipart(
                  "alternative",
                  "\nPlain",
                  "Content-Type: text/calendar\n\nBEGIN:VCALENDAR",
                  multipart("related", HTML + "\n<b>Rich</b><img src=cid:1>", IMAGE)),
              """
              Content-Disposition: attachment; filename*=utf-8''%61.txt
              Content-Transfer-Encoding: quoted-printable

              a=3D=
              b
              """,
              "\nFooter",
              FORWARDED);

  private static byte[] read(EmailAttachment attachment) throws IOException {
    try (InputStream in = attachment.open()) {
      return in.readAllBytes();
    }
  }

  @Test
  void shouldShowTheRichestTextAndAttachEveryFile() throws IOException {
    ReceivedEmail email = parse(RICH);

    assertThat(body(email))
        .isEqualTo(
            """
            **Rich**

            Footer

            From: bob@b.example
            Subject: Re: Plan

            Yes

            On Jan 4, 2027, Ann wrote:
            > Ready?""");
    assertThat(email.attachments())
        .extracting(EmailAttachment::name)
        .containsExactly("image.png", "invite.ics", "a.txt", "message.eml");
    assertThat(read(email.attachments().get(0))).containsExactly(0, 1, 2, -1);
    assertThat(read(email.attachments().get(2))).asString(UTF_8).isEqualTo("a=b\r\n");
    assertThat(email.isDamaged() || email.isShortened()).isFalse();
  }

  @Test
  void shouldShowPlainTextIfTheHtmlIsEmptyOrTooLarge() throws IOException {
    for (String html : List.of("<p> </p>", "<p>".repeat(210_000))) {
      assertThat(body(parse(multipart("alternative", "\nPlain", HTML + "\n" + html))))
          .isEqualTo("Plain");
    }
  }

  @Test
  void shouldOmitSignaturesAndOnlyAttachTheEmailThatBounced() throws IOException {
    ReceivedEmail signed =
        parse(multipart("signed", "\nText", "Content-Type: application/pgp-signature\n\nx"));
    assertThat(body(signed)).isEqualTo("Text");
    assertThat(signed.attachments()).isEmpty();

    String status = "Content-Type: message/delivery-status\n\nStatus: 5.1.1";
    ReceivedEmail bounce = parse(multipart("report", "\nFailed", status, FORWARDED));
    assertThat(body(bounce)).isEqualTo("Failed\n\nStatus: 5.1.1");
    assertThat(bounce.attachments()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          filename=annual report.pdf                                     | annual report.pdf
          filename="a;\\"b\\".pdf"; size=1                               | a;"b".pdf
          filename="見積書.pdf"                                          | 見積書.pdf
          filename="=?ISO-2022-JP?B?GyRCLSEbKEI=?= =?utf-8?Q?.pdf?="     | ①.pdf
          filename=x; filename*=Shift_JIS'ja'%87%40.pdf                  | ①.pdf
          filename*0*=UTF-8''%E8%A6; filename*2=".pdf"; filename*1*=%8B  | 見.pdf
          filename*0="=?UTF-8?B?6KaL"; filename*1="?=.pdf"               | 見.pdf
          filename=""                                                    | text.txt
          """)
  void shouldDecodeFileNames(String parameters, String name) throws IOException {
    assertThat(parse("Content-Disposition: attachment; " + parameters + "\n\nx").attachments())
        .extracting(EmailAttachment::name)
        .containsExactly(name);
  }

  @ParameterizedTest
  @CsvSource({
    "Shift_JIS, windows-31j, ①㈱髙橋です",
    "iso-2022-jp, x-windows-iso2022jp, ①㈱髙橋ですｶﾅ",
    "EUC-JP, x-eucJP-Open, ①㈱です",
    "us-ascii, ISO-2022-JP, 山田です",
    "iso-2022-jp, EUC-JP, 山田です",
    "iso-2022-jp, UTF-8, 山田です",
    "'', UTF-8, 山田です",
    "iso-8859-1, windows-1252, “café” €5",
    "unknown-8bit, UTF-8, café",
    "koi8-r, KOI8-R, Привет",
    "gb2312, GBK, 謝謝",
    "utf-16, UTF-16, 山田"
  })
  void shouldDecodeTextWhateverItsLabel(String label, String charset, String text)
      throws IOException {
    ReceivedEmail email =
        parse(
            "Content-Type: text/plain; charset=\"%s\"\nContent-Transfer-Encoding: BASE64\n\n%s"
                .formatted(
                    label,
                    Base64.getEncoder().encodeToString(text.getBytes(Charset.forName(charset)))));

    assertThat(body(email)).isEqualTo(text);
    assertThat(email.isDamaged()).isFalse();
  }

  @Test
  void shouldJoinFlowedLines() throws IOException {
    String flowed = "Content-Type: text/plain; format=Flowed";

    assertThat(body(parse(flowed + "\n\n> a \n> b \nc \nd\n From\n-- \nAnn")))
        .isEqualTo("> a b\nc d\nFrom\n--\nAnn");
    assertThat(body(parse(flowed + "; delsp=yes\n\nお世 \n話"))).isEqualTo("お世話");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '"',
      textBlock =
          """
          <h1>News</h1><pre>a¶b</pre> => **News**¶¶a¶b
          <p class=MsoNormal>a<p class=MsoNormal>b<p class=MsoNormal>&nbsp;<p class=MsoNormal>c => a¶b¶¶c
          <table role=presentation><tr><td>a<td>b<tr><td>c</table> => a¶b¶c
          <table><tr><td>a<td>b<tr><td>c<td>d</table> => | a | b |¶| --- | --- |¶| c | d |
          <a href='https://evil.example/x'>bank.example</a> => bank.example ([evil.example](https://evil.example/x))
          <a href='https://аpple.example'>Go</a> => Go ([xn--pple-43d.example](https://аpple.example))
          <a href='https://bank.example@evil.example'>Go</a> => Go
          <a href='https://a.example/b'>https://a.example/b</a> => https://a.example/b
          <a href='mailto:b@b.example?cc=c'>a@a.example</a> => a@a.example (b@b.example)
          <a href='https://a.example'><img src='https://a.example/i' alt=Shop></a> => Shop ([a.example](https://a.example))
          """)
  void shouldConvertHtml(String html, String markdown) throws IOException {
    assertThat(body(parse(HTML + "\n" + html.replace('¶', '\n'))))
        .isEqualTo(markdown.replace('¶', '\n'));
  }

  @ParameterizedTest
  @CsvSource({"<img src=https://a.example/pixel.gif>", "<div style='display: none'>Secret</div>"})
  void shouldRemoveRemoteImagesAndHiddenText(String html) throws IOException {
    ReceivedEmail email = parse(HTML + "\nText" + html);

    assertThat(body(email)).isEqualTo("Text");
    assertThat(email.isShortened()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "Content-Type: multipart/mixed; boundary=b¶¶--b¶¶Text¶--b¶Content-Transfer-Encoding: x¶¶a¶--b--",
    "Subject: =?utf-8?Q?=FF?=¶¶Text",
    "No colon¶¶Text",
    "Content-Type: multipart/mixed; boundary=b¶¶--b¶No colon¶¶Text¶--b--",
    "Content-Type: multipart/mixed¶¶Text",
    "Content-Type: multipart/mixed; boundary=b¶¶Text",
    "Content-Type: multipart/mixed; boundary=b¶¶--b¶¶Text"
  })
  void shouldShowWhatIsLeftOfADamagedEmail(String source) throws IOException {
    ReceivedEmail email = parse(source.replace('¶', '\n'));

    assertThat(body(email)).isEqualTo("Text");
    assertThat(email.isDamaged()).isTrue();
  }

  @Test
  void shouldParseEveryMutation() {
    Fuzz.forEachSeed(
        random -> {
          ReceivedEmail email = parse(mutate(RICH, random).getBytes(ISO_8859_1));

          assertThat(EmailContent.of(email, LIMIT).texts().getFirst()).isNotBlank();
          assertThat(email.headers().recipients()).isEmpty();
          for (EmailAttachment attachment : email.attachments()) {
            assertThat(attachment.name()).isNotBlank();
            assertThat(read(attachment).length).isLessThan(10 * RICH.length());
          }
        });
  }

  private static String mutate(String source, Random random) {
    StringBuilder text = new StringBuilder(source);
    for (int i = random.nextInt(1, 12); i > 0; i--) {
      int at = random.nextInt(text.length());
      int other = random.nextInt(text.length());
      switch (random.nextInt(3)) {
        case 0 -> text.setCharAt(at, (char) random.nextInt(256));
        case 1 -> text.delete(at, at + random.nextInt(20));
        default -> text.insert(at, text.substring(other, Math.min(text.length(), other + 30)));
      }
    }
    return text.toString();
  }

  @Test
  void shouldBoundPartsNestingAndHeaders() {
    String nested =
        IntStream.range(0, 5_000)
            .mapToObj("Content-Type: multipart/mixed; boundary=%1$d\n\n--%1$d\n"::formatted)
            .collect(Collectors.joining());
    for (String source :
        List.of(
            nested,
            "Content-Type: message/rfc822\n\n".repeat(5_000),
            multipart("mixed", (IMAGE + "\n--mixed\n").repeat(10_000)),
            "Content-Type: multipart/mixed\n\n--" + "a".repeat(1 << 20) + "\n",
            "a:\n".repeat(2_000_000))) {
      Fuzz.runCapped(
          source.substring(0, 30),
          () -> {
            ReceivedEmail email = parse(source);
            assertThat(email.isDamaged()).isTrue();
            assertThat(email.attachments()).hasSizeLessThanOrEqualTo(500);
          });
    }
  }

  @Test
  @Tag("long")
  void shouldParseLargeEmailsInBoundedMemory() {
    String text = "QUJD".repeat(19).concat("\r\n").repeat(330_000);
    for (String header : List.of("", HTML, IMAGE.substring(0, IMAGE.indexOf("\n\n") + 1))) {
      byte[] source = multipart("mixed", header + "\n" + text).getBytes(UTF_8);
      Fuzz.runCapped(
          header,
          () -> {
            ReceivedEmail email = parse(source);
            long size = 0;
            for (EmailAttachment attachment : email.attachments()) {
              try (InputStream in = attachment.open()) {
                size += in.transferTo(OutputStream.nullOutputStream());
              }
            }
            assertThat(size == 57 * 330_000 || email.isShortened()).isTrue();
          });
    }
  }

  @Test
  @Tag("long")
  void shouldTakeLinearTime() {
    List<String> tokens =
        List.of(
            "a",
            " ",
            "\n",
            ">",
            "> a\n",
            "@a",
            ":a",
            "\"",
            "(",
            "<",
            "<a@",
            "=?a?B?",
            ";a=",
            "[",
            "Re: ",
            "1",
            "*",
            "`",
            "On 1/1 ",
            "From: a\n",
            "a.",
            "https://a.b/",
            "<b>a",
            "<table><td>",
            "<a href=https://a.b>a</a>",
            "<h1>a",
            "<img alt=a>",
            "<pre>\n",
            "<blockquote>a",
            "\n a");
    for (String start :
        List.of(
            "Subject: Re: a\n\n",
            "Subject: Re: a\n" + HTML + "\n",
            "Subject: ",
            "From: ",
            "To: ",
            "Content-Type: ")) {
      Fuzz.forEachRepetition(
          tokens,
          200_000,
          input -> {
            ReceivedEmail email = parse(start + input);
            assertThat(email.headers().recipients()).hasSizeLessThanOrEqualTo(1_000);
            assertThat(EmailContent.of(email, LIMIT).texts().getFirst().length())
                .isLessThanOrEqualTo(LIMIT);
          });
    }
  }
}
