package io.kodama.platform.mail.imap;

import io.kodama.platform.mail.MailErrors;
import io.kodama.platform.mail.OAuthTokens;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Properties;
import org.eclipse.angus.mail.imap.IMAPStore;
import org.jspecify.annotations.Nullable;

/** Signs in to an IMAP server. Thread-safe and blocking. */
public final class ImapConnector {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(8);

  private final ImapConfig config;
  private final Session session;
  private final @Nullable OAuthTokens tokens;

  /**
   * @param timeout for each response of the server
   */
  public ImapConnector(ImapConfig config, Duration timeout, InstantSource clock) {
    this.config = config;
    this.tokens =
        config.oauth().map(oauth -> new OAuthTokens(oauth, "mailbox.oauth", clock)).orElse(null);
    Properties all = new Properties();
    all.put("mail.imap.connectiontimeout", String.valueOf(CONNECT_TIMEOUT.toMillis()));
    all.put("mail.imap.timeout", String.valueOf(timeout.toMillis()));
    all.put("mail.imap.ssl.checkserveridentity", "true");
    switch (config.security()) {
      case STARTTLS -> {
        all.put("mail.imap.starttls.enable", "true");
        all.put("mail.imap.starttls.required", "true");
      }
      case TLS -> all.put("mail.imap.ssl.enable", "true");
      case NONE -> {}
    }
    if (tokens != null) {
      all.put("mail.imap.auth.mechanisms", "XOAUTH2");
    }
    this.session = Session.getInstance(all);
  }

  /** Signs in and selects the inbox. The caller closes it. */
  public ImapInbox open() throws ImapException {
    IMAPStore store = connect();
    try {
      return new ImapInbox(store, config);
    } catch (MessagingException e) {
      ImapInbox.logOut(store);
      throw ImapException.ofCommand(e, config);
    }
  }

  private IMAPStore connect() throws ImapException {
    String secret = secret();
    try {
      IMAPStore store = (IMAPStore) session.getStore("imap");
      store.connect(config.host(), config.port(), config.username(), secret);
      return store;
    } catch (MessagingException e) {
      if (tokens != null && e instanceof AuthenticationFailedException) {
        tokens.invalidate(secret);
      }
      throw ImapException.ofSignIn(e, config, secret);
    }
  }

  private String secret() throws ImapException {
    try {
      return tokens == null ? config.password() : tokens.get();
    } catch (IOException e) {
      throw new ImapException(ImapCheck.Step.CREDENTIALS, MailErrors.reason(e, "", ""));
    }
  }
}
