package io.kodama.feature.admin;

import io.kodama.app.api.ApiUser;
import io.kodama.app.api.AuditScenario;
import java.util.List;
import java.util.Map;

/** Calls the audited operations of this feature. */
final class AdminAuditScenario extends AuditScenario {

  @Override
  protected void run() {
    admin.post("/admin/users", Map.of("users", List.of(Map.of("username", api.newUsername()))));
    ApiUser user = api.withTokenFrom(admin.token(), api.createUser());
    api.updateUser(user, "display_name", "Renamed");
    admin.post("/admin/admins", Map.of("usernames", List.of(user.username())));
    admin.delete("/admin/users/" + user.id());
    admin.patch("/admin/settings", Map.of("name", "Audited"));
    admin.patch("/admin/config", Map.of("values", Map.of("mail.missed-delay", "20m")));
    admin.post(
        "/admin/user-actions",
        Map.of("action", "deactivate", "user_ids", List.of(api.createUser().id())));
    admin.delete(
        "/admin/api-keys/"
            + admin.post("/admin/api-keys", Map.of("name", api.newUsername())).text("key_id"));
    admin.post(
        "/admin/rooms",
        Map.of(
            "rooms",
            List.of(Map.of("room_type", "group", "name", "New", "member_ids", List.of(ann.id())))));
  }
}
