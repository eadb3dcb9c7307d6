package io.kodama.bench.sweep;

import io.kodama.bench.target.TargetDatabase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/** Random rows of the queries in {@code targets.sql}, so that no cache hides a request's cost. */
final class Targets {

  private static final int ROWS_PER_QUERY = 2_000;

  private final Map<String, Deque<Map<String, String>>> rowsByName = new HashMap<>();

  Targets(TargetDatabase database) throws SQLException {
    String[] parts = Resources.read("targets.sql").split("-- name: ", -1);
    try (Connection connection = database.connect();
        Statement statement = connection.createStatement()) {
      statement.execute(parts[0]);
      for (int i = 1; i < parts.length; i++) {
        String[] nameAndQuery = parts[i].split("[\n;]", 2);
        String query =
            "SELECT * FROM (%s) rows ORDER BY random() LIMIT %d"
                .formatted(nameAndQuery[1].replace(";", ""), ROWS_PER_QUERY);
        try (ResultSet rows = statement.executeQuery(query)) {
          rowsByName.put(nameAndQuery[0], read(nameAndQuery[0], rows));
        }
      }
    }
  }

  private static Deque<Map<String, String>> read(String name, ResultSet rows) throws SQLException {
    Deque<Map<String, String>> all = new ArrayDeque<>();
    while (rows.next()) {
      Map<String, String> row = new HashMap<>();
      for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
        row.put(name + "." + rows.getMetaData().getColumnLabel(column), rows.getString(column));
      }
      all.add(row);
    }
    return all;
  }

  /** Returns the next row of a query, with keys such as {@code room.id}. */
  Map<String, String> next(String name) {
    Deque<Map<String, String>> rows = rowsByName.get(name);
    if (rows == null || rows.isEmpty()) {
      throw new IllegalArgumentException("targets.sql returns no " + name);
    }
    Map<String, String> row = rows.removeFirst();
    rows.addLast(row);
    return row;
  }
}
