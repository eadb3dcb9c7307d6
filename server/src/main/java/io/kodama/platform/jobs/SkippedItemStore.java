package io.kodama.platform.jobs;

import io.kodama.model.i18n.TextKey;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The items that jobs have skipped. Thread-safe; blocks. */
public record SkippedItemStore(Database database) {

  private static final Sql PUT = Sql.of("put_skipped_item");
  private static final Sql DELETE = Sql.of("delete_skipped_item");
  private static final Sql LIST = Sql.of("list_skipped_items");
  private static final Sql SUMMARIZE = Sql.of("summarize_skipped_items");

  /**
   * The skipped items of one job.
   *
   * @param effect the name of the job's {@link Job#skipEffect}
   * @param newest the keys of the newest items, separated by commas
   */
  public record Summary(String job, String effect, long count, String newest) {}

  /**
   * @param limit the number of keys for each job
   */
  public List<Summary> summarize(Instant since, int limit) {
    return database
        .query(SUMMARIZE)
        .set("since", since)
        .set("limit", limit)
        .all(
            row ->
                new Summary(row.getString(1), row.getString(2), row.getLong(3), row.getString(4)));
  }

  /** Records an item. A job calls {@link ItemGuard#reportSkipped} instead. */
  public void put(String job, @Nullable TextKey effect, String key, Instant now) {
    database
        .query(PUT)
        .set("job", job)
        .set("item", key)
        .set("effect", effect == null ? "" : effect.name())
        .set("now", now)
        .update();
  }

  void delete(Job job, String key) {
    database.query(DELETE).set("job", job.name()).set("item", key).update();
  }

  /** Returns when each item of a job was skipped. */
  Map<String, Instant> list(Job job) {
    return database
        .query(LIST)
        .set("job", job.name())
        .toMap(row -> row.getString(1), row -> SqlValues.instant(row, 2));
  }
}
