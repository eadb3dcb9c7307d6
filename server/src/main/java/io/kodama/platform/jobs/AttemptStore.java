package io.kodama.platform.jobs;

import io.kodama.platform.db.Database;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.time.Instant;
import java.util.Map;
import java.util.Set;

/** The attempts at the items of one job. Thread-safe; blocks. */
record AttemptStore(Database database, Job job) {

  private static final Sql LIST_FAILURES = Sql.of("list_failures");
  private static final Sql BEGIN = Sql.of("begin_attempts");
  private static final Sql CANCEL = Sql.of("cancel_attempts");
  private static final Sql SET_FAILURES = Sql.of("set_failures");
  private static final Sql DELETE = Sql.of("delete_attempts");

  /** The failed attempts at an item, and when the last one was counted. */
  record Failures(int count, Instant last) {
    static final Failures NONE = new Failures(0, Instant.EPOCH);
  }

  /** Omits the items without failures. */
  Map<String, Failures> listFailures(Set<String> keys) {
    return statement(LIST_FAILURES, keys)
        .toMap(
            row -> row.getString(1), row -> new Failures(row.getInt(2), SqlValues.instant(row, 3)));
  }

  /** Records attempts, which count as failed if the process crashes before it ends them. */
  void begin(Set<String> keys, String process, Instant now) {
    statement(BEGIN, keys).set("process", process).set("now", now).update();
  }

  /** Ends attempts without counting them. */
  void cancel(Set<String> keys, String process) {
    statement(CANCEL, keys).set("process", process).update();
  }

  /** Ends attempts, and raises the number of failures to at least {@code count}. */
  void setFailures(Set<String> keys, int count, Instant now) {
    statement(SET_FAILURES, keys).set("attempts", count).set("now", now).update();
  }

  void delete(Set<String> keys) {
    statement(DELETE, keys).update();
  }

  private PooledQuery statement(Sql sql, Set<String> keys) {
    return database.query(sql).set("job", job.name()).setTexts("items", keys, key -> key);
  }
}
