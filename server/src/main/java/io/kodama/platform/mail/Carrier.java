package io.kodama.platform.mail;

/** Takes letters to a mail server. Thread-safe; blocks, within a bound of seconds. */
public interface Carrier {

  Outcome carry(Letter letter);

  /** What became of a letter. */
  sealed interface Outcome {

    /** The mail server has it now. */
    record Taken() implements Outcome {}

    /**
     * It never will.
     *
     * @param reason as the mail server said it, in one line
     */
    record Refused(String reason) implements Outcome {}

    /**
     * It is away, busy, or does not know us.
     *
     * @param reason for the log
     */
    record Later(String reason) implements Outcome {}
  }
}
