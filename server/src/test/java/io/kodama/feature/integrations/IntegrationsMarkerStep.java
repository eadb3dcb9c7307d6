package io.kodama.feature.integrations;

import io.kodama.releases.ExternalServices;
import io.kodama.releases.PlainApiClient;
import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;
import io.kodama.schema.ScenarioUser;
import java.util.Map;

/** Fills this feature's tables with marked data. */
final class IntegrationsMarkerStep implements MarkerStep {

  @Override
  public void run(MarkerScenario scenario) {
    ScenarioUser admin = scenario.admin();
    ScenarioUser user = scenario.user();
    String marker = scenario.marker();
    ExternalServices services = scenario.services();
    String own = user.createRoom(admin);
    String path = "/rooms/" + own;
    user.call("POST " + path + "/outgoing-webhooks", "{'url':'%s'}", services.receiver("/events"));
    String webhook =
        PlainApiClient.path(user.call("POST " + path + "/webhooks", "{'name':'CI'}").text("url"));
    user.api()
        .call("POST", webhook, null, Map.of("text", marker, "username", "hook " + marker))
        .requireSuccess();
  }
}
