package io.kodama.app.scale;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Counts what the statements of request handlers read. Background jobs do not count. */
final class CountingDatabase extends ChatDatabase {

  /**
   * @param rows the rows of sequential scans and the entries of index scans
   */
  record Reads(long buffers, long rows) {
    static final Reads NONE = new Reads(0, 0);

    Reads plus(Reads other) {
      return new Reads(buffers + other.buffers, rows + other.rows);
    }

    Reads minus(Reads other) {
      return new Reads(buffers - other.buffers, rows - other.rows);
    }
  }

  /** By table, including its indexes. The counters also hold earlier transactions. */
  private static final Sql COUNT =
      Sql.parse(
          """
          SELECT owner, sum(pg_stat_get_xact_blocks_fetched(oid)), sum(pg_stat_get_xact_tuples_returned(oid))
          FROM test.relations WHERE pg_stat_get_xact_blocks_fetched(oid) > 0 GROUP BY owner
          """);

  private static final ThreadLocal<Boolean> IS_HANDLER = ThreadLocal.withInitial(() -> false);

  private final Map<String, Reads> reads = new ConcurrentHashMap<>();

  CountingDatabase() {
    super(TestPostgres.databaseWithSchema());
    write(
            Sql.parse(
                """
                CREATE SCHEMA test;
                CREATE TABLE test.relations AS SELECT c.oid, coalesce(i.indrelid, c.oid)::regclass::text AS owner
                FROM pg_class c LEFT JOIN pg_index i ON i.indexrelid = c.oid
                WHERE relnamespace = 'public'::regnamespace AND relkind IN ('r', 'i')
                """))
        .update();
  }

  static Executor handlerThreads() {
    return task ->
        Thread.startVirtualThread(
            () -> {
              IS_HANDLER.set(true);
              task.run();
            });
  }

  /** Returns the reads since the previous call, by table. */
  Map<String, Reads> takeReads() {
    Map<String, Reads> taken = new HashMap<>(reads);
    reads.clear();
    taken.values().removeIf(Reads.NONE::equals);
    return taken;
  }

  @Override
  public <T> T autocommit(String operation, Work<T> statement) {
    return IS_HANDLER.get()
        ? transact(operation, statement)
        : super.autocommit(operation, statement);
  }

  @Override
  public <T> T transact(String operation, Work<T> work) {
    if (!IS_HANDLER.get()) {
      return super.transact(operation, work);
    }
    return super.transact(
        operation,
        connection -> {
          Map<String, Reads> before = count(connection);
          T result = work.run(connection);
          count(connection)
              .forEach(
                  (table, after) ->
                      reads.merge(
                          table, after.minus(before.getOrDefault(table, Reads.NONE)), Reads::plus));
          return result;
        });
  }

  private static Map<String, Reads> count(Connection connection) throws SQLException {
    return COUNT
        .on(connection)
        .toMap(row -> row.getString(1), row -> new Reads(row.getLong(2), row.getLong(3)));
  }
}
