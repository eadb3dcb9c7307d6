package io.kodama.feature.notifications;

import io.kodama.app.api.AuditScenario;

/** Calls the audited operations of this feature. */
final class NotificationsAuditScenario extends AuditScenario {

  @Override
  protected void run() {
    admin.get("/admin/users/" + ann.id() + "/deliveries");
  }
}
