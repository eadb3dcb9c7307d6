package io.kodama.releases;

import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The database of a server that is being recorded or verified, for what its API does not offer. */
record ArchiveDatabase(Connection connection) {

  void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Returns the first column of the first row. */
  String value(String query) throws SQLException {
    return DatabaseDump.query(connection, query).getFirst().getFirst();
  }

  /** Waits until a background job has written a row. The table may be followed by a condition. */
  void awaitRow(String table) {
    await(table).atMost(ExternalServices.TIMEOUT.multipliedBy(2)).until(() -> hasRow(table));
  }

  private boolean hasRow(String table) throws SQLException {
    return !DatabaseDump.query(connection, "SELECT FROM " + table).isEmpty();
  }

  /** Returns the empty tables, and each {@code table.column} that is always null or the default. */
  Set<String> unusedTablesAndColumns() throws SQLException {
    String columns =
        """
        SELECT table_name, column_name,
          CASE WHEN column_default NOT LIKE '%(%' THEN column_default ELSE 'NULL' END
        FROM information_schema.columns JOIN pg_tables ON (schemaname, tablename) = (table_schema, table_name)
        WHERE table_schema = 'public'
        """;
    Set<String> unused = new TreeSet<>();
    for (List<String> column : DatabaseDump.query(connection, columns)) {
      if (!hasRow(column.get(0))) {
        unused.add(column.get(0));
      } else if (!hasRow(
          "%s WHERE nullif(%s, %s) IS NOT NULL"
              .formatted(column.get(0), column.get(1), column.get(2)))) {
        unused.add(column.get(0) + "." + column.get(1));
      }
    }
    return unused;
  }
}
