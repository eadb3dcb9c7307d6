package io.kodama.feature.moderation;

import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;
import io.kodama.schema.ScenarioUser;

/** Fills this feature's tables with marked data. */
final class ModerationMarkerStep implements MarkerStep {

  @Override
  public void run(MarkerScenario scenario) {
    ScenarioUser user = scenario.user();
    ScenarioUser stranger = ScenarioUser.register(user.api(), "stranger");
    user.call("PUT /blocks/" + stranger.id());
    stranger.call("PUT /blocks/" + user.id());
  }
}
