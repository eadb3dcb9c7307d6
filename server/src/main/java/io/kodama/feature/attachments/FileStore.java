package io.kodama.feature.attachments;

import io.kodama.core.store.postgres.FileRow;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.model.Attachment;
import io.kodama.model.Attachment.Shape;
import io.kodama.model.FileId;
import io.kodama.model.Ids;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.db.UnknownCursorException;
import java.nio.ByteBuffer;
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
public final class FileStore {

  private static final Sql ADD = Sql.of("files", "add_file");
  private static final Sql EXPECT = Sql.of("files", "expect_file");
  private static final Sql FIND = Sql.of("files", "find_file");
  private static final Sql VISIBLE = Sql.of("files", "visible_files");
  private static final Sql REMOVE = Sql.of("files", "remove_file");
  private static final Sql OF_ROOM = Sql.of("files", "files_of_room");
  private static final Sql ALL = Sql.of("files", "all_files");
  private static final Sql COUNT = Sql.of("files", "count_files");
  private static final Sql DROP_WAITING = Sql.of("files", "drop_waiting_files");
  private static final Sql REMOVED = Sql.of("files", "removed_files");
  private static final Sql FORGET = Sql.of("files", "forget_removed_files");

  private final PostgresDatabase database;

  public FileStore(PostgresDatabase database) {
    this.database = database;
  }

  /**
   * Records that a file's content is about to be stored. The content is deleted unless the file is
   * added within a day.
   */
  public void expect(FileId file) {
    database.autocommit(
        "expect file " + file,
        connection -> {
          try (Query statement = EXPECT.on(connection)) {
            statement.set("file_id", file.value());
            return statement.update();
          }
        });
  }

  /**
   * Adds a file whose content is stored, so that a message can reference it.
   *
   * @throws IllegalStateException if the file was not registered as pending, or too long ago
   */
  public void add(NewFile added) {
    Attachment file = added.file();
    Shape shape = file.shape();
    int rows =
        database.autocommit(
            "add file " + file.fileId(),
            connection -> {
              try (Query statement = ADD.on(connection)) {
                statement.set("file_id", file.fileId().value());
                statement.set("room_id", added.room().value());
                statement.set("user_id", added.sender().value());
                statement.set("name", file.name());
                statement.set("content_type", file.contentType());
                statement.set("size", file.size());
                statement.set("sum", added.sha256());
                statement.setOrNull("width", shape == null ? null : (long) shape.width());
                statement.setOrNull("height", shape == null ? null : (long) shape.height());
                statement.setOrNull("duration_ms", file.durationMs());
                statement.setLongs("previews", file.previews(), Integer::longValue);
                statement.set("created_at", added.createdAt());
                return statement.update();
              }
            });
    if (rows == 0) {
      throw new IllegalStateException("file " + file.fileId() + " was not expected");
    }
  }

  /** Returns a file, or empty if it does not exist or the reader may not see it. */
  public Optional<Found> find(FileId file, UserId reader) {
    return database.autocommit(
        "find file " + file,
        connection -> {
          try (Query statement = FIND.on(connection)) {
            statement.set("file_id", file.value());
            statement.set("user_id", reader.value());
            return statement.one(
                row ->
                    new Found(
                        FileRow.read(row),
                        ByteBuffer.wrap(row.getBytes(FileRow.COLUMNS + 1)).asReadOnlyBuffer()));
          }
        });
  }

  /** Returns the given files that the reader may see. */
  public List<Attachment> visible(Collection<FileId> files, UserId reader) {
    return database.autocommit(
        "find files",
        connection -> {
          try (Query statement = VISIBLE.on(connection)) {
            statement.setLongs("file_ids", files, FileId::value);
            statement.set("user_id", reader.value());
            return statement.all(FileRow::read);
          }
        });
  }

  /** Deletes a file that is not attached to a message. */
  public Removal remove(FileId file, UserId user) {
    return database.autocommit(
        "remove file " + file,
        connection -> {
          try (Query statement = REMOVE.on(connection)) {
            statement.set("file_id", file.value());
            statement.set("user_id", user.value());
            return statement
                .one(
                    row -> {
                      if (row.getLong(1) != user.value()) {
                        return Removal.NOT_OWN;
                      }
                      return row.getBoolean(2) ? Removal.TAKEN : Removal.DONE;
                    })
                .orElse(Removal.NO_FILE);
          }
        });
  }

