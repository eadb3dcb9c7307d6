package io.kodama.platform.mail.imap;

import io.kodama.platform.mail.MailErrors;
import io.kodama.platform.mail.imap.ImapCheck.Step;
import io.kodama.platform.outbound.ConnectionReport;
import io.kodama.platform.runtime.UntrustedCertificate;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.eclipse.angus.mail.iap.CommandFailedException;

/** A failure of the mailbox. The message names the cause and the remedy, and has no secret. */
public final class ImapException extends IOException {

  private static final long serialVersionUID = 1;
  private static final String PORTS =
      "Port 993 usually needs TLS, and port 143 needs STARTTLS (mailbox.security).";

  final Step step;
  private final boolean isRefusal;

  ImapException(Step step, String message) {
    this(step, message, false);
  }

  private ImapException(Step step, String message, boolean isRefusal) {
    super(message);
    this.step = step;
    this.isRefusal = isRefusal;
  }

  /** Returns whether the server has refused a command, and the connection still works. */
  public boolean isRefusal() {
    return isRefusal;
  }

  static ImapException ofCommand(Exception failure, ImapConfig config) {
    List<Throwable> causes = causes(failure);
    String reason = MailErrors.reason(causes.getLast(), config.username(), config.password());
    return causes.getLast() instanceof CommandFailedException
        ? new ImapException(
            Step.INBOX,
            "The IMAP server refused a command (%s). Check the mailbox's quota, and that %s may change its folders."
                .formatted(reason, config.username()),
            true)
        : new ImapException(
            Step.INBOX,
            "The IMAP session with %s failed (%s). Check the mail server and the network."
                .formatted(config.host(), reason));
  }

  static ImapException ofSignIn(MessagingException failure, ImapConfig config, String secret) {
    List<Throwable> causes = causes(failure);
    String reason = MailErrors.reason(causes.getLast(), config.username(), secret);
    if (failure instanceof AuthenticationFailedException) {
      String advice =
          config.oauth().isPresent()
              ? "Check that the OAuth application may access this mailbox over IMAP."
              : "Check mailbox.username and mailbox.password. Gmail needs an app password, and Microsoft 365 needs OAuth.";
      return new ImapException(
          Step.CREDENTIALS,
          "The IMAP server rejected %s (%s). %s".formatted(config.username(), reason, advice));
    }
    // The library has no exception types for a server that lacks or demands STARTTLS.
    if (reason.matches(".*(STARTTLS|No login methods).*")
        || causes.stream().anyMatch(SSLException.class::isInstance)) {
      return new ImapException(
          Step.TLS,
          UntrustedCertificate.explain(failure)
              .orElse(
                  "The connection is not encrypted as required (%s). %s".formatted(reason, PORTS)));
    }
    String cause =
        ConnectionReport.explainNetwork(failure)
            .orElse("The IMAP session failed (" + reason + ").");
    return new ImapException(
        Step.CONNECT,
        "Failed to connect to %s:%d. %s Check the host and the port. %s"
            .formatted(config.host(), config.port(), cause, PORTS));
  }

  private static List<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).toList();
  }
}
