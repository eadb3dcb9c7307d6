package io.kodama.feature.admin;

import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;
import io.kodama.schema.ScenarioUser;

/** Fills this feature's tables with marked data. */
final class AdminMarkerStep implements MarkerStep {

  @Override
  public void run(MarkerScenario scenario) {
    ScenarioUser admin = scenario.admin();
    ScenarioUser user = scenario.user();
    String marker = scenario.marker();
    admin.call("PATCH /admin/users/" + user.id(), "{'data':{'plan':'%s'}}", scenario.word());
    admin.call(
        "POST /admin/users", "{'users':[{'username':'crm-%1$s','external_id':'%1$s'}]}", marker);
  }
}
