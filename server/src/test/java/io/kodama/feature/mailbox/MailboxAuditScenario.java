package io.kodama.feature.mailbox;

import io.kodama.app.api.AuditScenario;
import java.util.Map;

/** Calls the audited operations of this feature. */
final class MailboxAuditScenario extends AuditScenario {
  @Override
  protected void run() {
    MailRoom mail = MailRoom.addAddress(ann, room);
    admin.put(mail.aliasPath(), Map.of("alias", "audited@example.test"));
    admin.delete(mail.aliasPath());
    ann.delete(room + "/email-addresses/" + mail.addressId());
  }
}
