package io.kodama.app.doctor;

import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import java.util.List;
import java.util.stream.Stream;

/** Reads statistics of the database, and none of its content. */
record DatabaseDiagnosis(Database database) {

  private static final Sql DESCRIBE_DATABASE = Sql.of("describe_database");
  private static final Sql DESCRIBE_TABLES = Sql.of("describe_tables");

  /** Throws if a table cannot be opened. */
  List<String> describe() {
    return Stream.of(DESCRIBE_DATABASE, DESCRIBE_TABLES)
        .flatMap(sql -> database.query(sql).all(row -> row.getString(1)).stream())
        .toList();
  }
}
