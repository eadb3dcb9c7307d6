package io.kodama.feature.invitations;

import io.kodama.app.api.AuditScenario;
import io.kodama.app.api.TestResponse;
import java.util.List;
import java.util.Map;

/** Calls the audited operations of this feature. */
final class InvitationsAuditScenario extends AuditScenario {

  @Override
  protected void run() {
    ben.post("/rooms/" + roomId + "/leave");
    TestResponse invite = ann.post("/invites", Map.of("room_ids", List.of(roomId.toString())));
    ben.post("/invites/" + invite.text("code") + "/accept");
    ann.post("/invites", Map.of());
    ann.get("/invites")
        .fieldValues("invites", "invite_id")
        .forEach(id -> ann.delete("/invites/" + id));
  }
}
