package io.kodama.feature.scheduled;

import io.kodama.core.audit.AuditAction;
import io.kodama.core.audit.AuditEvent;

/** What a room admin does with a member's repeating message. */
enum SeriesAction implements AuditAction {
  SERIES_STOPPED,
  SERIES_TAKEN_OVER;

  AuditEvent about(ScheduledMessage series) {
    return on(series.key().roomId())
        .in(series.key().roomId())
        .with("author_id", series.key().userId())
        .with("scheduled_id", series.id());
  }
}
