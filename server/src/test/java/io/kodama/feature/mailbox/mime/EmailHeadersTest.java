package io.kodama.feature.mailbox.mime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmailHeadersTest extends EmailFiles {

  private EmailHeaders headers(String fields) {
    return EmailHeaders.parse(fields.replace("¶", "\r\n").getBytes(UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Plain¶ and folded                                | Plain and folded
          Re: =?utf-8?Q?caf=C3=A9_au?= =?UTF-8?q?_lait?= ! | Re: café au lait !
          =?UTF-8?B?Yeimi+ep?=¶ =?UTF-8?B?jeabuA==?=     | a見積書
          =?iso-2022-jp?B?GyRCLSEtahsoQg==?=               | ①㈱
          [a]=?Shift_JIS*ja?B?h0CHig==?=                   | [a]①㈱
          =?x-unknown?Q?abc?=                              | =?x-unknown?Q?abc?=
          見積書                                           | 見積書
          """)
  void shouldDecodeTheSubject(String raw, String subject) {
    assertThat(headers("Subject: " + raw).subject()).isEqualTo(subject);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "Lee, Ann" <ann@a.example>                       | Lee, Ann          | ann@a.example
          Lee, Ann <ann@a.example>                         | Lee, Ann          | ann@a.example
          ann@a.example (Ann)                              | Ann               | ann@a.example
          "=?UTF-8?B?5bGx55Sw?=" <y.@a.example>            | 山田              | y.@a.example
          "<ceo@b.example>" <ann@a.example>                | <ceo@b.example>   | ann@a.example
          ceo@b.example <ann@a.example>                    | ceo@b.example     | ann@a.example
          =?utf-8?Q?=3Cceo=40b.example=3E?= <ann@a.example> | <ceo@b.example>  | ann@a.example
          MAILER-DAEMON <>                                 | MAILER-DAEMON     | ''
          """)
  void shouldSeparateTheNameFromTheAddress(String from, String name, String address) {
    assertThat(headers("From: " + from).sender()).isEqualTo(new EmailHeaders.Sender(name, address));
  }

  @Test
  void shouldListRecipientsWithoutThoseInDisplayNames() {
    EmailHeaders headers =
        headers(
            """
            Delivered-To: box+Ab1@a.example
            X-Original-To: <support@a.example>
            To: "sales@a.example" <ann@a.example>,
             Team: bob@a.example;
            cc: eve@a.example""");

    assertThat(headers.envelopeRecipients())
        .containsExactly("box+Ab1@a.example", "support@a.example");
    assertThat(headers.recipients())
        .containsExactly("ann@a.example", "bob@a.example", "eve@a.example");
  }

  @Test
  void shouldListTheNearestReferencesAndTheFirst() {
    String references =
        IntStream.range(0, 500).mapToObj("¶ <%d@a>"::formatted).collect(Collectors.joining());
    EmailHeaders headers =
        headers("Message-Id:¶ <new@a> (x)¶In-Reply-To: <499@a>¶References:" + references);

    assertThat(headers.messageId()).contains("new@a");
    assertThat(headers.references()).hasSize(50).startsWith("499@a", "498@a").endsWith("0@a");
    assertThat(headers("Message-ID: <>").messageId()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Auto-Submitted: auto-replied (vacation) | true
          Precedence: auto_reply                  | true
          Return-Path: <>                         | true
          From: MAILER-DAEMON <>                  | true
          From: Postmaster@a.example              | true
          Content-Type: multipart/report          | true
          Auto-Submitted: no                      | false
          Precedence: list                        | false
          """)
  void shouldRecognizeAutomaticEmail(String field, boolean isAutomatic) {
    assertThat(headers(field).isAutomatic()).isEqualTo(isAutomatic);
  }
}
