package io.kodama.feature.moderation;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.AuditScenario;
import io.kodama.model.RoomId;
import java.util.Map;

/** Calls the audited operations of this feature. */
final class ModerationAuditScenario extends AuditScenario {

  @Override
  protected void run() {
    RoomId id = api.createGroup(ann, ben);
    String path = "/rooms/" + id;
    ApiFixture.sendMessages(ben, id, 2);
    ann.delete(path + "/messages/1");
    String report =
        "/admin/reports/"
            + ann.post(path + "/messages/2/report", Map.of("reason", "spam")).text("report_id");
    admin.delete(report + "/message");
    admin.patch(report, Map.of("state", "closed"));
    ann.put(path + "/bans/" + ben.id(), Map.of());
    ann.delete(path + "/bans/" + ben.id());
    ann.put("/blocks/" + ben.id(), "");
    ann.delete("/blocks/" + ben.id());
  }
}
