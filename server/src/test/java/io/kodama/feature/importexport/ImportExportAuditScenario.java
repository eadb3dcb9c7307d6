package io.kodama.feature.importexport;

import io.kodama.app.api.AuditScenario;
import java.util.Map;

/** Calls the audited operations of this feature. */
final class ImportExportAuditScenario extends AuditScenario {

  @Override
  protected void run() {
    ann.get(room + "/export");
    api.client.exchange("GET", admin.post("/admin/exports").text("url"), null, Map.of());
    admin.post("/admin/imports", new byte[] {1});
  }
}
