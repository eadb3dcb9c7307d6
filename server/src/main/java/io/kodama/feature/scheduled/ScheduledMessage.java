package io.kodama.feature.scheduled;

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
 * A message to send later.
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

  static final int COLUMN_COUNT = 9;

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
        row.getLong(1),
        new MessageKey(
            new RoomId(row.getLong(2)), new UserId(row.getLong(3)), row.getObject(4, UUID.class)),
        SqlValues.instant(row, 5),
        State.valueOf(row.getString(6).toUpperCase(Locale.ROOT)),
        row.getLong(7),
        Objects.requireNonNullElse(row.getString(8), "{}"),
        row.getString(9));
  }

  boolean isEditable() {
    return state == State.WAITING || state == State.FAILED;
  }
}
