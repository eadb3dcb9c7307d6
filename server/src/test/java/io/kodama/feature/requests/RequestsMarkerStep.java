package io.kodama.feature.requests;

import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;

/**
 * Makes the user the author of an open task, and of one that the user has finished. Another
 * author's request keeps the ID of a deleted assignee, like a mention, which {@link RequestsIT}
 * tests.
 */
final class RequestsMarkerStep implements MarkerStep {

  @Override
  public void run(MarkerScenario scenario) {
    scenario
        .user()
        .post(
            scenario.room(),
            "'content':'%s','request':{'kind':'task','assignee_ids':['%s']}",
            scenario.word(),
            scenario.admin().id());
    String own =
        scenario
            .user()
            .post(
                scenario.room(),
                "'content':'%s','request':{'kind':'task','assignee_ids':['%s']}",
                scenario.word(),
                scenario.user().id());
    scenario.user().call("PUT " + own + "/request/response", "{'status':'done'}");
  }
}
