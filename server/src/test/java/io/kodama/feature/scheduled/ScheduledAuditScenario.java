package io.kodama.feature.scheduled;

import io.kodama.app.api.AuditScenario;
import java.util.Map;
import java.util.UUID;

/** Calls the audited operations of this feature. */
final class ScheduledAuditScenario extends AuditScenario {

  @Override
  protected void run() {
    Map<String, ?> repeat = Map.of("kind", "working_days", "time", "09:30", "time_zone", "UTC");
    Map<String, ?> body =
        Map.of(
            "room_id",
            roomId.toString(),
            "client_id",
            UUID.randomUUID().toString(),
            "content",
            "Stand-up",
            "repeat",
            repeat);
    String series = room + "/series/" + ben.post("/scheduled", body).text("scheduled_id");
    ann.post(series + "/takeover", Map.of("content", "Stand-up"));
    ann.delete(series);
  }
}
