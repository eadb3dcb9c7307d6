package io.kodama.platform.mail;

import io.kodama.platform.runtime.RemoteText;

/** Sends email to a mail server. Thread-safe. Calls block, with a timeout of seconds. */
public interface MailTransport {

  Outcome send(Email email);

  /** The outcome of a delivery attempt. */
  sealed interface Outcome {

    /** The mail server accepted the email. */
    record Accepted() implements Outcome {}

    /**
     * The mail server rejected the email permanently.
     *
     * @param reason the server's response, as one line
     */
    record Rejected(String reason) implements Outcome {
      public Rejected {
        reason = RemoteText.sanitize(reason);
      }
    }

    /**
     * The mail server is unreachable or busy, or authentication failed.
     *
     * @param reason for the log
     */
    record RetryLater(String reason) implements Outcome {
      public RetryLater {
        reason = RemoteText.sanitize(reason);
      }
    }
  }
}
