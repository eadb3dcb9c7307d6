package io.kodama.feature.attachments;

import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * The transcripts of voice messages. A transcript is the text of one file, so search indexes it and
 * it is deleted with the file. Other files with the same content never share it. Only {@link
 * #findReadable} checks permissions.
 */
public record TranscriptStore(Database database) {

  private static final Sql FIND = Sql.of("find_transcript");
  private static final Sql FIND_READABLE = Sql.of("find_readable_transcripts");
  private static final Sql IS_UNTRANSCRIBED = Sql.of("is_untranscribed");
  private static final Sql FIND_SHARED_BLOB = Sql.of(FileStore.class, "find_shared_blob");
  private static final Sql LOCK_FILE = Sql.of("lock_transcribed_file");

  /** Also finds the transcript of a deleted file that a legal hold preserves. */
  public Optional<Transcript> find(Attachment file) {
    return file.isVoiceMessage() ? find(file.fileId()) : Optional.empty();
  }

  private Optional<Transcript> find(FileId file) {
    return database
        .query(FIND)
        .set("file_id", file)
        .one(row -> new Transcript(row.getString(1), row.getString(2)));
  }

  /**
   * Omits files that the reader may not download, or in which the virus scanner has found malware.
   */
  public Map<FileId, Transcript> findReadable(Collection<FileId> files, UserId reader) {
    return database
        .query(FIND_READABLE)
        .setLongs("file_ids", files, FileId::value)
        .set("user_id", reader)
        .toMap(
            row -> new FileId(row.getLong(1)),
            row -> new Transcript(row.getString(2), row.getString(3)));
  }

  /** Returns whether the file exists and has no transcript. */
  public boolean isUntranscribed(FileId file) {
    return database.query(IS_UNTRANSCRIBED).set("file_id", file).exists();
  }

  /** Does nothing if the file has been deleted or already has a transcript. */
  public void save(FileId file, Transcript transcript) {
    database.transact(
        "save a transcript",
        connection -> {
          if (LOCK_FILE.on(connection).set("file_id", file).exists()) {
            FileTextStore.saveTranscript(connection, file, transcript);
          }
          return true;
        });
  }

  /** Gives a forwarded file the transcript of the upload that it copies, if that has one. */
  public void copyFromUpload(FileId copy) {
    database
        .query(FIND_SHARED_BLOB)
        .set("file_id", copy)
        .one(row -> new FileId(row.getLong(1)))
        .flatMap(this::find)
        .ifPresent(transcript -> save(copy, transcript));
  }
}
