package io.kodama.feature.rooms;

import io.kodama.app.api.AuditScenario;
import java.util.List;
import java.util.Map;

/** Calls the audited operations of this feature. */
final class RoomsAuditScenario extends AuditScenario {

  @Override
  protected void run() {
    ann.delete(room + "/members/" + ben.id());
    ann.put(room + "/members/" + ben.id(), Map.of("role", "admin"));
    ben.post(room + "/leave");
    ben.post("/rooms/" + api.createChannel(api.newUsername(), ann) + "/join");
    String channel = api.createChannel(api.newUsername(), ann).toString();
    admin.put("/admin/default-channels", Map.of("room_ids", List.of(channel)));
    ann.patch("/rooms/" + channel, Map.of("make_private", true));
    ann.patch(room, Map.of("name", "Renamed"));
    admin.patch("/admin" + room, Map.of("archived", true));
    admin.delete("/admin" + room);
    ann.delete(
        "/rooms/"
            + ann.post("/rooms", Map.of("room_type", "group", "name", "New")).text("room_id"));
  }
}
