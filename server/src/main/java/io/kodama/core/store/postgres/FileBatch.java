package io.kodama.core.store.postgres;

import io.kodama.model.Attachment;
import io.kodama.model.Draft;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Attaches files to the messages of a batch. Files that have been deleted in the meantime are
 * omitted.
 */
public final class FileBatch {

  public static final Sql QUESTION = Sql.of("files", "files_to_take");

  private static final Sql WRITE =
      Sql.together(Sql.of("files", "take_files"), Sql.of("files", "name_files"));

  private record Waiting(Attachment file, RoomId room, UserId sender) {}

  private final Set<FileId> wanted = new HashSet<>();
  private final Map<FileId, Waiting> waiting = new HashMap<>();
  private final Map<FileId, Long> taken = new LinkedHashMap<>();
  private final List<Message> named = new ArrayList<>();

  void add(Draft draft) {
    add(draft.fileIds());
  }

  public void add(List<FileId> ids) {
    wanted.addAll(ids);
  }

  boolean isEmpty() {
    return wanted.isEmpty();
  }

  public void ask(Query statement) throws SQLException {
    statement.setLongs("file_ids", wanted, FileId::value);
  }

  public void read(Query.Results results) throws SQLException {
    results.next(
        row -> {
          Attachment file = FileRow.read(row);
          return waiting.put(
              file.fileId(),
              new Waiting(
                  file,
                  new RoomId(row.getLong(FileRow.COLUMNS + 1)),
                  new UserId(row.getLong(FileRow.COLUMNS + 2))));
        });
  }

  /** Returns the message with the available files appended to its existing files. */
  public Message complete(Message message, List<FileId> ids) {
    if (ids.isEmpty()) {
      return message;
    }
    List<Attachment> files = new ArrayList<>(message.files());
    for (FileId id : ids) {
      Waiting file = waiting.get(id);
      if (file != null
          && file.room().equals(message.roomId())
          && file.sender().equals(message.userId())
          && taken.putIfAbsent(id, message.seq()) == null) {
        files.add(file.file());
      }
    }
    Message whole = message.with(List.copyOf(files));
    if (!whole.content().equals(message.content())) {
      named.add(whole);
    }
    return whole;
  }

  public void write(Connection connection) throws SQLException {
    if (taken.isEmpty() && named.isEmpty()) {
      return;
    }
    try (Query statement = WRITE.on(connection)) {
      statement.setLongs("taken_files", taken.keySet(), FileId::value);
      statement.setLongs("taken_seqs", taken.values(), seq -> seq);
      statement.setLongs("named_rooms", named, m -> m.roomId().value());
      statement.setLongs("named_seqs", named, Message::seq);
      statement.setTexts("contents", named, Message::content);
      statement.run();
    }
  }
}
