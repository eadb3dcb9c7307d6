package io.kodama.core.store.postgres;

import io.kodama.core.store.postgres.columns.AttachmentColumns;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.LongSupplier;

/** Copies the files of a forwarded message. A copy has its own id and shares the source's blob. */
final class FileCopies {

  private static final Sql COPY_FILES = Sql.of("copy_files");

  private FileCopies() {}

  /**
   * Attaches copies to a message and returns them in order. Sources that were deleted before the
   * ack are omitted.
   */
  static List<Attachment> copy(
      Connection connection, List<FileId> sources, Message target, LongSupplier ids)
      throws SQLException {
    if (sources.isEmpty()) {
      return List.of();
    }
    List<Long> copyIds = sources.stream().map(_ -> ids.getAsLong()).toList();
    return COPY_FILES
        .on(connection)
        .setLongs("source_ids", sources, FileId::value)
        .setLongs("copy_ids", copyIds, id -> id)
        .set("room_id", target.roomId())
        .set("user_id", target.userId())
        .set("client_id", target.clientId().toString())
        .set("seq", target.seq())
        .all(AttachmentColumns::read);
  }
}
