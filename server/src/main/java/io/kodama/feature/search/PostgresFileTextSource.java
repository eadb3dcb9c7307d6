package io.kodama.feature.search;

import io.kodama.core.store.MessagePosition;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.media.ContentType;
import io.kodama.platform.runtime.ChangeSignal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * The PostgreSQL implementation of {@link FileTextSource}.
 *
 * @param isScanning whether the virus scanner is on. Otherwise its verdicts block no file.
 */
record PostgresFileTextSource(Database database, BooleanSupplier isScanning)
    implements FileTextSource {

  private static final Sql READ_TEXTS = Sql.of("read_texts");
  private static final Sql GET_LAST_NUMBER = Sql.of("get_last_number");
  private static final Sql LIST_NEW_TEXTS = Sql.of("list_new_texts");
  private static final Sql READ_PASSAGES = Sql.of("read_passages");

  @Override
  public Map<FileId, List<String>> of(Message message) {
    List<Attachment> files = message.allFiles();
    if (files.isEmpty()
        || files.stream().allMatch(file -> ContentType.isImage(file.contentType()))) {
      return Map.of();
    }
    return database
        .query(READ_TEXTS)
        .setLongs("file_ids", files, file -> file.fileId().value())
        .toMap(
            row -> new FileId(row.getLong(1)),
            row -> List.of((String[]) row.getArray(2).getArray()));
  }

  @Override
  public ChangeSignal changes() {
    return database.commitMonitor().changes("file_texts");
  }

  @Override
  public long lastNumber() {
    return database.query(GET_LAST_NUMBER).single(row -> row.getLong(1));
  }

  @Override
  public List<NewText> listAfter(long number, int limit) {
    return list(number, false, limit);
  }

  @Override
  public List<NewText> listRecentAfter(long number, int limit) {
    return list(number, true, limit);
  }

  private List<NewText> list(long number, boolean recentOnly, int limit) {
    return database
        .query(LIST_NEW_TEXTS)
        .set("number", number)
        .set("recent_only", recentOnly)
        .set("limit", limit)
        .all(
            row ->
                new NewText(
                    row.getLong(1),
                    new MessagePosition(new RoomId(row.getLong(2)), row.getLong(3))));
  }

  @Override
  public Map<PassageKey, PassageText> readPassages(Collection<PassageKey> keys) {
    if (keys.isEmpty()) {
      return Map.of();
    }
    return database
        .query(READ_PASSAGES)
        .setLongs("file_ids", keys, key -> key.file().value())
        .setLongs("numbers", keys, key -> (long) key.number())
        .set("is_scanning", isScanning.getAsBoolean())
        .toMap(
            row -> new PassageKey(new FileId(row.getLong(1)), row.getInt(2)),
            row -> new PassageText(row.getString(3), row.getObject(4, Integer.class)));
  }
}
