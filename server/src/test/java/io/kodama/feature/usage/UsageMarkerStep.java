package io.kodama.feature.usage;

import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;
import io.kodama.schema.ScenarioUser;

/** Fills this feature's tables with marked data. */
final class UsageMarkerStep implements MarkerStep {

  @Override
  public void run(MarkerScenario scenario) {
    ScenarioUser admin = scenario.admin();
    admin.call("GET /admin/usage");
  }
}
