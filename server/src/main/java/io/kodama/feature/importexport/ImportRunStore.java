package io.kodama.feature.importexport;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.runtime.Json;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The status of imports that were started in the web app. Thread-safe; calls block. */
public record ImportRunStore(ChatDatabase database) {

  static final Sql ERASE_USER = Sql.of("erase_user");

  private static final Sql UPSERT_RUN = Sql.of("upsert_run");
  private static final Sql FIND_RUN = Sql.of("find_run");
  private static final Sql SET_USER_MAPPING = Sql.of("set_user_mapping");
  private static final Sql FIND_USER_MAPPING = Sql.of("find_user_mapping");
  static final Sql DELETE_OLD_RUNS = Sql.of("delete_old_runs");

  public void saveRun(ImportRun run) {

    database
        .write(UPSERT_RUN)
        .set("run_id", run.id())
        .set("state", run.state())
        .set("told", run.told())
        .set("report", run.report())
        .set("now", run.updatedAt())
        .update();
  }

  public Optional<ImportRun> findRun(long id) {
    return database
        .query(FIND_RUN)
        .set("run_id", id)
        .one(
            row ->
                new ImportRun(
                    id,
                    State.valueOf(row.getString(1).toUpperCase(Locale.ROOT)),
                    row.getString(2),
                    row.getString(3),
                    SqlValues.instant(row, 4)));
  }

  /** Stores usernames by source ID. Returns false if the import does not exist. */
  boolean saveMapping(long id, Map<String, String> accounts) {
    return database
        .write(SET_USER_MAPPING)
        .set("run_id", id)
        .set("mapping", Json.JSON.valueToTree(accounts).toString())
        .updateAny();
  }

  Optional<Map<String, String>> findMapping(long id) {
    return database
        .query(FIND_USER_MAPPING)
        .set("run_id", id)
        .one(row -> parseMapping(row.getString(1)));
  }

  private static Map<String, String> parseMapping(String json) {
    try {
      return Json.JSON.readerForMapOf(String.class).readValue(json);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The state of an import that was started in the web app. */
  public enum State {
    RUNNING,
    DONE,
    FAILED;

    @JsonValue
    String wireName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The status of an import.
   *
   * @param told the progress or the failure reason
   * @param report JSON for the web app
   */
  public record ImportRun(long id, State state, String told, String report, Instant updatedAt) {}
}
