package io.kodama.bench.history;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The unique constraints of the message table, dropped for a bulk load: rebuilding an index is much
 * faster than updating it row by row.
 */
public final class DroppedConstraints {

  private final Map<String, String> definitionsByName = new LinkedHashMap<>();

  private DroppedConstraints() {}

  public static DroppedConstraints drop(Connection connection) throws SQLException {
    DroppedConstraints dropped = new DroppedConstraints();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(SyntheticHistory.loadSql("unique_keys"))) {
      while (rows.next()) {
        dropped.definitionsByName.put(rows.getString(1), rows.getString(2));
      }
    }
    for (String name : dropped.definitionsByName.keySet()) {
      SyntheticHistory.execute(connection, "ALTER TABLE messages DROP CONSTRAINT " + name);
    }
    return dropped;
  }

  public void restore(Connection connection) throws SQLException {
    SyntheticHistory.execute(connection, "SET maintenance_work_mem = '512MB'");
    for (Map.Entry<String, String> constraint : definitionsByName.entrySet()) {
      SyntheticHistory.execute(
          connection,
          "ALTER TABLE messages ADD CONSTRAINT "
              + constraint.getKey()
              + " "
              + constraint.getValue());
    }
  }
}
