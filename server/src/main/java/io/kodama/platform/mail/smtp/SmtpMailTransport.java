package io.kodama.platform.mail.smtp;

import io.kodama.platform.mail.Email;
import io.kodama.platform.mail.MailConfig;
import io.kodama.platform.mail.MailErrors;
import io.kodama.platform.mail.MailTransport;
import io.kodama.platform.mail.OAuthTokens;
import io.kodama.platform.runtime.UntrustedCertificate;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.UnsupportedEncodingException;
import java.net.IDN;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Date;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.jspecify.annotations.Nullable;

/** Sends email over SMTP, using one connection per email. */
public final class SmtpMailTransport implements MailTransport {

  private static final String UTF_8 = StandardCharsets.UTF_8.name();
  private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
  private static final int IO_TIMEOUT_MILLIS = 20_000;

  /** Reply codes from this value on are permanent failures (RFC 5321, 4.2.1). */
  private static final int PERMANENT = 500;

  /** "Authentication required" is a fault of the settings, not of the email (RFC 4954, 6). */
  private static final int AUTHENTICATION_REQUIRED = 530;

  private static final int CHALLENGE = 334;
  private static final int AUTHENTICATED = 235;

  private static final Pattern URL_HOST = Pattern.compile("(?<=://)[^/:]+");

  private final MailConfig config;
  private final Session session;
  private final @Nullable OAuthTokens tokens;

  public SmtpMailTransport(MailConfig config) {
    this(config, Map.of(), InstantSource.system());
  }

  /**
   * @param extraProperties additional Jakarta Mail properties
   */
  SmtpMailTransport(MailConfig config, Map<String, ?> extraProperties, InstantSource clock) {
    this.tokens =
        config.oauth().map(oauth -> new OAuthTokens(oauth, "mail.oauth", clock)).orElse(null);
    this.config = config;
    Properties all = properties(config);
    all.putAll(extraProperties);
    this.session = Session.getInstance(all);
  }

  private static Properties properties(MailConfig config) {
    Properties all = new Properties();
    all.put("mail.smtp.host", config.host());
    all.put("mail.smtp.port", String.valueOf(config.port()));
    // Otherwise EHLO and Message-ID use the machine's name, which relays reject if unqualified.
    all.put("mail.smtp.localhost", config.ehloName());
    all.put("mail.from", config.from());
    all.put("mail.smtp.connectiontimeout", String.valueOf(CONNECT_TIMEOUT_MILLIS));
    all.put("mail.smtp.timeout", String.valueOf(IO_TIMEOUT_MILLIS));
    all.put("mail.smtp.writetimeout", String.valueOf(IO_TIMEOUT_MILLIS));
    all.put("mail.smtp.ssl.checkserveridentity", "true");
    // A missing reply to QUIT must not cause an accepted email to be sent again.
    all.put("mail.smtp.quitwait", "false");
    all.put("mail.mime.charset", UTF_8);
    switch (config.security()) {
      case STARTTLS -> {
        all.put("mail.smtp.starttls.enable", "true");
        all.put("mail.smtp.starttls.required", "true");
      }
      case TLS -> all.put("mail.smtp.ssl.enable", "true");
      case NONE -> {}
    }
    all.put(
        "mail.smtp.auth", String.valueOf(!config.username().isEmpty() && config.oauth().isEmpty()));
    return all;
  }

  @Override
  public Outcome send(Email email) {
    try {
      deliver(email);
      return new Outcome.Accepted();
    } catch (AuthenticationFailedException e) {
      return new Outcome.RetryLater(explainAuthentication(e));
    } catch (MessagingException | IOException e) {
      return outcome(e);
    }
  }

  /** Connects, authenticates and, unless it is null, sends an email. */
  void deliver(@Nullable Email email) throws MessagingException, IOException {
    MimeMessage message = email == null ? null : message(email);
    try (Transport transport = session.getTransport("smtp")) {
      connect(transport);
      if (message != null) {
        transport.sendMessage(message, message.getAllRecipients());
      }
    }
  }

  String explainAuthentication(AuthenticationFailedException failure) {
    String advice =
        tokens == null
            ? "check mail.username and mail.password, or set mail.oauth for Microsoft 365"
            : "check that the OAuth application may send from this mailbox with SMTP AUTH";
    return "SMTP authentication as %s failed (%s): %s"
        .formatted(config.username(), advice, reason(failure));
  }

