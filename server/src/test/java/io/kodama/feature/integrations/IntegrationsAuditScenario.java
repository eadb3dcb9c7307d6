package io.kodama.feature.integrations;

import io.kodama.app.api.AuditScenario;
import io.kodama.app.api.TestResponse;
import java.util.List;
import java.util.Map;

/** Calls the audited operations of this feature. */
final class IntegrationsAuditScenario extends AuditScenario {

  @Override
  protected void run() {
    String bot = "/admin/bots/" + api.createBot("read").id();
    admin.patch(bot, Map.of("rights", List.of("write")));
    admin.post(bot + "/token");
    admin.delete(bot);
    TestResponse incoming = ann.post(room + "/webhooks", Map.of("name", "Builds"));
    post(incoming.text("url").replaceFirst(".*(?=/webhooks/)", ""), Map.of("text", "passed"));
    ann.delete(room + "/webhooks/" + incoming.text("webhook_id"));
    String outgoing =
        room
            + "/outgoing-webhooks/"
            + ann.post(room + "/outgoing-webhooks", Map.of("url", "https://archive.example/chat"))
                .text("listener_id");
    ann.post(outgoing + "/confirm");
    ann.delete(outgoing);
  }
}
