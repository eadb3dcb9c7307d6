package io.kodama.feature.requests;

import io.kodama.app.api.AuditScenario;
import java.util.Map;

/** Calls the audited operations of this feature. */
final class RequestsAuditScenario extends AuditScenario {

  @Override
  protected void run() {
    RequestRoom requests = new RequestRoom(api, roomId);
    for (String status : new String[] {"approved", "declined"}) {
      String path = requests.send(ann, "A laptop", RequestRoom.approval(ben));
      ben.put(path + "/request/response", Map.of("status", status, "content", "A laptop"));
    }
  }
}
