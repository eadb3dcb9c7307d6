package io.kodama.feature.attachments;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.columns.AttachmentColumns;
import io.kodama.model.Attachment;
import io.kodama.model.Attachment.Dimensions;
import io.kodama.model.FileId;
import io.kodama.model.Ids;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.db.UnknownCursorException;
import java.nio.ByteBuffer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * File metadata. A file belongs to its room. Only the uploader can see it until it is attached to a
 * message; then all members can. It is deleted with its message. The content is in a blob store.
 */
public record FileStore(ChatDatabase database) {

  static final Sql ERASE_USER = Sql.of("erase_user");

  private static final Sql INSERT_FILE = Sql.of("insert_file");
  private static final Sql REGISTER_PENDING_FILE = Sql.of("register_pending_file");
  private static final Sql FIND = Sql.of("find_file");
  private static final Sql FIND_SCAN_STATE = Sql.of("find_scan_state");
  private static final Sql SAVE_VERDICT = Sql.of("save_verdict");
  private static final Sql FIND_SHARED_BLOB = Sql.of("find_shared_blob");
  private static final Sql FIND_IN_OPEN_CHANNELS = Sql.of("find_in_open_channels");
  private static final Sql FIND_VISIBLE_FILES = Sql.of("find_visible_files");
  private static final Sql FIND_READABLE_FILES = Sql.of("find_readable_files");
  private static final Sql DELETE_FILE = Sql.of("delete_file");
  private static final Sql LIST_ROOM_FILES = Sql.of("list_room_files");
  private static final Sql LIST_ALL_FILES = Sql.of("list_all_files");
  private static final Sql COUNT = Sql.of("count_files");
  private static final Sql DELETE_UNATTACHED_FILES = Sql.of("delete_unattached_files");
  private static final Sql LIST_DELETED_FILES = Sql.of("list_deleted_files");
  private static final Sql POSTPONE_OVERDUE_FILES = Sql.of("postpone_overdue_files");
  private static final Sql MARK_FILES_PURGED = Sql.of("mark_files_purged");

  /**
   * Records that a file's content is about to be stored. The content is deleted unless the file is
   * added within a day.
   */
  public void registerPending(FileId file) {
    database.query(REGISTER_PENDING_FILE).set("file_id", file).update();
  }

  /**
   * Adds a file whose content is stored, so that a message can reference it.
   *
   * @throws IllegalStateException if the file was not registered as pending, or too long ago
   */
  public void add(NewFile added) {
    add(added, false);
  }

  /** Like {@link #add(NewFile)}, for a file that may have passed a virus scan. */
  void add(NewFile added, boolean isClean) {
    Attachment file = added.file();
    Dimensions shape = file.shape();
    int rows =
        database
            .query(INSERT_FILE)
            .set("file_id", file.fileId())
            .set("room_id", added.room())
            .set("user_id", added.sender())
            .set("name", file.name())
            .set("content_type", file.contentType())
            .set("size", file.size())
            .set("sum", added.sha256())
            .setOrNull("width", shape == null ? null : (long) shape.width())
            .setOrNull("height", shape == null ? null : (long) shape.height())
            .setOrNull("duration_ms", file.durationMs())
            .setLongs("previews", file.previews(), Integer::longValue)
            .set("created_at", added.createdAt())
            .set("is_clean", isClean)
            .update();
    if (rows == 0) {
      throw new IllegalStateException("File " + file.fileId() + " has no pending upload");
    }
  }

  /** Returns a file, or empty if it does not exist or the reader may not see it. */
  public Optional<DownloadableFile> find(FileId file, UserId reader) {
    return database
        .query(FIND)
        .set("file_id", file)
        .set("user_id", reader)
        .one(FileStore::readDownloadable);
  }

