package io.kodama.platform.db.embedded;

import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.JdbcHostFilter;
import io.kodama.platform.db.Sql;
import io.kodama.platform.runtime.HostResolver;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Transfers an installation's data to another database. It can be repeated: each run replaces the
 * previous copy. A target that has its own data is not modified.
 *
 * <p>Both databases must have the schema of this release.
 */
public record DatabaseTransfer(Database from, Database to) {

  private static final String INSTALLATION_ID_KEY = "installation.id";
  private static final String COPIED_STATE_KEY = "move.copied-state";
  private static final Sql GET_STATE = Sql.of("get_state");
  private static final Sql GET_NEWEST_MESSAGE_ID = Sql.of("get_newest_message_id");
  private static final Sql HAS_USERS = Sql.of("has_users");
  private static final Sql OWNS_TABLES = Sql.of("owns_tables");

  /** Returns whether the target's user owns all tables, which replacing their contents requires. */
  public boolean ownsTarget() {
    return to.query(OWNS_TABLES).single(row -> row.getBoolean(1));
  }

  /** Returns whether the target is empty or contains only an earlier copy of the source. */
  public boolean canReplaceTarget() {
    if (!to.query(HAS_USERS).single(row -> row.getBoolean(1))) {
      return true;
    }
    String own = UUID.randomUUID().toString();
    boolean isCopy =
        from.installation()
            .getOrSet(INSTALLATION_ID_KEY, own)
            .equals(to.installation().getOrSet(INSTALLATION_ID_KEY, own + "-other"));
    // Message IDs alone miss the target's writes if the source was also used after the copy.
    // For a move back, the state of the last copy is recorded in the source.
    List<String> copiedStates =
        Stream.of(to, from)
            .flatMap(database -> database.installation().find(COPIED_STATE_KEY).stream())
            .toList();
    boolean isUnchanged = copiedStates.isEmpty() || copiedStates.contains(targetState());
    return isCopy && isUnchanged && newestMessageId(to) <= newestMessageId(from);
  }

  private String targetState() {
    return to.query(GET_STATE).single(row -> row.getString(1));
  }

  private static long newestMessageId(Database database) {
    return database.query(GET_NEWEST_MESSAGE_ID).single(row -> row.getLong(1));
  }

  /**
   * Copies a snapshot of the source.
   *
   * @param progress receives the number of bytes copied so far
   */
  public void run(DbConfig source, DbConfig target, LongConsumer progress) throws IOException {
    from.installation().getOrSet(INSTALLATION_ID_KEY, UUID.randomUUID().toString());
    try (Connection reading = connect(source);
        Connection writing = connect(target)) {
      DatabaseCopier.run(reading, writing, progress);
    } catch (SQLException e) {
      throw new IOException(e.getMessage(), e);
    }
    to.query(Sql.of("record_state"))
        .set("key", COPIED_STATE_KEY)
        .set("value", targetState())
        .update();
  }

  private static Connection connect(DbConfig config) throws SQLException {
    return DriverManager.getConnection(
        new JdbcHostFilter(new HostResolver()).filter(config.url()),
        config.user(),
        config.password());
  }
}
