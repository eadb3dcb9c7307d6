package io.kodama.feature.moderation;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditEvent;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.records.MessageRecord;
import io.kodama.core.records.MessageRecordReader;
import io.kodama.core.records.Response;
import io.kodama.core.store.Actor;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.KeysetPagination;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reported messages. Each report has a snapshot of its message, wherever the message is stored. */
public record ReportStore(ChatDatabase database) {

  static final Sql DELETE_CLOSED = Sql.of("delete_closed");
  static final Sql ERASE_USER = Sql.of("erase_user");
  private static final Sql INSERT_REPORT = Sql.of("insert_report");
  private static final Sql FIND_REPORT_ID = Sql.of("find_report_id");
  private static final Sql FIND_REPORT = Sql.of("find_report");
  private static final Sql LIST_REPORTS = Sql.of("list_reports");
  private static final Sql LIST_USER_REPORTS = Sql.of("list_user_reports");
  private static final Sql SET_REPORT_STATE = Sql.of("set_report_state");
  private static final Sql COUNT_OPEN_REPORTS = Sql.of("count_open_reports");
  private static final Sql EXPIRE_COPIES = Sql.of("expire_copies");

  /**
   * A report as administrators see it.
   *
   * @param roomName null for a direct or deleted room
   * @param content the text when it was reported, or a dash once it is erased
   * @param record null once it is erased, and in a report of 0.3.0
   */
  public record Report(
      String reportId,
      RoomId roomId,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String roomName,
      long seq,
      String content,
      UserId authorId,
      UserId reporterId,
      String reason,
      String state,
      Instant createdAt,
      @JsonIgnore @Nullable MessageRecord record) {

    @JsonProperty("message")
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Nullable Message message() {
      return record == null ? null : record.message();
    }

    @JsonProperty("responses")
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    List<Response> responses() {
      return record == null ? List.of() : record.responses();
    }

    /** Returns the content, followed by the other texts that the reporter saw. */
    public List<String> texts() {
      return record == null ? List.of(content) : record.visibleTexts();
    }

    /** For an API key without the read right. */
    Report withoutText() {
      return new Report(
          reportId,
          roomId,
          roomName,
          seq,
          Message.DELETED_CONTENT,
          authorId,
          reporterId,
          Message.DELETED_CONTENT,
          state,
          createdAt,
          null);
    }
  }

  public enum State {
    OPEN,
    CLOSED
  }

  record ExportedReport(RoomId roomId, long seq, String reason, Instant createdAt) {}

  /** Returns false if the user has already reported the message, or it was deleted. */
  boolean add(long id, Message message, UserId reporter, String reason, Actor by, Instant now) {
    return database
        .messages()
        .withLocal(
            MessagePosition.of(message),
            "report a message",
            connection -> {
              boolean added =
                  INSERT_REPORT
                      .on(connection)
                      .set("report_id", id)
                      .set("room_id", message.roomId())
                      .set("seq", message.seq())
                      .set("reporter_id", reporter)
                      .set("reason", reason)
                      .set("now", now)
                      .updateAny();
              if (added) {
                new AuditLogWriter(connection, by, now)
                    .add(
                        Action.MESSAGE_REPORTED
                            .on(id)
                            .aboutMessage(message.roomId(), message.userId(), message.seq()));
              }
              return added;
            });
  }

  Optional<String> findId(Message message, UserId reporter) {
    return database
        .query(FIND_REPORT_ID)
        .set("room_id", message.roomId())
        .set("seq", message.seq())
        .set("reporter_id", reporter)
        .one(row -> row.getString(1));
  }

  public Optional<Report> find(long id) {
    return database.query(FIND_REPORT).set("report_id", id).one(ReportStore::read);
  }

  /** Lists reports, newest first. */
  public Slice<Report> list(State state, @Nullable String cursor, int limit) {
    return ReadBudget.fit(limit, size -> readPage(state, cursor, size));
  }

  private Slice<Report> readPage(State state, @Nullable String cursor, int limit) {
    List<Report> rows =
        database
            .query(LIST_REPORTS)
            .set("state", state)
            .set("before", KeysetPagination.upperBound(cursor))
            .set("limit", limit + 1)
            .all(ReportStore::read);
    return KeysetPagination.slice(rows, limit, report -> Long.parseLong(report.reportId()));
  }

  private static Report read(ResultSet row) throws SQLException {
    MessageRecord record = MessageRecordReader.readSnapshot(row);
    Message message = record.message();
    return new Report(
        row.getString("report_id"),
        message.roomId(),
        row.getString("name"),
        message.seq(),
        message.content(),
        message.userId(),
        new UserId(row.getLong("reporter_id")),
        row.getString("reason"),
        row.getString("state"),
        SqlValues.instant(row, "created_at"),
        row.getBoolean("has_snapshot") ? record : null);
  }

  /** Closes or reopens a report. Returns whether its state changed. */
  public boolean setState(long id, State state, Actor by, Instant now) {
    Action action = state == State.OPEN ? Action.REPORT_REOPENED : Action.REPORT_CLOSED;
    return database.transact(
        "change report " + id,
        connection -> {
          List<AuditEvent> changes =
              SET_REPORT_STATE
                  .on(connection)
                  .set("report_id", id)
                  .set("state", state)
                  .all(
                      row ->
                          action
                              .on(id)
                              .aboutMessage(
                                  new RoomId(row.getLong("room_id")),
                                  new UserId(row.getLong("author_id")),
                                  row.getLong("seq")));
          new AuditLogWriter(connection, by, now).addAll(changes);
          return !changes.isEmpty();
        });
  }

  long countOpen() {
    return database.query(COUNT_OPEN_REPORTS).single(row -> row.getLong(1));
  }

  /**
   * Applies retention to the reports of edited notes and of deleted rooms. A trigger applies it to
   * all others.
   */
  void expireCopies(int serverDays, Instant now) {
    database.query(EXPIRE_COPIES).set("days", serverDays).set("now", now).update();
  }

  List<ExportedReport> export(UserId reporter) {
    return database
        .query(LIST_USER_REPORTS)
        .set("user_id", reporter)
        .all(
            row ->
                new ExportedReport(
                    new RoomId(row.getLong(1)),
                    row.getLong(2),
                    row.getString(3),
                    SqlValues.instant(row, 4)));
  }
}