  /** Returns the given files that were sent to channels that the reader may preview. */
  List<DownloadableFile> findInOpenChannels(Collection<FileId> files, UserId reader) {
    return database
        .query(FIND_IN_OPEN_CHANNELS)
        .setLongs("file_ids", files, FileId::value)
        .set("user_id", reader)
        .all(FileStore::readDownloadable);
  }

  private static DownloadableFile readDownloadable(ResultSet row) throws SQLException {
    return new DownloadableFile(
        AttachmentColumns.read(row),
        ByteBuffer.wrap(row.getBytes("sha256")).asReadOnlyBuffer(),
        row.getBoolean("is_clean"));
  }

  Optional<ScanState> findScanState(FileId file) {
    return database
        .query(FIND_SCAN_STATE)
        .set("file_id", file)
        .one(
            row -> new ScanState(new RoomId(row.getLong(1)), row.getBoolean(2), row.getBoolean(3)));
  }

  void saveVerdict(FileId file, boolean isClean) {
    database.query(SAVE_VERDICT).set("file_id", file).set("is_clean", isClean).update();
  }

  /** Returns the id under which a forwarded file's content is stored, or empty for other files. */
  Optional<FileId> findSharedBlob(FileId file) {
    return database
        .query(FIND_SHARED_BLOB)
        .set("file_id", file)
        .one(row -> new FileId(row.getLong(1)));
  }

  /** Returns the given files that the reader may see. */
  public List<Attachment> findVisible(Collection<FileId> files, UserId reader) {
    return database
        .query(FIND_VISIBLE_FILES)
        .setLongs("file_ids", files, FileId::value)
        .set("user_id", reader)
        .all(AttachmentColumns::read);
  }

  /**
   * Returns the given files that the reader may download.
   *
   * @param preview whether to include files of public channels that the reader has not joined
   */
  public List<ReadableFile> findReadable(Collection<FileId> files, UserId reader, boolean preview) {
    return database
        .query(FIND_READABLE_FILES)
        .setLongs("file_ids", files, FileId::value)
        .set("user_id", reader)
        .set("preview", preview)
        .all(
            row ->
                new ReadableFile(
                    AttachmentColumns.read(row),
                    new RoomId(row.getLong("room_id")),
                    row.getBoolean("is_sent"),
                    row.getBoolean("is_clean"),
                    row.getBoolean("is_member"),
                    row.getBoolean("has_transcript")));
  }

  /** Deletes a file that is not attached to a message. */
  public DeleteResult delete(FileId file, UserId user) {
    return database
        .query(DELETE_FILE)
        .set("file_id", file)
        .set("user_id", user)
        .one(
            row -> {
              if (row.getLong(1) != user.value()) {
                return DeleteResult.NOT_OWN;
              }
              return row.getBoolean(2) ? DeleteResult.TAKEN : DeleteResult.DONE;
            })
        .orElse(DeleteResult.NO_FILE);
  }

  /**
   * Lists the files of a room's messages, newest message first. The caller must check membership.
   *
   * @throws UnknownCursorException if the cursor did not come from an earlier page
   */
  public Slice<RoomFile> listByRoom(RoomId room, @Nullable String cursor, int limit) {
    String[] last = cursor == null ? new String[0] : cursor.split("-", -1);
    if (cursor != null && last.length != 2) {
      throw new UnknownCursorException();
    }
    long beforeSeq = cursor == null ? Long.MAX_VALUE : parseCursorPart(last[0]);
    long beforeFile = cursor == null ? Long.MAX_VALUE : parseCursorPart(last[1]);
    List<RoomFile> rows =
        database
            .query(LIST_ROOM_FILES)
            .set("room_id", room)
            .set("before_seq", beforeSeq)
            .set("before_file", beforeFile)
            .set("limit", limit + 1)
            .all(
                row ->
                    new RoomFile(
                        AttachmentColumns.read(row),
                        row.getLong("seq"),
                        new UserId(row.getLong("user_id")),
                        SqlValues.instant(row, "accepted_at")));
    if (rows.size() <= limit) {
      return new Slice<>(rows, null);
    }
    List<RoomFile> page = List.copyOf(rows.subList(0, limit));
    RoomFile end = page.getLast();
    return new Slice<>(page, end.seq() + "-" + end.file().fileId());
  }

