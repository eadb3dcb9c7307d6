package io.kodama.feature.attachments;

import io.kodama.model.FileId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.document.DocumentFormat;
import io.kodama.platform.document.DocumentText;
import io.kodama.platform.fileworker.Extraction;
import io.kodama.platform.version.Release;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The extracted text of files. Files with the same content and format share one text, which is
 * deleted with the last of them. The caller of a method with a connection has locked the file.
 */
record FileTextStore(Database database) {

  private static final Sql SAVE_SHARED = Sql.of("save_shared_text");
  private static final Sql FIND_SHARED = Sql.of("find_shared_text");
  private static final Sql LOCK_SHARED = Sql.of("lock_shared_text");
  private static final Sql MEASURE_OWN = Sql.of("measure_own_text");
  private static final Sql LOCK_NUMBERS = Sql.of("lock_text_numbers");
  private static final Sql SAVE = Sql.of("save_text");
  private static final Sql SAVE_TRANSCRIPT = Sql.of("save_transcript");

  private static final long NOT_SHARED = 0;

  /**
   * The stored text of a file's content.
   *
   * @param isKnownToUser whether the file's sender knows that the server already has the content
   */
  record SharedText(
      long textId, int chars, boolean isComplete, long durationMs, boolean isKnownToUser) {}

  /** Returns false while a server runs that would find no passages in a shared text. */
  boolean canShare() {
    return database.versions().isAtLeast(Release.V0_6_0);
  }

  Optional<SharedText> findShared(FileId file, DocumentFormat format) {
    return canShare()
        ? database
            .query(FIND_SHARED)
            .set("file_id", file)
            .set("format", format.name())
            .one(Query.mapTo(SharedText.class))
        : Optional.empty();
  }

  /** Returns false if the text has been deleted since it was found. */
  boolean reuse(Connection connection, FileId file, SharedText text) throws SQLException {
    if (!LOCK_SHARED.on(connection).set("text_id", text.textId()).exists()) {
      return false;
    }
    if (replacesOwnText(connection, file, text.chars(), text.isComplete())) {
      save(connection, file, text.textId(), new DocumentText());
    }
    return true;
  }

  /** Stores a final result, for this file and for later ones with the same content. */
  void saveShared(Connection connection, FileId file, DocumentFormat format, Extraction result)
      throws SQLException {
    DocumentText text = result.text();
    boolean isComplete = result.end() == Extraction.End.COMPLETE;
    if (replacesOwnText(connection, file, chars(text), isComplete)) {
      long id =
          SAVE_SHARED
              .on(connection)
              .set("file_id", file)
              .set("format", format.name())
              .setTexts("passages", text.passages(), passage -> passage)
              .setLongs("pages", text.pages(), Integer::longValue)
              .set("chars", chars(text))
              .set("is_complete", isComplete)
              .set("duration_ms", result.duration().toMillis())
              .single(row -> row.getLong(1));
      save(connection, file, id, new DocumentText());
    }
  }

  /** Stores a text for this file only, unless it has a longer one. */
  void saveOwn(Connection connection, FileId file, DocumentText text) throws SQLException {
    if (!text.isEmpty() && replacesOwnText(connection, file, chars(text), false)) {
      save(connection, file, NOT_SHARED, text);
    }
  }

  /** Stores a transcript for this file only, unless it has one. */
  static void saveTranscript(Connection connection, FileId file, Transcript transcript)
      throws SQLException {
    LOCK_NUMBERS.on(connection).run();
    SAVE_TRANSCRIPT
        .on(connection)
        .set("file_id", file)
        .setTexts("passages", transcript.passages(), passage -> passage)
        .set("host", transcript.host())
        .update();
  }

  /** An extraction that failed or found nothing must not make a file harder to find. */
  private static boolean replacesOwnText(
      Connection connection, FileId file, int chars, boolean isComplete) throws SQLException {
    return (isComplete && chars > 0)
        || chars >= MEASURE_OWN.on(connection).set("file_id", file).single(row -> row.getLong(1));
  }

  private static int chars(DocumentText text) {
    return text.passages().stream().mapToInt(String::length).sum();
  }

  /** Takes the global lock last, so that no transaction waits for a row while it holds it. */
  private static void save(Connection connection, FileId file, long textId, DocumentText own)
      throws SQLException {
    LOCK_NUMBERS.on(connection).run();
    SAVE.on(connection)
        .set("file_id", file)
        .set("text_id", textId)
        .setTexts("passages", own.passages(), passage -> passage)
        .setLongs("pages", own.pages(), Integer::longValue)
        .update();
  }
}
