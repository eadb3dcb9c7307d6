package io.kodama.feature.compliance;

import io.kodama.app.api.AuditScenario;
import java.util.Map;

/** Calls the audited operations of this feature. */
final class ComplianceAuditScenario extends AuditScenario {

  @Override
  protected void run() {
    ann.get("/users/me/archive");
    admin.get("/admin/users/" + ann.id() + "/archive");
    String hold =
        "/admin/holds/"
            + admin
                .post("/admin/holds", Map.of("reason", "Litigation", "room_id", roomId.toString()))
                .text("hold_id");
    admin.get(hold + "/archive");
    admin.delete(hold);
    admin.put(room + "/retention", Map.of("retention_days", 30));
    admin.delete(room + "/retention");
  }
}
