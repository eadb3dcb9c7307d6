package io.kodama.feature.linkpreviews;

import io.kodama.model.RoomId;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.Backlog;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The queue of messages that need previews, and the previews' images. */
record LinkPreviewStore(Database database) {
  /** The number of concurrent jobs in a process. Each can hold a page of 1 MiB. */
  static final int SLOTS = Math.clamp(HeapShare.LINK_PREVIEWS.count(1 << 20), 4, 16);

  private static final Sql GET_BACKLOG = Sql.of("get_backlog");
  private static final Sql CLAIM_JOB = Sql.of("claim_job");
  private static final Sql DELETE_JOB = Sql.of("delete_job");
  private static final Sql INSERT_IMAGE = Sql.of("insert_image");
  private static final Sql FIND_IMAGE = Sql.of("find_image");
  private static final Sql DELETE_UNUSED_IMAGES = Sql.of("delete_unused_images");

  /**
   * @param mayFetch false if the job only removes outdated previews
   */
  record Job(long id, RoomId room, long seq, boolean mayFetch) {}

  /** Claims a job. Unless it is completed, it becomes due again after the lease. */
  Optional<Job> claim(Duration lease) {
    return database
        .query(CLAIM_JOB)
        .set("seconds", lease.toSeconds())
        .set("slots", SLOTS)
        .one(
            row ->
                new Job(
                    row.getLong(1), new RoomId(row.getLong(2)), row.getLong(3), row.getBoolean(4)));
  }

  void complete(Job job) {
    database.query(DELETE_JOB).set("job_id", job.id()).update();
  }

  /** Returns the unguessable token under which the image is served. */
  String addImage(Job job, ByteBuffer jpeg) {
    String token = UUID.randomUUID().toString();
    database
        .write(INSERT_IMAGE)
        .set("token", token)
        .set("room_id", job.room())
        .set("seq", job.seq())
        .set("jpeg", jpeg)
        .update();
    return token;
  }

  /** A thumbnail, and the message that shows it. */
  @SuppressWarnings("ArrayRecordComponent") // never compared or changed
  record Image(RoomId room, long seq, byte[] jpeg) {}

  Optional<Image> findImage(String token) {
    return database
        .query(FIND_IMAGE)
        .set("token", token)
        .one(row -> new Image(new RoomId(row.getLong(1)), row.getLong(2), row.getBytes(3)));
  }

  void deleteImagesExcept(RoomId room, long seq, List<String> usedTokens) {
    database
        .write(DELETE_UNUSED_IMAGES)
        .set("room_id", room)
        .set("seq", seq)
        .setTexts("used", usedTokens, token -> token)
        .update();
  }

  Backlog backlog() {
    return database.query(GET_BACKLOG).single(Backlog::read);
  }
}
