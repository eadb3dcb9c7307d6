package io.kodama.platform.mail.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import io.kodama.LocalhostCertificate;
import io.kodama.platform.config.MailConfig;
import io.kodama.platform.config.MailConfig.Security;
import io.kodama.platform.mail.Carrier.Outcome;
import io.kodama.platform.mail.Letter;
import jakarta.mail.internet.MimeMessage;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends email to a real SMTP server and to a misbehaving one. */
class SmtpCarrierIT {

  private static final int TIMEOUT_MILLIS = 60_000;
  private static final Letter LETTER =
      new Letter("ann@office.example", "森野", "招待", "こんにちは <b>Ann</b>\n");

  @TempDir private static Path folder;
  private static LocalhostCertificate certificate;

  @BeforeAll
  static void makeCertificate() throws Exception {
    certificate = LocalhostCertificate.make(folder.resolve("mail.p12"));
  }

  private static SmtpCarrier carrier(int port, Security security) throws Exception {
    return carrier(port, security, TIMEOUT_MILLIS);
  }

  private static SmtpCarrier carrier(int port, Security security, int timeoutMillis)
      throws Exception {
    Map<String, Object> more = new HashMap<>();
    more.put("mail.smtp.ssl.socketFactory", certificate.trusting().getSocketFactory());
    more.put("mail.smtp.timeout", String.valueOf(timeoutMillis));
    return new SmtpCarrier(
        new MailConfig(
            "localhost",
            port,
            security,
            "",
            "",
            "chat@kodama.example",
            "chat.kodama.example",
            Optional.empty()),
        more,
        InstantSource.system());
  }

  @Test
  void shouldDeliverWhatPeopleWroteAsText() throws Exception {
    ServerSetup setup = new ServerSetup(0, "127.0.0.1", "smtp");
    setup.setServerStartupTimeout(TIMEOUT_MILLIS);
    GreenMail server = new GreenMail(setup);
    server.start();
    try {
      SmtpCarrier carrier = carrier(server.getSmtp().getPort(), Security.NONE);
      assertThat(carrier.carry(LETTER)).isEqualTo(new Outcome.Taken());
      Letter sly =
          new Letter("ann@office.example", "x\r\nBcc: a@b.example", "y\nBcc: a@b.example", "z");
      assertThat(carrier.carry(sly)).isEqualTo(new Outcome.Taken());

      MimeMessage first = server.getReceivedMessages()[0];
      assertThat(first.getSubject()).isEqualTo("招待");
      assertThat(first.getContent().toString().strip()).isEqualTo("こんにちは <b>Ann</b>");
      assertThat(first.getContentType()).startsWith("text/plain");
      assertThat(first.getFrom()[0].toString()).contains("chat@kodama.example");
      MimeMessage second = server.getReceivedMessages()[1];
      assertThat(second.getHeader("Bcc")).isNull();
      assertThat(second.getSubject()).isEqualTo("y Bcc: a@b.example");

      // The server does not offer STARTTLS, so the email must not be sent unencrypted.
      assertThat(carrier(server.getSmtp().getPort(), Security.STARTTLS).carry(LETTER))
          .isInstanceOf(Outcome.Later.class);
      assertThat(server.getReceivedMessages()).hasSize(2);
    } finally {
      server.stop();
    }
  }

  private static Outcome carried(Map<String, String> answers) throws Exception {
    try (MailServerStub server = new MailServerStub(certificate, answers)) {
      Outcome outcome = carrier(server.port(), Security.STARTTLS).carry(LETTER);
      assertThat(server.heard).startsWith("EHLO", "STARTTLS", "*EHLO", "*MAIL", "*RCPT");
      return outcome;
    }
  }

  /** Doubles a short timeout until it expires at RCPT, and not earlier in the session. */
  private static Outcome carriedToSilentServer() throws Exception {
    for (int timeout = 100; timeout < TIMEOUT_MILLIS; timeout *= 2) {
      try (MailServerStub server = new MailServerStub(certificate, Map.of("RCPT", ""))) {
        Outcome outcome = carrier(server.port(), Security.STARTTLS, timeout).carry(LETTER);
        if (server.heard.contains("*RCPT")) {
          assertThat(server.heard).startsWith("EHLO", "STARTTLS", "*EHLO", "*MAIL", "*RCPT");
          return outcome;
        }
      }
    }
    throw new AssertionError("the client never sent RCPT");
  }

  @Test
  void shouldSayWhatBecameOfALetter() throws Exception {
    assertThat(carried(Map.of())).isEqualTo(new Outcome.Taken());
    assertThat(carried(Map.of("RCPT", "550 5.1.1 nobody here")))
        .isInstanceOfSatisfying(
            Outcome.Refused.class,
            refused -> assertThat(refused.reason()).contains("nobody here").doesNotContain("\n"));
    assertThat(carried(Map.of("RCPT", "451 come again"))).isInstanceOf(Outcome.Later.class);
    assertThat(carriedToSilentServer()).isInstanceOf(Outcome.Later.class);
    assertThat(carrier(1, Security.TLS).carry(LETTER)).isInstanceOf(Outcome.Later.class);
  }

  @Test
  void shouldUseConfiguredNamesInsteadOfTheMachineName() throws Exception {
    try (MailServerStub server = new MailServerStub(certificate, Map.of())) {
      carrier(server.port(), Security.STARTTLS).carry(LETTER);

      assertThat(server.lines)
          .startsWith("EHLO chat.kodama.example", "STARTTLS", "EHLO chat.kodama.example")
          .anyMatch(line -> line.matches("Message-ID: <.+@kodama\\.example>"));
    }
  }

  @Test
  void shouldKeepAnEmailWhenTheServerRequiresAuthentication() throws Exception {
    for (String command : List.of("MAIL", "RCPT")) {
      try (MailServerStub server =
          new MailServerStub(certificate, Map.of(command, "530 5.7.57 Client not authenticated"))) {
        assertThat(carrier(server.port(), Security.STARTTLS).carry(LETTER))
            .isInstanceOfSatisfying(
                Outcome.Later.class, later -> assertThat(later.reason()).contains("5.7.57"));
      }
    }
  }
}
