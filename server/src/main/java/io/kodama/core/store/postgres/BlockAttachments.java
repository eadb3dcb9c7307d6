package io.kodama.core.store.postgres;

import io.kodama.core.store.postgres.columns.AttachmentColumns;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Keeps the attachments of a changed message in line with the images of its blocks. */
final class BlockAttachments {
  private static final Sql ATTACH = Sql.of("attach_shown_files");
  private static final Sql DELETE = Sql.of("delete_replaced_copies");

  private BlockAttachments() {}

  /**
   * Attaches the author's files that the blocks now show, and deletes the copies that they no
   * longer show. An upload stays attached, because the bot may show it again.
   */
  static Message update(Connection connection, Message before, Message after) throws SQLException {
    if (after.isDeleted() || Objects.equals(before.extras().blocks(), after.extras().blocks())) {
      return after;
    }
    List<FileId> shown = after.extras().blockFiles();
    List<FileId> attached = after.files().stream().map(Attachment::fileId).toList();
    List<FileId> added = shown.stream().filter(file -> !attached.contains(file)).toList();
    List<FileId> replaced =
        before.extras().blockFiles().stream()
            .filter(file -> attached.contains(file) && !shown.contains(file))
            .toList();
    List<Attachment> files = new ArrayList<>(after.files());
    if (!replaced.isEmpty() && !after.messageType().equals(Message.FILE_TYPE)) {
      List<FileId> deleted =
          DELETE
              .on(connection)
              .setLongs("file_ids", replaced, FileId::value)
              .all(row -> new FileId(row.getLong(1)));
      files.removeIf(file -> deleted.contains(file.fileId()));
    }
    if (!added.isEmpty()) {
      files.addAll(
          ATTACH
              .on(connection)
              .setLongs("file_ids", added, FileId::value)
              .set("room_id", after.roomId())
              .set("user_id", after.userId())
              .set("seq", after.seq())
              .all(AttachmentColumns::read));
    }
    return files.equals(after.files()) ? after : after.with(List.copyOf(files));
  }
}
