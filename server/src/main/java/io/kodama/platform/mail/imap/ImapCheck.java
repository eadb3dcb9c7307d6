package io.kodama.platform.mail.imap;

import io.kodama.platform.mail.MailConfig;
import io.kodama.platform.outbound.ConnectionReport;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Tests the mailbox settings, and explains the first step that fails. */
public final class ImapCheck {

  enum Step {
    CONNECT,
    TLS,
    CREDENTIALS,
    INBOX
  }

  /** An administrator is waiting, and a TLS port never greets a plaintext client. */
  private static final Duration TIMEOUT = Duration.ofSeconds(12);

  private ImapCheck() {}

  /** Signs in and opens the inbox, without changing the mailbox. Blocking. */
  public static ConnectionReport run(ImapConfig config, InstantSource clock) {
    Map<Step, String> details = new EnumMap<>(Step.class);
    details.put(Step.CONNECT, "Connected to %s:%d.".formatted(config.host(), config.port()));
    details.put(
        Step.TLS,
        config.security() == MailConfig.Security.NONE
            ? ConnectionReport.WARNING + "email and passwords are sent unencrypted."
            : "The connection is encrypted, and the certificate is valid.");
    details.put(Step.CREDENTIALS, "The IMAP server accepted " + config.username() + ".");
    try (ImapInbox inbox = new ImapConnector(config, TIMEOUT, clock).open()) {
      details.put(
          Step.INBOX,
          "Emails in the inbox: %d. The server %s."
              .formatted(
                  inbox.initialCount,
                  inbox.supportsIdle()
                      ? "announces new email (IDLE)"
                      : "has no IDLE, so it is polled"));
      return ConnectionReport.of(details, Step.INBOX, true);
    } catch (ImapException e) {
      String detail = String.valueOf(e.getMessage());
      if (e.step == Step.CREDENTIALS && config.oauth().isPresent()) {
        // The token is requested first, so the earlier steps may not have run.
        return new ConnectionReport(
            false, List.of(new ConnectionReport.StepResult("credentials", false, detail)));
      }
      details.put(e.step, detail);
      return ConnectionReport.of(details, e.step, false);
    }
  }
}
