package io.kodama.feature.search;

import io.kodama.core.store.MessagePosition;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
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

  private static final Sql FIND_NUMBERS = Sql.of("find_numbers");
  private static final Sql READ_TEXT = Sql.of("read_text");
  private static final Sql GET_LAST_NUMBER = Sql.of("get_last_number");
  private static final Sql LIST_NEW_TEXTS = Sql.of("list_new_texts");
  private static final Sql READ_PASSAGES = Sql.of("read_passages");

  @Override
  public Map<FileId, Long> findNumbers(Collection<Attachment> files) {
    return database
        .query(FIND_NUMBERS)
        .setLongs("file_ids", files, file -> file.fileId().value())
        .toMap(row -> new FileId(row.getLong(1)), row -> row.getLong(2));
  }

  @Override
  public List<String> read(FileId file) {
    return database
        .query(READ_TEXT)
        .set("file_id", file.value())
        .one(row -> List.of((String[]) row.getArray(1).getArray()))
        .orElse(List.of());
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
