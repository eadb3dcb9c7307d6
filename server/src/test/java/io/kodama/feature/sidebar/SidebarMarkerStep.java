package io.kodama.feature.sidebar;

import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;
import io.kodama.schema.ScenarioUser;

/** Fills this feature's tables with marked data. */
final class SidebarMarkerStep implements MarkerStep {

  @Override
  public void run(MarkerScenario scenario) {
    ScenarioUser user = scenario.user();
    String room = scenario.room();
    user.call(
        "PUT /users/me/sidebar",
        "{'rev':0,'favorites':[],'sections':[{'name':'%s','room_ids':['%s'],'collapsed':false}]}",
        scenario.word(),
        room);
  }
}
