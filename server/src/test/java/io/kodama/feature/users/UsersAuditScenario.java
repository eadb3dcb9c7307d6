package io.kodama.feature.users;

import io.kodama.app.api.ApiUser;
import io.kodama.app.api.AuditScenario;
import java.util.Map;

/** Calls the audited operations of this feature. */
final class UsersAuditScenario extends AuditScenario {

  @Override
  protected void run() {
    ApiUser user = api.registerUser();
    user.patch("/users/me", Map.of("username", api.newUsername()));
  }
}
