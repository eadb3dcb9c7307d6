package io.kodama.feature.notes;

import io.kodama.core.store.MessageTransition;
import io.kodama.core.store.StoreEvent;
import io.kodama.core.store.StoreListener;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Stores and deletes the versions of a note in the transaction that changes it. */
public final class NoteVersionRecorder implements StoreListener {

  static final int MAX_VERSIONS = 50;

  private static final Sql ADD = Sql.combine(Sql.of("insert_versions"), Sql.of("prune_versions"));
  private static final Sql DELETE = Sql.of("delete_versions");
  private static final Sql ERASE_EDITOR = Sql.of("erase_editor");

  @Override
  public void handle(Connection connection, StoreEvent event) throws SQLException {
    if (event instanceof StoreEvent.MessagesChanged(List<MessageTransition> transitions)) {
      record(connection, transitions);
    } else if (event instanceof StoreEvent.UserMessagesDeleted(UserId user)) {
      ERASE_EDITOR.on(connection).set("user_id", user).update();
    }
  }

  private static void record(Connection connection, List<MessageTransition> transitions)
      throws SQLException {
    List<Message> written = new ArrayList<>();
    List<Message> deleted = new ArrayList<>();
    for (MessageTransition transition : transitions) {
      Message before = transition.before();
      Message after = transition.after();
      String previous = before == null || before.extras().note() == null ? null : before.content();
      if (after.extras().note() != null && !after.content().equals(previous)) {
        written.add(after);
      } else if (after.isDeleted() && previous != null) {
        deleted.add(after);
      }
    }
    if (!written.isEmpty()) {
      ADD.on(connection)
          .setLongs("room_ids", written, note -> note.roomId().value())
          .setLongs("seqs", written, Message::seq)
          .setLongs("revs", written, note -> note.revision().rev())
          .setLongs("user_ids", written, note -> note.writer().value())
          .setTimes(
              "times",
              written,
              note -> Objects.requireNonNullElse(note.revision().editedAt(), note.timestamp()))
          .setTexts("contents", written, Message::content)
          .set("max_versions", MAX_VERSIONS)
          .run();
    }
    if (!deleted.isEmpty()) {
      DELETE
          .on(connection)
          .setLongs("room_ids", deleted, note -> note.roomId().value())
          .setLongs("seqs", deleted, Message::seq)
          .update();
    }
  }
}
