package io.kodama.feature.importexport.imports;

import io.kodama.core.store.postgres.FileBatch;
import io.kodama.core.store.postgres.FileRow;
import io.kodama.core.store.postgres.Place;
import io.kodama.core.store.postgres.Rows;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Attaches files to a message that an earlier import stored. */
final class LateFiles {

  private static final Sql READ =
      Sql.together(
          Sql.of("changes", "lock_rooms"), Sql.of("messages", "messages_at"), FileBatch.QUESTION);

  private static final Sql WRITE =
      Sql.together(
          Sql.of("changes", "write_revs"),
          Sql.of("imports", "write_files"),
          Sql.of("changes", "write_texts"));

  private LateFiles() {}

  /**
   * Attaches the files.
   *
   * @param standIn the placeholder text of a message that had neither text nor files; it is removed
   * @return whether the message still exists
   */
  static boolean add(Connection connection, Place place, List<FileId> ids, String standIn)
      throws SQLException {
    List<RoomId> room = List.of(place.room());
    FileBatch files = new FileBatch();
    files.add(ids);
    List<Long> revs;
    List<Message> found;
    try (Query statement = READ.on(connection)) {
      statement.setLongs("locked_rooms", room, RoomId::value);
      Place.set(statement, "room_ids", "seqs", List.of(place));
      files.ask(statement);
      Query.Results results = statement.results();
      revs = results.next(row -> row.getLong(2));
      found = results.next(Rows::changedMessage);
      files.read(results);
    }
    if (found.isEmpty() || found.getFirst().isDeleted()) {
      return false;
    }
    Message message = found.getFirst();
    boolean isBare = message.files().isEmpty() && message.content().equals(standIn);
    Message whole = files.complete(isBare ? message.withoutText() : message, ids);
    long rev = revs.getFirst() + 1;
    files.write(connection);
    try (Query statement = WRITE.on(connection)) {
      statement.setLongs("changed_rooms", room, RoomId::value);
      statement.setLongs("last_revs", List.of(rev), next -> next);
      statement.set("room_id", place.room().value());
      statement.set("seq", place.seq());
      statement.set("rev", rev);
      statement.set("files", FileRow.write(whole.files()));
      Place.set(statement, "text_rooms", "text_seqs", List.of(place));
      statement.setTexts("types", List.of(whole), Message::messageType);
      statement.setTexts("contents", List.of(whole), Message::content);
      statement.run();
    }
    return true;
  }
}
