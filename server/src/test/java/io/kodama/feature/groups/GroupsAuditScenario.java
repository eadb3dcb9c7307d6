package io.kodama.feature.groups;

import io.kodama.app.api.AuditScenario;
import java.util.List;
import java.util.Map;

/** Calls the audited operations of this feature. */
final class GroupsAuditScenario extends AuditScenario {

  @Override
  protected void run() {
    String group =
        "/admin/groups/"
            + admin
                .post("/admin/groups", Map.of("handle", api.newUsername(), "name", "Sales"))
                .text("group_id");
    admin.patch(group, Map.of("room_ids", List.of(roomId.toString())));
    admin.put(group + "/members/" + ben.id(), "");
    ann.delete(room + "/direct-members/" + ben.id());
    ann.put(room + "/direct-members/" + ben.id(), "");
    admin.delete(group + "/members/" + ben.id());
    admin.delete(group);
  }
}
