package io.kodama.feature.requests;

import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;

/** Makes the user the requester of an open task, and the approver of a finished approval. */
final class RequestsMarkerStep implements MarkerStep {

  @Override
  public void run(MarkerScenario scenario) {
    var user = scenario.user();
    var admin = scenario.admin();
    user.post(
        scenario.room(),
        "'content':'%s','request':{'kind':'task','assignee_ids':['%s']}",
        scenario.word(),
        admin.id());
    String approval =
        admin.post(
            scenario.room(),
            "'content':'A laptop','request':{'kind':'approval','assignee_ids':['%s']}",
            user.id());
    user.call(
        "PUT " + approval + "/request/response", "{'status':'approved','content':'A laptop'}");
  }
}
