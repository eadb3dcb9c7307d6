package io.kodama.platform.db.embedded;

import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.LongConsumer;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyManager;
import org.postgresql.copy.CopyOut;
import org.postgresql.core.BaseConnection;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies all rows from one database to another with the same schema, regardless of their PostgreSQL
 * versions. One snapshot of the source is written in one transaction of the target, so a partial
 * copy is never visible.
 */
final class DatabaseCopy {

  private static final Logger LOG = LoggerFactory.getLogger(DatabaseCopy.class);
  private static final Sql EMPTY = Sql.of("copy", "empty");
  private static final Sql TRIGGERS_ON = Sql.of("copy", "triggers_on");
  private static final Sql TABLES = Sql.of("copy", "tables");
  private static final Sql SEQUENCES = Sql.of("copy", "sequences");
  private static final Sql MOVE_SEQUENCE = Sql.of("copy", "move_sequence");

  private final Connection from;
  private final Connection to;
  private final LongConsumer progress;
  private long bytes;

  private DatabaseCopy(Connection from, Connection to, LongConsumer progress) {
    this.from = from;
    this.to = to;
    this.progress = progress;
  }

  /**
   * A table to copy.
   *
   * @param columns all column names, separated by commas
   */
  private record Table(String name, long bytes, String columns) {}

  /** Returns the amount of data to copy, in bytes. */
  static long size(Connection database) throws SQLException {
    return tables(database).stream().mapToLong(Table::bytes).sum();
  }

  /**
   * Replaces the contents of the target database. Changes the transaction settings of both
   * connections.
   *
   * @param progress receives the number of bytes copied so far, roughly comparable to {@link #size}
   */
  static void run(Connection from, Connection to, LongConsumer progress) throws SQLException {
    from.setAutoCommit(false);
    from.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
    from.setReadOnly(true);
    to.setAutoCommit(false);
    try {
      new DatabaseCopy(from, to, progress).run();
      to.commit();
    } finally {
      from.rollback();
      to.rollback();
    }
  }

  private void run() throws SQLException {
    ask(EMPTY); // also disables triggers, which already ran when the rows were first written
    for (Table table : tables(from)) {
      long rows = copy(table);
      LOG.debug("{}: {} rows", table.name(), rows);
    }
    ask(TRIGGERS_ON);
    moveSequences();
  }

  private static List<Table> tables(Connection database) throws SQLException {
    try (Query query = TABLES.on(database)) {
      return query.all(row -> new Table(row.getString(1), row.getLong(2), row.getString(3)));
    }
  }

  private long copy(Table table) throws SQLException {
    String rows = table.name() + " (" + table.columns() + ")";
    CopyOut out = copies(from).copyOut("COPY " + rows + " TO STDOUT (FORMAT binary)");
    CopyIn in = copies(to).copyIn("COPY " + rows + " FROM STDIN (FORMAT binary)");
    try {
      for (byte[] row = out.readFromCopy(); row != null; row = out.readFromCopy()) {
        in.writeToCopy(row, 0, row.length);
        bytes += row.length;
        progress.accept(bytes);
      }
      long written = in.endCopy();
      if (written != out.getHandledRowCount()) {
        throw new PSQLException(
            "%s has %d rows and not %d".formatted(table.name(), written, out.getHandledRowCount()),
            PSQLState.DATA_ERROR);
      }
      return written;
    } finally {
      if (in.isActive()) {
        in.cancelCopy();
      }
      if (out.isActive()) {
        out.cancelCopy();
      }
    }
  }

  private static CopyManager copies(Connection connection) throws SQLException {
    return new CopyManager(connection.unwrap(BaseConnection.class));
  }

  private void moveSequences() throws SQLException {
    record Place(String sequence, long value) {}
    List<Place> places;
    try (Query query = SEQUENCES.on(from)) {
      places = query.all(row -> new Place(row.getString(1), row.getLong(2)));
    }
    for (Place place : places) {
      try (Query query = MOVE_SEQUENCE.on(to)) {
        query.set("sequence", place.sequence());
        query.set("value", place.value());
        query.one(row -> row.getLong(1));
      }
    }
  }

  private void ask(Sql sql) throws SQLException {
    try (Query query = sql.on(to)) {
      query.run();
    }
  }
}
