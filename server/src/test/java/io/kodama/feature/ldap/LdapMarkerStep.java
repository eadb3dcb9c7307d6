package io.kodama.feature.ldap;

import io.kodama.releases.ExternalServices;
import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;
import io.kodama.schema.ScenarioUser;

/** Fills this feature's tables with marked data. */
final class LdapMarkerStep implements MarkerStep {

  @Override
  public void run(MarkerScenario scenario) throws Exception {
    ScenarioUser admin = scenario.admin();
    String marker = scenario.marker();
    ExternalServices services = scenario.services();
    services.addDirectoryUser("ldap-" + marker);
    admin.call("POST /admin/ldap/sync", "{'dry_run':false}");
    scenario.awaitRow("ldap_sync WHERE last_sync::jsonb ->> 'state' = 'done'");
  }
}
