package io.kodama.platform.mail;

/** Sends email to a mail server. Thread-safe. Calls block, with a timeout of seconds. */
public interface Carrier {

  Outcome carry(Letter letter);

  /** The outcome of a delivery attempt. */
  sealed interface Outcome {

    /** The mail server accepted the email. */
    record Taken() implements Outcome {}

    /**
     * The mail server rejected the email permanently.
     *
     * @param reason the server's response, as one line
     */
    record Refused(String reason) implements Outcome {}

    /**
     * The mail server is unreachable or busy, or authentication failed.
     *
     * @param reason for the log
     */
    record Later(String reason) implements Outcome {}
  }
}
