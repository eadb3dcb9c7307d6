package io.kodama.feature.mcp;

import io.kodama.app.api.AuditScenario;
import io.kodama.app.api.TestResponse;
import java.util.Map;

/** Calls the audited operations of this feature. */
final class McpAuditScenario extends AuditScenario {

  @Override
  protected void run() {
    ann.delete(
        "/auth/assistants/"
            + ann.post("/auth/assistants", Map.of("name", "Desk")).text("assistant_id"));
    TestOAuthClient client = new TestOAuthClient(api.client.base(), "none");
    client.revoke(client.connect(ann, "read").text("refresh_token"));
    TestResponse reused = client.connect(ann, "read");
    client.refresh(client.refresh(reused));
    client.refresh(reused);
  }
}
