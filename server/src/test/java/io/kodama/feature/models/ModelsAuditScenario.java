package io.kodama.feature.models;

import io.kodama.app.api.AuditScenario;
import java.util.Map;

/** Calls the audited operations of this feature. */
final class ModelsAuditScenario extends AuditScenario {

  @Override
  protected void run() {
    ann.put(room + "/model", Map.of("allowed", false));
  }
}
