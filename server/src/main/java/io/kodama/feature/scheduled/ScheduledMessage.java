package io.kodama.feature.scheduled;

import io.kodama.feature.scheduled.repeat.RepeatFields;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.SqlValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A message to send later, or a series, whose {@code sendAt} is its next occurrence.
 *
 * @param version incremented by each edit
 * @param body the message body of the HTTP API as JSON; an empty object once sent or cancelled
 * @param reason the error code of a failed message
 */
record ScheduledMessage(
    long id,
    MessageKey key,
    Instant sendAt,
    State state,
    long version,
    String body,
    @Nullable String reason) {

  enum State {
    WAITING,
    FAILED,
    /** The intake has accepted it, so it can no longer be changed. Clients see it as sent. */
    SENDING,
    SENT,
    CANCELLED
  }

  static ScheduledMessage read(ResultSet row) throws SQLException {
    return new ScheduledMessage(
        row.getLong("scheduled_id"),
        new MessageKey(
            new RoomId(row.getLong("room_id")),
            new UserId(row.getLong("user_id")),
            row.getObject("client_id", UUID.class)),
        SqlValues.instant(row, "send_at"),
        State.valueOf(row.getString("state").toUpperCase(Locale.ROOT)),
        row.getLong("version"),
        Objects.requireNonNullElse(row.getString("body"), "{}"),
        row.getString("reason"));
  }

  /** Returns the rule of a series that has not been stopped, or null. */
  @Nullable RepeatFields repeat() {
    return SeriesBody.repeatOf(ScheduledMessageJson.bodyOf(this));
  }

  boolean isEditable() {
    return state == State.WAITING || state == State.FAILED;
  }
}
