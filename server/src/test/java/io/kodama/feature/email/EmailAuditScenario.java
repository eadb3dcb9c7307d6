package io.kodama.feature.email;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.AuditScenario;
import io.kodama.core.auth.Secrets;
import io.kodama.platform.db.Sql;
import java.util.List;
import java.util.Map;

/** Calls the audited operations of this feature. */
final class EmailAuditScenario extends AuditScenario {

  @Override
  protected void run() {
    ApiUser user = api.registerUser();
    user.put(
        "/users/me/email",
        Map.of("email", user.username() + "@example.org", "password", ApiFixture.PASSWORD));
    api.database
        .query(Sql.parse("UPDATE email_changes SET code_hash = :hash WHERE user_id = :id"))
        .set("hash", Secrets.hash("code").value())
        .set("id", user.userId())
        .update();
    user.post("/users/me/email/verify", Map.of("code", "code"));
    user.put("/users/me/email", Map.of("email", "", "password", ApiFixture.PASSWORD));
    ImportedAccounts imported = new ImportedAccounts(api);
    String invite = imported.invite(ben, ImportedAccounts.addressOf(imported.create()));
    post("/auth/claim", Map.of("invite", invite, "password", ApiFixture.PASSWORD));
    ann.post("/invites/emails", Map.of("emails", List.of(api.newUsername() + "@audit.example")));
    ann.get("/invites")
        .fieldValues("invites", "invite_id")
        .forEach(id -> ann.delete("/invites/" + id));
  }
}
