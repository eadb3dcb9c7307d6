package io.kodama.releases;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/**
 * A human-readable database dump that {@code psql} can load: statements, and the rows of each table
 * in {@code COPY} format.
 */
public final class DatabaseDump {

  private static final Pattern ROWS =
      Pattern.compile("(?ms)^(COPY [^\n]+ FROM STDIN);\n(.*?)^\\\\\\.\n");

  private static final String TABLES =
      """
      SELECT table_name, string_agg(column_name, ', ' ORDER BY ordinal_position)
      FROM information_schema.columns WHERE table_schema = 'public' GROUP BY table_name ORDER BY table_name
      """;

  private static final String VIEWS = "SELECT viewname FROM pg_views WHERE schemaname = 'public'";

  private static final String SEQUENCES =
      """
      SELECT format('SELECT setval(%L, %s);', sequencename, last_value)
      FROM pg_sequences WHERE schemaname = 'public' AND last_value IS NOT NULL ORDER BY 1
      """;

  /** Reconstructs the DDL of Flyway's history table, which is not part of any migration. */
  private static final String HISTORY =
      """
      SELECT 'CREATE TABLE flyway_schema_history (' || string_agg(
               attname || ' ' || format_type(atttypid, atttypmod) || CASE WHEN attnotnull THEN ' NOT NULL' ELSE '' END
                 || coalesce(' DEFAULT ' || pg_get_expr(adbin, adrelid), ''), ', ' ORDER BY attnum) || ')'
      FROM pg_attribute LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
      WHERE attrelid = 'flyway_schema_history'::regclass AND attnum > 0
      UNION ALL
      SELECT 'ALTER TABLE flyway_schema_history ADD CONSTRAINT ' || conname || ' ' || pg_get_constraintdef(oid)
      FROM pg_constraint WHERE conrelid = 'flyway_schema_history'::regclass AND contype = 'p'
      UNION ALL
      SELECT pg_get_indexdef(indexrelid) FROM pg_index
      WHERE indrelid = 'flyway_schema_history'::regclass AND NOT indisprimary
      """;

  private DatabaseDump() {}

  /**
   * Returns the schema that the migrations produce.
   *
   * @param migrations the migration scripts in order
   */
  static String schema(Connection connection, List<String> migrations) throws SQLException {
    StringBuilder text = new StringBuilder("-- Flyway's history, which a migration refers to.\n");
    for (List<String> row : query(connection, HISTORY)) {
      text.append(row.getFirst()).append(";\n");
    }
    // The dump is loaded in one transaction.
    return text + String.join("\n", migrations).replace("INDEX CONCURRENTLY", "INDEX");
  }

  /** Dumps all rows. Loading them fires no triggers and checks no foreign keys. */
  static String rows(Connection connection) throws SQLException, IOException {
    StringBuilder text = new StringBuilder("SET session_replication_role = replica;\n");
    Map<String, String> tables = baseTables(connection);
    // Some migrations insert rows.
    text.append("TRUNCATE ").append(String.join(", ", tables.keySet())).append(";\n");
    query(connection, SEQUENCES).forEach(row -> text.append(row.getFirst()).append('\n'));
    for (Map.Entry<String, String> table : tables.entrySet()) {
      String rows = rows(connection, table.getKey(), table.getValue());
      if (!rows.isEmpty()) {
        text.append(
            "\nCOPY %s (%s) FROM STDIN;\n%s\\.\n"
                .formatted(table.getKey(), table.getValue(), rows));
      }
    }
    return text.append("\nRESET session_replication_role;\n").toString();
  }

  /** Returns the tables without the views, each with its columns. */
  public static Map<String, String> baseTables(Connection connection) throws SQLException {
    Map<String, String> tables = tables(connection);
    query(connection, VIEWS).forEach(row -> tables.remove(row.getFirst()));
    return tables;
  }

  /** Returns the tables and views, each with its columns. */
  public static Map<String, String> tables(Connection connection) throws SQLException {
    Map<String, String> tables = new LinkedHashMap<>();
    query(connection, TABLES).forEach(row -> tables.put(row.get(0), row.get(1)));
    return tables;
  }

  /** Returns the given columns of a table, one row per line, sorted by those columns. */
  public static String rows(Connection connection, String table, String columns)
      throws SQLException, IOException {
    StringWriter rows = new StringWriter();
    copyManager(connection)
        .copyOut(
            "COPY (SELECT %1$s FROM %2$s ORDER BY %1$s) TO STDOUT".formatted(columns, table), rows);
    return rows.toString();
  }

  /** Executes a dump. The tables for its rows must exist. */
  public static void load(Connection connection, String text) throws SQLException, IOException {
    Matcher rows = ROWS.matcher(text);
    int done = 0;
    try (Statement statement = connection.createStatement()) {
      while (rows.find()) {
        statement.execute(text.substring(done, rows.start()));
        copyManager(connection).copyIn(rows.group(1), new StringReader(rows.group(2)));
        done = rows.end();
      }
      statement.execute(text.substring(done));
    }
  }

  private static CopyManager copyManager(Connection connection) throws SQLException {
    return connection.unwrap(PGConnection.class).getCopyAPI();
  }

  public static List<List<String>> query(Connection connection, String sql) throws SQLException {
    List<List<String>> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(sql)) {
      while (found.next()) {
        List<String> row = new ArrayList<>();
        for (int column = 1; column <= found.getMetaData().getColumnCount(); column++) {
          row.add(found.getString(column));
        }
        rows.add(row);
      }
    }
    return rows;
  }
}
