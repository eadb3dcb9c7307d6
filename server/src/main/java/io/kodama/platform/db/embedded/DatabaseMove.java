package io.kodama.platform.db.embedded;

import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.ReachableHosts;
import io.kodama.platform.db.Sql;
import io.kodama.platform.runtime.HostLookup;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.UUID;
import java.util.function.LongConsumer;

/**
 * Transfers an installation's data to another database. It can be repeated: each run replaces the
 * previous copy. A target that has its own data is not modified.
 */
public final class DatabaseMove {

  private static final String ID = "installation.id";
  private static final Sql NEWEST = Sql.of("copy", "newest_message");
  private static final Sql HAS_PEOPLE = Sql.of("copy", "has_people");
  private static final Sql OWNS_TABLES = Sql.of("copy", "owns_tables");

  private final Database from;
  private final Database to;

  /** Creates a transfer. Both databases must have the schema of this release. */
  public DatabaseMove(Database from, Database to) {
    this.from = from;
    this.to = to;
  }

  /** Returns whether the target's user owns all tables, which replacing their contents requires. */
  public boolean ownsTarget() {
    return ask(to, OWNS_TABLES, row -> row.getBoolean(1));
  }

  /** Returns whether the target is empty or contains only an earlier copy of the source. */
  public boolean isWelcome() {
    if (!ask(to, HAS_PEOPLE, row -> row.getBoolean(1))) {
      return true;
    }
    String own = UUID.randomUUID().toString();
    boolean isCopy = from.installationFact(ID, own).equals(to.installationFact(ID, own + "-other"));
    return isCopy && newest(to) <= newest(from);
  }

  private static long newest(Database database) {
    return ask(database, NEWEST, row -> row.getLong(1));
  }

  private static <T> T ask(Database database, Sql sql, Query.Reader<T> reader) {
    return database.autocommit(
        "look at a database",
        connection -> {
          try (Query query = sql.on(connection)) {
            return query.one(reader).orElseThrow();
          }
        });
  }

  /**
   * Copies a snapshot of the source.
   *
   * @param progress receives the number of bytes copied so far
   */
  public void run(DbConfig source, DbConfig target, LongConsumer progress) throws IOException {
    from.installationFact(ID, UUID.randomUUID().toString());
    try (Connection reading = connect(source);
        Connection writing = connect(target)) {
      DatabaseCopy.run(reading, writing, progress);
    } catch (SQLException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static Connection connect(DbConfig config) throws SQLException {
    return DriverManager.getConnection(
        new ReachableHosts(new HostLookup()).in(config.url()), config.user(), config.password());
  }
}
