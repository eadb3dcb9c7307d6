package io.kodama.platform.mail.imap;

import io.kodama.platform.mail.MailConfig;
import java.util.Optional;

/**
 * The IMAP mailbox for incoming email.
 *
 * @param address the mailbox's own email address, in lowercase
 * @param oauth present to authenticate with XOAUTH2 instead of the password
 */
public record ImapConfig(
    String host,
    int port,
    MailConfig.Security security,
    String address,
    String username,
    String password,
    Optional<MailConfig.OAuth> oauth) {

  /** Omits the password. */
  @Override
  public String toString() {
    return "ImapConfig[%s:%d, %s, %s]".formatted(host, port, security, address);
  }
}
