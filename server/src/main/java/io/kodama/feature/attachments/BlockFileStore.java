package io.kodama.feature.attachments;

import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.Sql;
import java.util.Optional;
import java.util.Set;

/**
 * Provides the files that a bot's message shows in its blocks. They stay unattached until it is
 * written.
 */
public record BlockFileStore(Database database) {
  /** The types that a block can show. */
  public static final Set<String> IMAGE_TYPES =
      Set.of("image/png", "image/jpeg", "image/gif", "image/webp");

  private static final Sql CLAIM = Sql.of("claim_upload");
  private static final Sql COPY = Sql.of("copy_image");
  private static final Sql FIND_ATTACHED = Sql.of("find_attached");

  /**
   * Moves a recent upload of the author to the message's room. Returns false if anything else uses
   * it.
   */
  public boolean claim(FileId upload, MessageKey message) {
    return statement(CLAIM, upload, message).updateAny();
  }

  /** Copies an image to the message's room. Returns empty unless the author may read it. */
  public Optional<FileId> copy(FileId source, long copyId, MessageKey message) {
    new StagedFileStore(database).markEmbedded(source, message.userId());
    return statement(COPY, source, message)
        .set("copy_id", copyId)
        .setTexts("types", IMAGE_TYPES, type -> type)
        .one(row -> new FileId(row.getLong(1)));
  }

  /**
   * Returns the message's attachment that has the content of the source, even if the source is
   * deleted.
   */
  public Optional<FileId> findAttached(FileId source, Message message) {
    return database
        .query(FIND_ATTACHED)
        .set("file_id", source)
        .set("room_id", message.roomId())
        .set("seq", message.seq())
        .one(row -> new FileId(row.getLong(1)));
  }

  private PooledQuery statement(Sql sql, FileId file, MessageKey message) {
    return database
        .write(sql)
        .set("file_id", file)
        .set("room_id", message.roomId())
        .set("user_id", message.userId());
  }
}
