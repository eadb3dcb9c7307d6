package io.kodama.feature.groups;

import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;
import io.kodama.schema.ScenarioUser;

/** Fills this feature's tables with marked data. */
final class GroupsMarkerStep implements MarkerStep {

  @Override
  public void run(MarkerScenario scenario) {
    ScenarioUser admin = scenario.admin();
    ScenarioUser user = scenario.user();
    String room = scenario.room();
    String group =
        admin
            .call("POST /admin/groups", "{'handle':'team','name':'Team','room_ids':['%s']}", room)
            .text("group_id");
    admin.call("PUT /admin/groups/" + group + "/members/" + user.id());
    scenario.awaitRow("group_room_grants");
  }
}
