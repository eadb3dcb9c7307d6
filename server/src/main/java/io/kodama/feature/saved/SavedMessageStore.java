package io.kodama.feature.saved;

import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.Rows;
import io.kodama.core.store.postgres.StoredMessages;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database.Work;
import io.kodama.platform.db.KeysetPagination;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.db.UnknownCursorException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Each user's private list of saved messages. Saved messages of a room that the user has left are
 * hidden until the user rejoins.
 */
public record SavedMessageStore(ChatDatabase database) {

  static final Sql ERASE_USER = Sql.of("erase_user");
  private static final Sql SAVE = Sql.of("save_message");
  private static final Sql DELETE_SAVED_MESSAGE = Sql.of("delete_saved_message");
  private static final Sql LIST_SAVED_MESSAGES = Sql.of("list_saved_messages");

  /** Saves a message. An existing reminder is kept. */
  public SaveResult save(UserId user, MessageId message) {
    return save(user, message, false, Entry.of(null));
  }

  /** Saves a message for its author with a reminder, unless it is already saved. */
  public void remindAuthor(Message message, Instant at) {
    save(message.userId(), message.messageId(), false, Entry.of(at));
  }

  /** Saves a message and replaces its reminder. */
  SaveResult save(UserId user, MessageId message, Entry entry) {
    return save(user, message, true, entry);
  }

  private SaveResult save(UserId user, MessageId message, boolean replacesReminder, Entry entry) {
    Work<SaveResult> save =
        connection ->
            SAVE.on(connection)
                .set("user_id", user)
                .set("message_id", message)
                .set("replaces_reminder", replacesReminder)
                .set("remind_at", entry.remindAt())
                .set("reminded_at", entry.remindedAt())
                .set("position", entry.position())
                .one(row -> row.getBoolean(1) ? SaveResult.DELETED : SaveResult.DONE)
                .orElse(SaveResult.NO_MESSAGE);
    StoredMessages messages = database.messages();
    return messages
        .locate(user, message)
        .map(position -> messages.withLocal(position, "save message " + message, save))
        .orElse(SaveResult.NO_MESSAGE);
  }

  /**
   * Removes a saved message. Returns false if the message does not exist or is not visible to the
   * user.
   */
  public boolean remove(UserId user, MessageId message) {
    Optional<MessagePosition> found = database.messages().locate(user, message);
    found.ifPresent(
        position ->
            database
                .query(DELETE_SAVED_MESSAGE)
                .set("user_id", user)
                .set("room_id", position.roomId())
                .set("seq", position.seq())
                .update());
    return found.isPresent();
  }

  /**
   * Lists the saved messages that the user may see, most recently saved first, excluding deleted
   * ones.
   *
   * @throws UnknownCursorException if the cursor did not come from an earlier page
   */
  public Slice<SavedMessage> list(UserId user, @Nullable String cursor, int limit) {
    return ReadBudget.fit(limit, size -> readPage(user, cursor, size));
  }

  private Slice<SavedMessage> readPage(UserId user, @Nullable String cursor, int limit) {
    long before = KeysetPagination.upperBound(cursor);
    return KeysetPagination.slice(
        database
            .query(LIST_SAVED_MESSAGES)
            .set("user_id", user)
            .set("before", before)
            .set("limit", limit + 1)
            .all(SavedMessageStore::read),
        limit,
        saved -> saved.listed().position());
  }

  private static SavedMessage read(ResultSet row) throws SQLException {
    return new SavedMessage(
        Rows.listedMessage(row),
        SqlValues.instantOrNull(row, "remind_at"),
        SqlValues.instantOrNull(row, "reminded_at"));
  }

  /**
   * The state to store with a saved message.
   *
   * @param position an earlier position in the list. The message goes to the top if that is 0, in
   *     use, or has never been assigned. A message that is already saved does not move.
   */
  record Entry(@Nullable Instant remindAt, @Nullable Instant remindedAt, long position) {

    static Entry of(@Nullable Instant remindAt) {
      return new Entry(remindAt, null, 0);
    }
  }

  /** The result of saving a message. */
  public enum SaveResult {
    /** The message is saved, possibly from before. */
    DONE,
    /** The message has been deleted. */
    DELETED,
    /** The message does not exist or is not visible to the user. */
    NO_MESSAGE
  }
}
