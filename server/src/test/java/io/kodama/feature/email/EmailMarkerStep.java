package io.kodama.feature.email;

import io.kodama.releases.ExternalServices;
import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;
import io.kodama.schema.ScenarioUser;
import java.util.Map;

/** Fills this feature's tables with marked data. */
final class EmailMarkerStep implements MarkerStep {

  @Override
  public void run(MarkerScenario scenario) {
    ScenarioUser admin = scenario.admin();
    ScenarioUser user = scenario.user();
    String marker = scenario.marker();
    ExternalServices services = scenario.services();
    services.stopMail();
    user.call(
        "PUT /users/me/email",
        "{'email':'%s@new.example.com','password':'%s'}",
        marker,
        ScenarioUser.PASSWORD);
    admin.call("POST /invites/emails", "{'emails':['%s@scim.example.com']}", marker);
    user.call("POST /invites/emails", "{'emails':['friend@example.com']}");
    user.api().call("POST", "/auth/forgotten", null, Map.of("name", marker)).requireSuccess();
    scenario.awaitRow("letters WHERE kind = 'reset' AND user_id = " + user.id());
  }
}
