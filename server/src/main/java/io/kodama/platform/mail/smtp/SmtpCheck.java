package io.kodama.platform.mail.smtp;

import io.kodama.platform.mail.Email;
import io.kodama.platform.mail.MailConfig;
import io.kodama.platform.outbound.ConnectionReport;
import io.kodama.platform.runtime.UntrustedCertificate;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import java.io.IOException;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Tests the email settings, and explains the first step that fails. */
public final class SmtpCheck {

  private enum Step {
    CONNECT,
    TLS,
    CREDENTIALS,
    SEND
  }

  /** An administrator is waiting, and a TLS port never greets a plaintext client. */
  private static final Map<String, String> TIMEOUTS =
      Map.of("mail.smtp.connectiontimeout", "8000", "mail.smtp.timeout", "12000");

  private static final String PORTS =
      "Port 587 usually needs STARTTLS, and port 465 needs TLS (mail.security).";

  private final SmtpMailTransport transport;
  private final MailConfig config;
  private final Map<Step, String> details = new EnumMap<>(Step.class);

  private SmtpCheck(MailConfig config, InstantSource clock) {
    this.config = config;
    this.transport = new SmtpMailTransport(config, TIMEOUTS, clock);
    details.put(Step.CONNECT, "Connected to %s:%d.".formatted(config.host(), config.port()));
    details.put(
        Step.TLS,
        config.security() == MailConfig.Security.NONE
            ? ConnectionReport.WARNING + "email and passwords are sent unencrypted."
            : "The connection is encrypted, and the certificate is valid.");
    details.put(
        Step.CREDENTIALS,
        config.username().isEmpty()
            ? "No username is set, so the server does not authenticate."
            : "The SMTP server accepted " + config.username() + ".");
    details.put(
        Step.SEND, "The SMTP server accepted the test email. Check the inbox and the spam folder.");
  }

  /** Connects, authenticates and, unless it is null, sends an email. Blocking. */
  public static ConnectionReport run(
      MailConfig config, @Nullable Email email, InstantSource clock) {
    SmtpCheck check = new SmtpCheck(config, clock);
    try {
      check.transport.deliver(email);
      return ConnectionReport.of(check.details, email == null ? Step.CREDENTIALS : Step.SEND, true);
    } catch (MessagingException e) {
      return check.explain(e);
    } catch (IOException e) {
      // The OAuth token is requested before the SMTP connection opens.
      return new ConnectionReport(
          false,
          List.of(
              new ConnectionReport.StepResult("credentials", false, check.transport.reason(e))));
    }
  }

  private ConnectionReport explain(MessagingException failure) {
    List<Throwable> causes =
        Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause).toList();
    String reason = transport.reason(causes.getLast());
    if (failure instanceof AuthenticationFailedException rejected) {
      return failed(Step.CREDENTIALS, transport.explainAuthentication(rejected));
    }
    if (failure instanceof SendFailedException) {
      return failed(
          Step.SEND,
          "The SMTP server rejected the email (%s). Check the recipient, and that this account may send as %s."
              .formatted(reason, config.from()));
    }
    // The library has no exception type for a server without STARTTLS.
    if (reason.contains("STARTTLS") || causes.stream().anyMatch(SSLException.class::isInstance)) {
      return failed(
          Step.TLS,
          UntrustedCertificate.explain(failure)
              .orElse("Failed to start TLS (%s). %s".formatted(reason, PORTS)));
    }
    return failed(
        Step.CONNECT,
        "Failed to connect to %s:%d. %s Check the host and the port. %s"
            .formatted(
                config.host(),
                config.port(),
                ConnectionReport.explainNetwork(failure)
                    .orElse("The SMTP session failed (" + reason + ")."),
                PORTS));
  }

  private ConnectionReport failed(Step step, String detail) {
    details.put(step, detail);
    return ConnectionReport.of(details, step, false);
  }
}
