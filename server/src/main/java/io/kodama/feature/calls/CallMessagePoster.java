package io.kodama.feature.calls;

import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.Receipt;
import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/**
 * Posts the message that records an ended call. It bypasses the intake, because the sending rules
 * were checked when the call started. Thread-safe; blocks.
 */
record CallMessagePoster(Database database, IngestLog log) {
  private static final Sql FIND_STARTER = Sql.of("find_call_starter");
  private static final Placement SILENT = new Placement(null, null, false, true);

  /**
   * Posts as the starter, who may have left the room. The message is silent unless the call rang
   * and was missed.
   *
   * @param clientId the same for each attempt, so that the worker drops duplicates
   * @return false if the ingest log is busy and the attempt must be repeated
   */
  boolean post(
      RoomId room, UserId starter, UUID clientId, Instant endedAt, MessageExtras.Call call) {
    return database
        .query(FIND_STARTER)
        .set("room_id", room)
        .set("user_id", starter)
        .set("ended_at", endedAt)
        .one(
            row -> {
              Instant timestamp = SqlValues.instant(row, 1).truncatedTo(ChronoUnit.MILLIS);
              boolean isChannel = row.getBoolean(2);
              return new Draft(
                  room,
                  starter,
                  clientId,
                  Message.CALL_TYPE,
                  content(call),
                  timestamp,
                  null,
                  call.missed() && !isChannel ? Placement.PLAIN : SILENT,
                  List.of(),
                  List.of(),
                  MessageExtras.NONE.withCall(call),
                  /* importedState= */ null,
                  /* keepsThreadUnread= */ false);
            })
        .map(draft -> !(log.append(draft).toCompletableFuture().join() instanceof Receipt.Busy))
        .orElse(true); // the room is deleted
  }

  /** Returns the text for clients that do not know the {@code call} field. */
  private static String content(MessageExtras.Call call) {
    if (call.missed()) {
      return "Missed call";
    }
    Duration time = Duration.ofSeconds(call.durationSeconds());
    String format = time.toHours() > 0 ? "Call ended (%d:%02d:%02d)" : "Call ended (%2$d:%3$02d)";
    return String.format(
        Locale.ROOT, format, time.toHours(), time.toMinutesPart(), time.toSecondsPart());
  }
}
