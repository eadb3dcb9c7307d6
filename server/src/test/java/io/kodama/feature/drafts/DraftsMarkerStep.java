package io.kodama.feature.drafts;

import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;
import io.kodama.schema.ScenarioUser;

/** Fills this feature's tables with marked data. */
final class DraftsMarkerStep implements MarkerStep {

  @Override
  public void run(MarkerScenario scenario) {
    ScenarioUser user = scenario.user();
    String room = scenario.room();
    user.call(
        "PUT /drafts",
        "{'room_id':'%1$s','rev':0,'content':'%2$s','device_id':'%2$s','write_seq':1}",
        room,
        scenario.word());
  }
}
