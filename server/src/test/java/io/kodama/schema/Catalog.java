package io.kodama.schema;

import io.kodama.platform.db.Database;
import io.kodama.releases.DatabaseDump;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Queries a migrated database and its system catalog. */
record Catalog(Database database) {

  private static final Pattern WRITE =
      Pattern.compile(
          "(?i)\\b(?:INSERT\\s+INTO|MERGE\\s+INTO|DELETE\\s+FROM|UPDATE|TRUNCATE|COPY)\\s+(?:ONLY\\s+|TABLE\\s+)?(?:public\\.)?(?=(\\w+))");

  /**
   * A table, view, column or trigger.
   *
   * @param comment empty if it has none
   */
  record Item(String table, String name, String type, String comment) {}

  List<Item> tables() {
    return relations("'r', 'p'");
  }

  List<Item> views() {
    return relations("'v', 'm'");
  }

  private List<Item> relations(String kinds) {
    return items(
        """
        SELECT relname, relname, relkind, obj_description(oid, 'pg_class') FROM pg_class
        WHERE relnamespace = 'public'::regnamespace AND relkind IN (%s) ORDER BY 1"""
            .formatted(kinds));
  }

  List<Item> columns() {
    return items(
        """
        SELECT relname, attname, atttypid::regtype, col_description(c.oid, attnum)
        FROM pg_class c JOIN pg_attribute ON attrelid = c.oid AND attnum > 0 AND NOT attisdropped
        WHERE relnamespace = 'public'::regnamespace AND relkind IN ('r', 'p') ORDER BY 1, attnum""");
  }

  List<Item> triggers() {
    return items(
        """
        SELECT tgrelid::regclass, tgname, lower(substring(pg_get_triggerdef(oid) FROM ' ((BEFORE|AFTER|INSTEAD) .*) ON ')),
          obj_description(oid, 'pg_trigger')
        FROM pg_trigger WHERE NOT tgisinternal AND tgname <> 'version_audit' ORDER BY 2""");
  }

  /** Returns the tables whose deletions cascade to a table. */
  List<String> parents(String table) {
    return values(
        "SELECT confrelid::regclass FROM pg_constraint WHERE confdeltype = 'c' AND conrelid = '%s'::regclass"
            .formatted(table));
  }

  /** Returns the tables that SQL text writes, and possibly some keywords. */
  static Stream<String> writtenTables(String sql) {
    return WRITE.matcher(sql.replaceAll("--.*", "")).results().map(match -> match.group(1));
  }

  private List<Item> items(String sql) {
    return rows(sql).stream()
        .map(row -> new Item(row.get(0), row.get(1), row.get(2), Objects.toString(row.get(3), "")))
        .toList();
  }

  List<String> values(String sql) {
    return rows(sql).stream().map(List::getFirst).toList();
  }

  List<List<String>> rows(String sql) {
    return database.transact("query", connection -> DatabaseDump.query(connection, sql));
  }

  void execute(String sql) {
    database.transact(
        "execute",
        connection -> {
          try (Statement statement = connection.createStatement()) {
            return statement.execute(sql);
          }
        });
  }
}
