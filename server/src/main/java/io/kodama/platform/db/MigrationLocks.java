package io.kodama.platform.db;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;

/**
 * Prepares the session for each migration. Statements of running servers queue behind a waiting
 * table lock, and deadlock with a migration that takes its locks one by one. A transactional
 * migration therefore first gets all of its table locks, or none.
 *
 * <p>An online migration, which runs outside a transaction, takes no table lock that conflicts with
 * writes. It may wait indefinitely.
 */
final class MigrationLocks extends BaseCallback {
  private static final Pattern BLOCKS_READS =
      nameAfter("ALTER TABLE|DROP TABLE|(?:ALTER|DROP) TRIGGER [^;]*? ON");
  private static final Pattern BLOCKS_WRITES =
      nameAfter("LOCK TABLE|REFERENCES|CREATE (?:\\w+ ){0,2}(?:TRIGGER|INDEX) [^;]*? ON");
  private static final Pattern BLOCKS_VACUUM = nameAfter("COMMENT ON (?:TABLE|COLUMN)");
  private static final Pattern BUILT_INDEX = nameAfter("INDEX CONCURRENTLY IF NOT EXISTS");
  private static final Pattern SPACE_OR_COMMENT = Pattern.compile("(?:\\s++|--.*+)++");

  private final Map<String, String> scripts = MigrationScripts.read();

  @Override
  public boolean supports(Event event, Context context) {
    return event == Event.BEFORE_EACH_MIGRATE;
  }

  @Override
  public void handle(Event event, Context context) {
    String text = Objects.requireNonNull(scripts.get(context.getMigrationInfo().getScript()));
    String script = SPACE_OR_COMMENT.matcher(text).replaceAll(" ");
    Connection connection = context.getConnection();
    try {
      Sql.of("configure_migration")
          .on(connection)
          .set("blocks_reads", names(BLOCKS_READS, script))
          .set("blocks_writes", names(BLOCKS_WRITES, script))
          .set("blocks_vacuum", names(BLOCKS_VACUUM, script))
          .set("built_indexes", names(BUILT_INDEX, script))
          .run();
      Sql preparation =
          connection.getAutoCommit() ? Sql.of("drop_invalid_indexes") : Sql.of("lock_tables");
      preparation.on(connection).run();
    } catch (SQLException e) {
      throw new FlywayException(e);
    }
  }

  private static Pattern nameAfter(String keywords) {
    return Pattern.compile("(?:" + keywords + ") (?:IF EXISTS )?([a-z_0-9]+)");
  }

  /** Returns the matching names as an array literal. */
  private static String names(Pattern pattern, String script) {
    return pattern
        .matcher(script)
        .results()
        .map(match -> match.group(1))
        .collect(Collectors.joining(",", "{", "}"));
  }
}
