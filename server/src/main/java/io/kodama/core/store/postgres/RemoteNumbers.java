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
 * Allocates write numbers for the external store. Under a room's lock, each number is greater than
 * all numbers ever allocated for that room.
 *
 * <p>A sequence alone does not guarantee this. After a crash or a restore from backup, it may
 * reissue a value that an uncommitted transaction used, and that transaction's external write would
 * then win over its successors. No session survives a crash, so each session starts and commits its
 * own epoch before it writes. {@link SessionPooling} ensures that a connection is one session.
 */
public final class RemoteNumbers {

  private static final Sql BEGIN = Sql.of("remote", "begin_epoch");
  private static final Sql BEGIN_USE = Sql.together(BEGIN, Sql.of("remote", "note_use"));
  private static final Sql NEXT = Sql.of("remote", "write_number");

  private final Set<PGConnection> begun =
      Collections.newSetFromMap(Collections.synchronizedMap(new WeakHashMap<>()));

  private final boolean takesNew;

  /**
   * Creates an allocator.
   *
   * @param takesNew whether new messages are written to the external store
   */
  RemoteNumbers(boolean takesNew) {
    this.takesNew = takesNew;
  }

  /**
   * Starts the session's epoch if necessary. Call it before a transaction that allocates numbers.
   */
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

  /** Returns the next write number. The affected rooms must be locked. */
  static long next(Connection connection) throws SQLException {
    try (Query statement = NEXT.on(connection)) {
      return statement.one(row -> row.getLong(1)).orElseThrow();
    }
  }
}
