package io.kodama.feature.attachments;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.UploadId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Resumable uploads, which arrive in parts over several requests and possibly several servers. Only
 * the newest request may append to an upload: it fences off all earlier ones.
 */
public final class UploadStore {

  /** The maximum number of uploads per user. Another one evicts the least recently used. */
  public static final int MAX_UPLOADS_PER_USER = 200;

  private static final Sql INSERT_UPLOAD = Sql.of(UploadStore.class, "insert_upload");
  private static final Sql EXPIRE_EXCESS_UPLOADS =
      Sql.of(UploadStore.class, "expire_excess_uploads");
  private static final Sql FIND = Sql.of(UploadStore.class, "find_upload");
  private static final Sql SUM_UNFINISHED_BYTES = Sql.of(UploadStore.class, "sum_unfinished_bytes");
  private static final Sql ACQUIRE_FENCING_TOKEN =
      Sql.of(UploadStore.class, "acquire_fencing_token");
  private static final Sql INSERT_PART = Sql.of(UploadStore.class, "insert_part");
  private static final Sql LIST_PARTS = Sql.of(UploadStore.class, "list_parts");
  private static final Sql COMPLETE = Sql.of(UploadStore.class, "complete_upload");
  private static final Sql LIST_EXPIRED_UPLOADS = Sql.of(UploadStore.class, "list_expired_uploads");
  private static final Sql DELETE_UPLOAD = Sql.of(UploadStore.class, "delete_upload");

  private final ChatDatabase database;

  public UploadStore(ChatDatabase database) {
    this.database = database;
  }

  public void add(Upload upload) {
    database.autocommit(
        "add upload " + upload.uploadId(),
        connection -> {
          try (Query statement = INSERT_UPLOAD.on(connection)) {
            statement.set("upload_id", upload.uploadId().value());
            statement.set("room_id", upload.room().value());
            statement.set("user_id", upload.sender().value());
            statement.set("length", upload.length());
            statement.set("metadata", upload.metadata());
            statement.set("expires_at", upload.expiresAt());
            statement.update();
          }
          try (Query statement = EXPIRE_EXCESS_UPLOADS.on(connection)) {
            statement.set("user_id", upload.sender().value());
            statement.set("most", MAX_UPLOADS_PER_USER);
            return statement.update();
          }
        });
  }

  /** Finds an unexpired upload to a room. It is visible only to its uploader. */
  public Optional<Upload> find(UploadId upload, RoomId room, UserId sender, Instant now) {
    return database.autocommit(
        "find upload " + upload,
        connection -> {
          try (Query statement = FIND.on(connection)) {
            statement.set("upload_id", upload.value());
            statement.set("room_id", room.value());
            statement.set("user_id", sender.value());
            statement.set("now", now);
            return statement.one(UploadStore::readUpload);
          }
        });
  }

  private static Upload readUpload(ResultSet row) throws SQLException {
    long file = row.getLong(8);
    return new Upload(
        new UploadId(row.getLong(1)),
        new RoomId(row.getLong(2)),
        new UserId(row.getLong(3)),
        row.getLong(4),
        row.getString(5),
        row.getLong(6),
        SqlValues.instant(row, 7),
        file == 0 ? null : new FileId(file));
  }

  /** Returns the number of bytes that a user's incomplete uploads occupy. */
  public long unfinishedBytes(UserId sender, Instant now) {
    return database.autocommit(
        "add up the uploads of user " + sender,
        connection -> {
          try (Query statement = SUM_UNFINISHED_BYTES.on(connection)) {
            statement.set("user_id", sender.value());
            statement.set("now", now);
            return statement.one(row -> row.getLong(1)).orElse(0L);
          }
        });
  }

  /** Fences off earlier requests and returns the fencing token that is required to add parts. */
  public long acquireFencingToken(UploadId upload) {
    return database.autocommit(
        "take the turn of upload " + upload,
        connection -> {
          try (Query statement = ACQUIRE_FENCING_TOKEN.on(connection)) {
            statement.set("upload_id", upload.value());
            return statement.one(row -> row.getLong(1)).orElse(0L);
          }
        });
  }

  /**
   * Appends a part.
   *
   * @param from the offset of its first byte in the file
   * @param size in bytes
   * @return false, with nothing changed, if the fencing token is stale or the upload has expired
   */
  public boolean addPart(
      UploadId upload, long fencingToken, long part, long from, long size, Instant expiresAt) {
    return database.autocommit(
        "add to upload " + upload,
        connection -> {
          try (Query statement = INSERT_PART.on(connection)) {
            statement.set("upload_id", upload.value());
            statement.set("turn", fencingToken);
            statement.set("part", part);
            statement.set("from", from);
            statement.set("size", size);
            statement.set("expires_at", expiresAt);
            return statement.update() == 1;
          }
        });
  }

  /** Returns the numbers of an upload's parts, in file order. */
  public List<Long> listParts(UploadId upload) {
    return database.autocommit(
        "read the parts of upload " + upload,
        connection -> {
          try (Query statement = LIST_PARTS.on(connection)) {
            statement.set("upload_id", upload.value());
            return statement.all(row -> row.getLong(1));
          }
        });
  }

  /**
   * Records the resulting file.
   *
   * @return false if the upload has expired or already produced another file
   */
  public boolean complete(UploadId upload, FileId file, Instant expiresAt) {
    return database.autocommit(
        "complete upload " + upload,
        connection -> {
          try (Query statement = COMPLETE.on(connection)) {
            statement.set("upload_id", upload.value());
            statement.set("file_id", file.value());
            statement.set("expires_at", expiresAt);
            return statement.update() == 1;
          }
        });
  }

  /** Returns expired uploads whose parts still need to be deleted. */
  public List<UploadId> listExpired(Instant now, int limit) {
    return database.autocommit(
        "look for uploads that are over",
        connection -> {
          try (Query statement = LIST_EXPIRED_UPLOADS.on(connection)) {
            statement.set("now", now);
            statement.set("limit", limit);
            return statement.all(row -> new UploadId(row.getLong(1)));
          }
        });
  }

  /** Deletes an upload whose parts have been deleted. */
  public void delete(UploadId upload) {
    database.autocommit(
        "remove upload " + upload,
        connection -> {
          try (Query statement = DELETE_UPLOAD.on(connection)) {
            statement.set("upload_id", upload.value());
            return statement.update();
          }
        });
  }

  /**
   * An upload.
   *
   * @param length the total size in bytes
   * @param metadata the uploader's metadata, verbatim
   * @param received the number of bytes received from the start of the file
   * @param expiresAt when it expires unless more data arrives
   * @param file the resulting file; null until the upload is complete
   */
  public record Upload(
      UploadId uploadId,
      RoomId room,
      UserId sender,
      long length,
      String metadata,
      long received,
      Instant expiresAt,
      @Nullable FileId file) {

    public boolean isFullyReceived() {
      return received == length;
    }
  }
}
