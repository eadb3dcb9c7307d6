package io.kodama.feature.scim;

import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;
import io.kodama.schema.ScenarioUser;

/** Fills this feature's tables with marked data. */
final class ScimMarkerStep implements MarkerStep {

  @Override
  public void run(MarkerScenario scenario) {
    ScenarioUser admin = scenario.admin();
    String marker = scenario.marker();
    new ScenarioUser(admin.api(), "", MarkerScenario.API_KEY)
        .call(
            "POST /scim/v2/Users",
            "{'schemas':['urn:ietf:params:scim:schemas:core:2.0:User'],'userName':'%1$s@scim.example.com','externalId':'%1$s','emails':[{'value':'%1$s@scim.example.com'}]}",
            marker);
  }
}