  /** Connects and authenticates without sending an email. Returns the error, if any. */
  public Optional<String> testConnection() {
    try {
      deliver(null);
      return Optional.empty();
    } catch (MessagingException | IOException e) {
      return Optional.of(UntrustedCertificate.explain(e).orElse(reason(e)));
    }
  }

  private void connect(Transport transport) throws MessagingException, IOException {
    if (tokens != null) {
      String token = tokens.get();
      transport.connect();
      try {
        authenticate((SMTPTransport) transport, token);
      } catch (AuthenticationFailedException e) {
        tokens.invalidate(token);
        throw e;
      }
    } else if (config.username().isEmpty()) {
      transport.connect();
    } else {
      transport.connect(config.username(), config.password());
    }
  }

  /**
   * Runs the XOAUTH2 exchange. The library would put the token on the AUTH line, but Microsoft's
   * tokens exceed SMTP's command length limit and need a line of their own (RFC 4954, section 4).
   */
  private void authenticate(SMTPTransport transport, String token) throws MessagingException {
    String mechanisms = transport.getExtensionParameter("AUTH");
    if (mechanisms == null || !mechanisms.toUpperCase(Locale.ROOT).contains("XOAUTH2")) {
      throw new MessagingException(
          "the SMTP server does not offer XOAUTH2 authentication: check mail.host and mail.port");
    }
    int code = transport.simpleCommand("AUTH XOAUTH2");
    if (code == CHALLENGE) {
      String response = "user=" + config.username() + "\1auth=Bearer " + token + "\1\1";
      code =
          transport.simpleCommand(
              Base64.getEncoder().encodeToString(response.getBytes(StandardCharsets.UTF_8)));
    }
    if (code == CHALLENGE) {
      // An error challenge. The final reply follows an empty line.
      code = transport.simpleCommand("");
    }
    if (code != AUTHENTICATED) {
      throw new AuthenticationFailedException(transport.getLastServerResponse());
    }
  }

  private MimeMessage message(Email email) throws MessagingException, UnsupportedEncodingException {
    MimeMessage message = new MimeMessage(session);
    message.setFrom(new InternetAddress(config.from(), oneLine(email.from()), UTF_8));
    message.setRecipient(RecipientType.TO, new InternetAddress(email.to(), true));
    message.setSubject(oneLine(email.subject()), UTF_8);
    message.setText(email.text(), UTF_8);
    message.setSentDate(Date.from(Instant.now()));
    // Suppresses automatic replies (RFC 3834, 5).
    message.setHeader("Auto-Submitted", "auto-generated");
    String unsubscribeUrl = email.unsubscribeUrl();
    if (unsubscribeUrl != null) {
      message.setHeader("List-Unsubscribe", "<" + withAsciiHost(oneLine(unsubscribeUrl)) + ">");
      message.setHeader("List-Unsubscribe-Post", "List-Unsubscribe=One-Click");
    }
    message.saveChanges();
    return message;
  }

  /** A header must be ASCII, but the public URL may have an international domain name. */
  private static String withAsciiHost(String url) {
    return URL_HOST
        .matcher(url)
        .replaceFirst(
            host -> Matcher.quoteReplacement(IDN.toASCII(host.group(), IDN.ALLOW_UNASSIGNED)));
  }

  /** Prevents header injection through user-supplied text. */
  private static String oneLine(String text) {
    return text.replaceAll("[\\p{Cntrl}\\u2028\\u2029]+", " ");
  }

  private Outcome outcome(Exception failure) {
    for (Throwable cause = failure; cause != null; cause = nextCause(cause)) {
      int code =
          switch (cause) {
            case SMTPAddressFailedException rejected -> rejected.getReturnCode();
            case SMTPSendFailedException rejected -> rejected.getReturnCode();
            default -> 0;
          };
      if (code == AUTHENTICATION_REQUIRED) {
        return new Outcome.RetryLater(reason(cause));
      }
      if (code >= PERMANENT) {
        return new Outcome.Rejected(reason(cause));
      }
    }
    return new Outcome.RetryLater(UntrustedCertificate.explain(failure).orElse(reason(failure)));
  }

  /**
   * Returns the next cause. The first per-address failure is chained behind the overall failure.
   */
  private static @Nullable Throwable nextCause(Throwable failure) {
    Throwable next =
        failure instanceof SendFailedException sending ? sending.getNextException() : null;
    return next == null ? failure.getCause() : next;
  }

  String reason(Throwable failure) {
    return MailErrors.reason(failure, config.username(), config.password());
  }
}