  private static long parseCursorPart(String text) {
    return Ids.parse(text).orElseThrow(UnknownCursorException::new);
  }

  /**
   * Lists all files whose content must be in the blob store, ordered by ID.
   *
   * @param after the last ID of the previous page; 0 for the first page
   */
  public List<StoredFile> listAll(long after, int limit) {
    return database
        .query(LIST_ALL_FILES)
        .set("after", after)
        .set("limit", limit)
        .all(
            row -> {
              byte[] sha256 = row.getBytes("sha256");
              return new StoredFile(
                  AttachmentColumns.read(row),
                  sha256 == null ? null : ByteBuffer.wrap(sha256).asReadOnlyBuffer());
            });
  }

  /** Returns the number of files that {@link #listAll} lists. */
  public long count() {
    return database.query(COUNT).one(row -> row.getLong(1)).orElse(0L);
  }

  /** Deletes a batch of unattached files that were uploaded before a time. */
  public int deleteUnattached(Instant before, int limit) {
    return database
        .query(DELETE_UNATTACHED_FILES)
        .set("before", before)
        .set("limit", limit)
        .update();
  }

  /**
   * Returns files that have been unreachable for the given duration and whose content is still
   * stored.
   */
  public List<FileId> listDeleted(Duration since, int limit) {
    return database
        .query(LIST_DELETED_FILES)
        .set("millis", since.toMillis())
        .set("limit", limit)
        .all(row -> new FileId(row.getLong(1)));
  }

  /**
   * Deletes the files that {@link #deleteUnattached} would, and keeps their content and that of the
   * files from {@link #listDeleted} for an additional delay.
   *
   * @return the number of files
   */
  int postponeOverdue(Instant unattachedBefore, Duration deletedSince, Duration delay) {
    return database
        .query(POSTPONE_OVERDUE_FILES)
        .set("before", unattachedBefore)
        .set("millis", deletedSince.toMillis())
        .set("delay_millis", delay.toMillis())
        .update();
  }

  /** Records that the content of these files has been deleted. */
  public void markPurged(Collection<FileId> files) {
    database.query(MARK_FILES_PURGED).setLongs("file_ids", files, FileId::value).update();
  }

  /**
   * A stored file that is not attached to a message yet.
   *
   * @param sha256 the hash of the stored content
   */
  public record NewFile(
      Attachment file, RoomId room, UserId sender, ByteBuffer sha256, Instant createdAt) {}

  /** The metadata that a download needs. */
  public record DownloadableFile(Attachment file, ByteBuffer sha256, boolean isClean) {}

  /**
   * A file that a user may download.
   *
   * @param isSent whether a message has the file
   * @param isMember false if the user only previews the room
   */
  public record ReadableFile(
      Attachment file,
      RoomId room,
      boolean isSent,
      boolean isClean,
      boolean isMember,
      boolean hasTranscript) {}

  /** The verdict of the last virus scan. An unscanned file is neither clean nor infected. */
  record ScanState(RoomId room, boolean isClean, boolean isInfected) {}

  /**
   * A file whose content must be in the blob store.
   *
   * @param sha256 null for a deleted file under a legal hold
   */
  public record StoredFile(Attachment file, @Nullable ByteBuffer sha256) {}

  /** An entry in a room's file list. */
  public record RoomFile(Attachment file, long seq, UserId sender, Instant timestamp) {}

  /** The result of a request to delete a file. */
  public enum DeleteResult {
    DONE,
    /** The file is attached to a message. */
    TAKEN,
    /** Another user uploaded the file. */
    NOT_OWN,
    /** The file does not exist or is not visible to the user. */
    NO_FILE
  }
}
