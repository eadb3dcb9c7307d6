package io.kodama.platform.mail;

/**
 * A plain-text email.
 *
 * @param to the recipient's address
 * @param from the display name shown with the server's sender address
 */
public record Email(String to, String from, String subject, String text) {

  /** Omits the content, which contains links that grant access. */
  @Override
  public String toString() {
    return "Email[" + to + "]";
  }
}
