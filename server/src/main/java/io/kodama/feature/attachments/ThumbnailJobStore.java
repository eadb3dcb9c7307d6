package io.kodama.feature.attachments;

import io.kodama.core.store.postgres.columns.AttachmentColumns;
import io.kodama.model.Attachment;
import io.kodama.model.Attachment.Dimensions;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.Backlog;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The queue of blobs that lack their thumbnails. */
record ThumbnailJobStore(Database database) {

  private static final Sql ADD = Sql.of("add_job");
  private static final Sql CLAIM = Sql.of("claim_job");
  private static final Sql POSTPONE = Sql.of("postpone_job");
  private static final Sql DELETE = Sql.of("delete_job");
  private static final Sql BACKLOG = Sql.of("measure_backlog");
  private static final Sql LIST_FILES = Sql.of("list_files_of_blob");
  private static final Sql SET_THUMBNAILS = Sql.of("set_thumbnails");

  /** A claimed job. The first attempt has the number 1. */
  record Claim(FileId blob, int attempt) {}

  record AttachedFile(Attachment file, RoomId room, long seq, UserId sender) {}

  /** Returns false if the blob is already queued. */
  boolean add(FileId blob, Instant now, Instant due) {
    return database.query(ADD).set("blob_id", blob).set("now", now).set("due_at", due).update() > 0;
  }

  /** Claims at most one job. */
  List<Claim> claim(Instant now, Instant leaseEnd) {
    return database
        .query(CLAIM)
        .set("now", now)
        .set("lease_end", leaseEnd)
        .all(row -> new Claim(new FileId(row.getLong(1)), row.getInt(2)));
  }

  void postpone(FileId blob, Instant due) {
    database.query(POSTPONE).set("blob_id", blob).set("due_at", due).update();
  }

  void delete(FileId blob) {
    database.query(DELETE).set("blob_id", blob).update();
  }

  Backlog backlog() {
    return database.query(BACKLOG).single(Backlog::read);
  }

  /** Returns the upload and its forwarded copies, except those that are deleted. */
  List<Attachment> listFiles(FileId blob) {
    return database.query(LIST_FILES).set("blob_id", blob).all(AttachmentColumns::read);
  }

  /** Records a file's thumbnails, and returns the file if it is attached to a message. */
  Optional<AttachedFile> setThumbnails(FileId file, Dimensions shape, List<Integer> widths) {
    return database
        .query(SET_THUMBNAILS)
        .set("file_id", file)
        .set("width", shape.width())
        .set("height", shape.height())
        .setLongs("previews", widths, Integer::longValue)
        .one(
            row ->
                new AttachedFile(
                    AttachmentColumns.read(row),
                    new RoomId(row.getLong("room_id")),
                    row.getLong("seq"),
                    new UserId(row.getLong("user_id"))));
  }
}
