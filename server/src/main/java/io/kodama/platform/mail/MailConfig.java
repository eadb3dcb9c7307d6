package io.kodama.platform.mail;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/**
 * The SMTP server for outgoing email.
 *
 * @param username empty to send without authentication
 * @param from the sender address
 * @param ehloName a domain name or an address literal (RFC 5321, section 4.1.3)
 * @param oauth present to authenticate with XOAUTH2 instead of the password
 * @param missedDelay how long a message must stay unread before it is emailed
 */
public record MailConfig(
    String host,
    int port,
    Security security,
    String username,
    String password,
    String from,
    String ehloName,
    Optional<OAuth> oauth,
    MissedMessages missedMessages,
    Duration missedDelay) {

  /** What email for missed messages contains. */
  public enum MissedMessages {
    /** No such email is sent. */
    NONE,
    /** Rooms, senders and links. */
    LINKS,
    /** Also the message text. */
    TEXT
  }

  /** How the connection is encrypted. */
  public enum Security {
    /** Starts in plaintext and continues only after upgrading to TLS. */
    STARTTLS,
    /** Implicit TLS from the first byte. */
    TLS,
    /** No encryption, for a mail server on this machine. */
    NONE
  }

  /**
   * An OAuth 2.0 client that uses the client credentials grant.
   *
   * @param scope space-separated
   */
  public record OAuth(URI tokenUrl, String clientId, String clientSecret, String scope) {

    /** Omits the secret. */
    @Override
    public String toString() {
      return "OAuth[%s, %s]".formatted(tokenUrl, clientId);
    }
  }

  /** Omits the password. */
  @Override
  public String toString() {
    return "MailConfig[%s:%d, %s, %s]".formatted(host, port, security, from);
  }
}
