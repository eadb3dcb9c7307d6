package io.kodama.platform.mail;

import org.jspecify.annotations.Nullable;

/**
 * A plain-text email.
 *
 * @param to the recipient's address
 * @param from the display name shown with the server's sender address
 * @param unsubscribeUrl the target of one-click unsubscribe (RFC 8058); null for none
 */
public record Email(
    String to, String from, String subject, String text, @Nullable String unsubscribeUrl) {

  public Email(String to, String from, String subject, String text) {
    this(to, from, subject, text, null);
  }

  /** Omits the content, which contains links that grant access. */
  @Override
  public String toString() {
    return "Email[" + to + "]";
  }
}
