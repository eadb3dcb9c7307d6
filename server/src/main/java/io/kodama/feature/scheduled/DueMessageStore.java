package io.kodama.feature.scheduled;

import io.kodama.feature.scheduled.ScheduledMessage.State;
import io.kodama.model.Draft;
import io.kodama.model.MessageKey;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.jobs.Backlog;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the scheduled messages that are due, and changes their state by compare-and-set. It uses
 * the database's clock, so a server whose clock is ahead sends nothing early.
 */
record DueMessageStore(Database database) {

  private static final Sql GET_BACKLOG = Sql.of("get_backlog");
  private static final Sql LIST_DUE = Sql.of("list_due_messages");
  private static final Sql APPLY = Sql.of("apply_transitions");

  /**
   * A waiting message whose time has come, a sending one that is not known to be stored, or a
   * paused series whose new owner has not been notified.
   *
   * @param draft null while it is waiting
   * @param appends how often the ingest log has confirmed the draft
   * @param leftAt when the sender left the room; null for a member
   * @param readOnlyBot whether the sender is a bot without the write permission
   * @param threadIsUnread whether it is a reply in a followed thread with unread replies
   * @param isReminder whether it is an occurrence of a series in the sender's notes to self
   */
  record DueMessage(
      ScheduledMessage message,
      @Nullable Draft draft,
      int appends,
      @Nullable Instant leftAt,
      boolean deactivated,
      boolean readOnlyBot,
      boolean threadIsUnread,
      boolean isSeries,
      boolean isReminder) {

    MessageKey key() {
      return message.key();
    }

    Transition accepted(Draft accepted) {
      return new Transition(message, State.SENDING, null, accepted, 0, Duration.ZERO);
    }

    Transition appended(Duration retryAfter) {
      return new Transition(message, State.SENDING, null, null, appends + 1, retryAfter);
    }

    Transition sent() {
      return new Transition(message, State.SENT, null, null, 0, Duration.ZERO);
    }

    Transition failed(String reason) {
      return new Transition(message, State.FAILED, reason, null, 0, Duration.ZERO);
    }
  }

  /** The next state of a message. */
  record Transition(
      ScheduledMessage from,
      State state,
      @Nullable String reason,
      @Nullable Draft draft,
      long appends,
      Duration retryAfter) {}

  /** Lists due messages in sending order: by time, and then in the order of scheduling. */
  List<DueMessage> list(int limit) {
    return database.query(LIST_DUE).set("limit", limit).all(DueMessageStore::read);
  }

  private static DueMessage read(ResultSet row) throws SQLException {
    String draft = row.getString("draft");
    return new DueMessage(
        ScheduledMessage.read(row),
        draft == null ? null : DraftJson.read(draft),
        row.getInt("appends"),
        SqlValues.instantOrNull(row, "left_at"),
        row.getBoolean("deactivated"),
        row.getBoolean("read_only_bot"),
        row.getBoolean("thread_is_unread"),
        row.getBoolean("is_series"),
        row.getBoolean("is_reminder"));
  }

  /** Applies and returns the transitions whose messages have not changed since they were read. */
  List<Transition> apply(List<Transition> transitions) {
    if (transitions.isEmpty()) {
      return List.of();
    }
    Set<Long> applied =
        Set.copyOf(
            database
                .query(APPLY)
                .setLongs("ids", transitions, t -> t.from().id())
                .setLongs("versions", transitions, t -> t.from().version())
                .setTexts("old_states", transitions, t -> SqlValues.toColumnValue(t.from().state()))
                .setTexts("states", transitions, t -> SqlValues.toColumnValue(t.state()))
                .setTexts("reasons", transitions, Transition::reason)
                .setTexts(
                    "drafts",
                    transitions,
                    t -> t.draft() == null ? null : DraftJson.write(t.draft()))
                .setLongs("appends", transitions, Transition::appends)
                .setLongs("delays", transitions, t -> t.retryAfter().toSeconds())
                .all(row -> row.getLong(1)));
    return transitions.stream().filter(t -> applied.contains(t.from().id())).toList();
  }

  Backlog backlog(Instant now) {
    return database.query(GET_BACKLOG).set("now", now).single(Backlog::read);
  }
}
