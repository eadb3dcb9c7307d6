package io.kodama.core.store.postgres;

import io.kodama.platform.db.Query;
import io.kodama.platform.db.SessionPooling;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import org.postgresql.PGConnection;

/**
 * Numbers for writes to the remote store: under a room's lock each is greater than all that were
 * ever taken there.
 *
 * <p>A sequence alone does not promise that. What it gave to a transaction that never committed, it
 * may give again when the database has crashed, or was brought back from a backup, and what that
 * transaction wrote to the other store would win over its successors. No session outlives a crash,
 * so each begins an epoch of its own, and commits it, before it writes. {@link SessionPooling}
 * ensures that a connection is one session.
 */
public final class RemoteNumbers {

  private static final Sql BEGIN = Sql.of("remote", "begin_epoch");
  private static final Sql BEGIN_USE = Sql.together(BEGIN, Sql.of("remote", "note_use"));
  private static final Sql NEXT = Sql.of("remote", "write_number");

  private final Set<PGConnection> begun =
      Collections.newSetFromMap(Collections.synchronizedMap(new WeakHashMap<>()));

  private final boolean takesNew;

  /**
   * @param takesNew whether messages come to lie there
   */
  RemoteNumbers(boolean takesNew) {
    this.takesNew = takesNew;
  }

  /** To be called before a transaction that takes numbers. */
  void begin(Connection connection) throws SQLException {
    PGConnection session = connection.unwrap(PGConnection.class);
    if (!begun.contains(session)) {
      try (Query statement = (takesNew ? BEGIN_USE : BEGIN).on(connection)) {
        statement.run();
      }
      connection.commit();
      begun.add(session);
    }
  }

  /** The next one; the rooms that it is for are locked. */
  static long next(Connection connection) throws SQLException {
    try (Query statement = NEXT.on(connection)) {
      return statement.one(row -> row.getLong(1)).orElseThrow();
    }
  }
}
