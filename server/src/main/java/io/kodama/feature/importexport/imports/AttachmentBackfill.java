package io.kodama.feature.importexport.imports;

import io.kodama.core.store.postgres.AttachmentBatch;
import io.kodama.core.store.postgres.ChangeBatch;
import io.kodama.core.store.postgres.MessageRowKey;
import io.kodama.core.store.postgres.Rows;
import io.kodama.core.store.postgres.columns.AttachmentColumns;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Attaches files to a message that an earlier import stored. */
final class AttachmentBackfill {

  private static final Sql READ =
      Sql.combine(
          Sql.of(ChangeBatch.class, "lock_rooms"),
          Sql.of(ChangeBatch.class, "find_messages_at"),
          AttachmentBatch.LOCK_UNATTACHED_FILES);

  private static final Sql WRITE =
      Sql.combine(
          Sql.of(ChangeBatch.class, "update_room_revs"),
          Sql.of("upsert_message_files"),
          Sql.of(ChangeBatch.class, "update_contents"));

  private AttachmentBackfill() {}

  /**
   * Attaches the files.
   *
   * @param placeholder the placeholder text of a message that had neither text nor files; it is
   *     removed
   * @return whether the message still exists
   */
  static boolean add(
      Connection connection, MessageRowKey position, List<FileId> ids, String placeholder)
      throws SQLException {
    List<RoomId> room = List.of(position.room());
    AttachmentBatch files = new AttachmentBatch();
    files.add(ids);
    List<Long> revs = new ArrayList<>();
    List<Message> found = new ArrayList<>();
    Query read = READ.on(connection).setLongs("locked_rooms", room, RoomId::value);
    MessageRowKey.bind(read, "room_ids", "seqs", List.of(position));
    files.bind(read);
    read.results(
        results -> {
          revs.addAll(results.next(row -> row.getLong(2)));
          found.addAll(results.next(Rows::messageWithDetails));
          files.read(results);
        });
    if (found.isEmpty() || found.getFirst().isDeleted()) {
      return false;
    }
    Message message = found.getFirst();
    boolean isPlaceholder = message.files().isEmpty() && message.content().equals(placeholder);
    Message completed = files.complete(isPlaceholder ? message.withoutText() : message, ids);
    long rev = revs.getFirst() + 1;
    files.write(connection);
    Query statement =
        WRITE
            .on(connection)
            .setLongs("changed_rooms", room, RoomId::value)
            .setLongs("last_revs", List.of(rev), next -> next)
            .set("room_id", position.room())
            .set("seq", position.seq())
            .set("rev", rev)
            .set("files", AttachmentColumns.write(completed.files()));
    MessageRowKey.bind(statement, "text_rooms", "text_seqs", List.of(position));
    statement.setTexts("types", List.of(completed), Message::messageType);
    statement.setTexts("contents", List.of(completed), Message::content);
    statement.run();
    return true;
  }
}
