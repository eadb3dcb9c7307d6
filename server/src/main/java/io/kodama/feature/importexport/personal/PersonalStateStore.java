package io.kodama.feature.importexport.personal;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.feature.importexport.personal.PersonalState.EmailPreference;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads personal state for exports and adds it for imports, never replacing existing state.
 * Thread-safe; calls block.
 */
public record PersonalStateStore(ChatDatabase database) {

  private static final Sql FIND_EMAIL_PREFERENCE = Sql.of("find_email_preference_to_export");
  private static final Sql LIST_SAVED = Sql.of("list_saved_to_export");
  private static final Sql LIST_SCHEDULED = Sql.of("list_scheduled_to_export");
  private static final Sql IMPORT_EMAIL_PREFERENCE = Sql.of("import_email_preference");
  private static final Sql IMPORT_SAVED = Sql.of("import_saved");
  private static final Sql IMPORT_SCHEDULED = Sql.of("import_scheduled");

  public record SavedRow(
      RoomId room, long seq, @Nullable Instant remindAt, @Nullable Instant remindedAt) {}

  /**
   * @param body the HTTP API's message body, as JSON
   */
  public record ScheduledRow(RoomId room, UUID clientId, Instant sendAt, String body) {}

  public Optional<EmailPreference> findEmailPreference(UserId user) {
    return database
        .query(FIND_EMAIL_PREFERENCE)
        .set("user_id", user)
        .one(row -> new EmailPreference(user.toString(), row.getBoolean(1), row.getString(2)));
  }

  /** Returns the saved messages in the user's current rooms, in the order of saving. */
  public List<SavedRow> listSaved(UserId user) {
    return database
        .query(LIST_SAVED)
        .set("user_id", user)
        .all(
            row ->
                new SavedRow(
                    new RoomId(row.getLong(1)),
                    row.getLong(2),
                    SqlValues.instantOrNull(row, 3),
                    SqlValues.instantOrNull(row, 4)));
  }

  /** Returns the waiting and failed messages in the user's current rooms, soonest first. */
  public List<ScheduledRow> listScheduled(UserId user) {
    return database
        .query(LIST_SCHEDULED)
        .set("user_id", user)
        .all(
            row ->
                new ScheduledRow(
                    new RoomId(row.getLong(1)),
                    row.getObject(2, UUID.class),
                    SqlValues.instant(row, 3),
                    row.getString(4)));
  }

  public void addEmailPreference(UserId user, boolean enabled, @Nullable String language) {
    database
        .write(IMPORT_EMAIL_PREFERENCE)
        .set("user_id", user)
        .set("enabled", enabled)
        .set("language", language)
        .update();
  }

  /**
   * @param sourceId the ID by which a later import recognizes the entry
   */
  public void addSaved(UserId user, UUID sourceId, SavedRow saved) {
    database.transact(
        "import a saved message",
        connection -> {
          database.messages().makeLocal(connection, saved.room(), List.of(saved.seq()));
          return IMPORT_SAVED
              .on(connection)
              .set("user_id", user)
              .set("source_id", sourceId.toString())
              .set("room_id", saved.room())
              .set("seq", saved.seq())
              .set("remind_at", saved.remindAt())
              .set("reminded_at", saved.remindedAt())
              .update();
        });
  }

  /**
   * Adds the message as failed, so that only its author can send it: the old server may have sent
   * it since the export.
   */
  public void addScheduled(UserId user, ScheduledRow message) {
    database
        .write(IMPORT_SCHEDULED)
        .set("user_id", user)
        .set("room_id", message.room())
        .set("client_id", message.clientId().toString())
        .set("send_at", message.sendAt())
        .set("body", message.body())
        .update();
  }
}