  /**
   * Lists the files of a room's messages, newest message first. The caller must check membership.
   *
   * @throws UnknownCursorException if the cursor did not come from an earlier page
   */
  public Slice<Sent> ofRoom(RoomId room, @Nullable String cursor, int limit) {
    String[] last = cursor == null ? new String[0] : cursor.split("-", -1);
    if (cursor != null && last.length != 2) {
      throw new UnknownCursorException();
    }
    long beforeSeq = cursor == null ? Long.MAX_VALUE : number(last[0]);
    long beforeFile = cursor == null ? Long.MAX_VALUE : number(last[1]);
    List<Sent> rows =
        database.autocommit(
            "read the files of room " + room,
            connection -> {
              try (Query statement = OF_ROOM.on(connection)) {
                statement.set("room_id", room.value());
                statement.set("before_seq", beforeSeq);
                statement.set("before_file", beforeFile);
                statement.set("limit", limit + 1);
                return statement.all(
                    row ->
                        new Sent(
                            FileRow.read(row),
                            row.getLong(FileRow.COLUMNS + 1),
                            new UserId(row.getLong(FileRow.COLUMNS + 2)),
                            SqlValues.instant(row, FileRow.COLUMNS + 3)));
              }
            });
    if (rows.size() <= limit) {
      return new Slice<>(rows, null);
    }
    List<Sent> page = List.copyOf(rows.subList(0, limit));
    Sent end = page.getLast();
    return new Slice<>(page, end.seq() + "-" + end.file().fileId());
  }

  private static long number(String text) {
    return Ids.parse(text).orElseThrow(UnknownCursorException::new);
  }

  /**
   * Lists all files whose content must be in the blob store, ordered by ID.
   *
   * @param after the last ID of the previous page; 0 for the first page
   */
  public List<Stored> all(long after, int limit) {
    return database.autocommit(
        "read all files",
        connection -> {
          try (Query statement = ALL.on(connection)) {
            statement.set("after", after);
            statement.set("limit", limit);
            return statement.all(
                row -> {
                  byte[] sum = row.getBytes(FileRow.COLUMNS + 1);
                  return new Stored(
                      FileRow.read(row),
                      sum == null ? null : ByteBuffer.wrap(sum).asReadOnlyBuffer());
                });
          }
        });
  }

  /** Returns the number of files that {@link #all} lists. */
  public long count() {
    return database.autocommit(
        "count files",
        connection -> {
          try (Query statement = COUNT.on(connection)) {
            return statement.one(row -> row.getLong(1)).orElse(0L);
          }
        });
  }

  /** Deletes a batch of unattached files that were uploaded before a time. */
  public int dropWaiting(Instant before, int limit) {
    return database.autocommit(
        "drop files that no message took up",
        connection -> {
          try (Query statement = DROP_WAITING.on(connection)) {
            statement.set("before", before);
            statement.set("limit", limit);
            return statement.update();
          }
        });
  }

  /**
   * Returns files that have been unreachable for the given duration and whose content is still
   * stored.
   */
  public List<FileId> removed(Duration since, int limit) {
    return database.autocommit(
        "look for removed files",
        connection -> {
          try (Query statement = REMOVED.on(connection)) {
            statement.set("millis", since.toMillis());
            statement.set("limit", limit);
            return statement.all(row -> new FileId(row.getLong(1)));
          }
        });
  }

  /** Records that the content of these files has been deleted. */
  public void forgetRemoved(Collection<FileId> files) {
    database.autocommit(
        "forget removed files",
        connection -> {
          try (Query statement = FORGET.on(connection)) {
            statement.setLongs("file_ids", files, FileId::value);
            return statement.update();
          }
        });
  }

  /**
   * A stored file that is not attached to a message yet.
   *
   * @param sha256 the hash of the stored content
   */
  public record NewFile(
      Attachment file, RoomId room, UserId sender, ByteBuffer sha256, Instant createdAt) {}

  /** The metadata that a download needs. */
  public record Found(Attachment file, ByteBuffer sha256) {}

  /**
   * A file whose content must be in the blob store.
   *
   * @param sha256 null for a deleted file under a legal hold
   */
  public record Stored(Attachment file, @Nullable ByteBuffer sha256) {}

  /** An entry in a room's file list. */
  public record Sent(Attachment file, long seq, UserId sender, Instant timestamp) {}

  /** The result of a request to delete a file. */
  public enum Removal {
    DONE,
    /** The file is attached to a message. */
    TAKEN,
    /** Another user uploaded the file. */
    NOT_OWN,
    /** The file does not exist or is not visible to the user. */
    NO_FILE
  }
}
