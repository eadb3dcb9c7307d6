package io.kodama.feature.scim;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.AuditScenario;
import java.util.Map;
import java.util.function.Supplier;

/** Calls the audited operations of this feature. */
final class ScimAuditScenario extends AuditScenario {

  @Override
  protected void run() {
    ScimClient scim = new ScimClient(api.client.base(), ApiFixture.CONFIGURED_KEY);
    Map.of("/Users", "userName", "/Groups", "displayName")
        .forEach(
            (path, field) -> {
              Supplier<String> renamed =
                  () -> "{\"%s\":\"%s\"}".formatted(field, api.newUsername());
              String one = path + "/" + scim.create(path, renamed.get());
              scim.send("PUT", one, renamed.get());
              scim.patch(one, "{\"op\":\"replace\",\"value\":%s}".formatted(renamed.get()));
              scim.send("DELETE", one, "");
            });
  }
}
