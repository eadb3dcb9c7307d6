package io.kodama.feature.health;

import io.kodama.model.UserId;
import io.kodama.platform.mail.Email;
import io.kodama.platform.mail.MailTransport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Emails notifications without using the database. Thread-safe; blocks.
 *
 * @param publicUrl identifies the installation to the reader
 */
record HealthMailer(MailTransport transport, String publicUrl, FullDiskMarker fullDisk) {

  private static final Logger LOG = LoggerFactory.getLogger(HealthMailer.class);

  /** Returns false if the attempt must be repeated. Reports a full disk once per incident. */
  synchronized boolean send(UserId user, String address, HealthNotice notice) {
    if (notice.isDiskFull() && fullDisk.wasEmailed(user)) {
      return true;
    }
    String text = notice.body() + "\n\n" + publicUrl + "/manage/server/operations\n";
    switch (transport.send(new Email(address, "Kodama", notice.subject(), text))) {
      case MailTransport.Outcome.Accepted() -> {}
      case MailTransport.Outcome.Rejected(String reason) ->
          LOG.warn("Failed to email a health notification; giving up: {}", reason);
      case MailTransport.Outcome.RetryLater(String reason) -> {
        LOG.warn("Failed to email a health notification; will retry: {}", reason);
        return false;
      }
    }
    if (notice.isDiskFull()) {
      fullDisk.markEmailed(user);
    }
    return true;
  }
}
