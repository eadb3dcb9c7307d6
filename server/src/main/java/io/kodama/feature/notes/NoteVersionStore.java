package io.kodama.feature.notes;

import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.KeysetPagination;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the versions of notes, newest first. Thread-safe and blocking. */
record NoteVersionStore(Database database) {

  private static final Sql LIST = Sql.of("list_note_versions");
  private static final Sql LIST_BY_EDITOR = Sql.of("list_editor_versions");

  private static final int EXPORT_PAGE_SIZE = 20;

  public record Version(long rev, UserId editorId, Instant editedAt, String content) {}

  /** A version in its editor's personal data archive. */
  public record OwnVersion(
      long number, RoomId roomId, long seq, long rev, Instant editedAt, String content) {}

  Slice<Version> list(RoomId room, long seq, @Nullable String cursor, int limit) {
    long before = KeysetPagination.upperBound(cursor);
    return ReadBudget.fit(
        limit,
        size -> {
          List<Version> rows =
              database
                  .query(LIST)
                  .set("room_id", room)
                  .set("seq", seq)
                  .set("before", before)
                  .set("limit", size + 1)
                  .all(Query.mapTo(Version.class));
          return KeysetPagination.slice(rows, size, Version::rev);
        });
  }

  Slice<OwnVersion> listByEditor(UserId editor, @Nullable String cursor) {
    List<OwnVersion> rows =
        database
            .query(LIST_BY_EDITOR)
            .set("user_id", editor)
            .set("before", KeysetPagination.upperBound(cursor))
            .set("limit", EXPORT_PAGE_SIZE + 1)
            .all(Query.mapTo(OwnVersion.class));
    return KeysetPagination.slice(rows, EXPORT_PAGE_SIZE, OwnVersion::number);
  }
}
