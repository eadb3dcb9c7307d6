package io.kodama.core.store.postgres;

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
public final class WriteNumberAllocator {

  private static final Sql BEGIN = Sql.of("begin_epoch");
  private static final Sql BEGIN_USE = Sql.combine(BEGIN, Sql.of("mark_store_used"));
  private static final Sql ALLOCATE_WRITE_NUMBER = Sql.of("allocate_write_number");

  private final Set<PGConnection> initializedSessions =
      Collections.newSetFromMap(Collections.synchronizedMap(new WeakHashMap<>()));

  private final boolean acceptsNewMessages;

  /**
   * Creates an allocator.
   *
   * @param acceptsNewMessages whether new messages are written to the external store
   */
  WriteNumberAllocator(boolean acceptsNewMessages) {
    this.acceptsNewMessages = acceptsNewMessages;
  }

  /**
   * Starts the session's epoch if necessary. Call it before a transaction that allocates numbers.
   */
  void beginEpoch(Connection connection) throws SQLException {
    PGConnection session = connection.unwrap(PGConnection.class);
    if (!initializedSessions.contains(session)) {
      (acceptsNewMessages ? BEGIN_USE : BEGIN).on(connection).run();
      connection.commit();
      initializedSessions.add(session);
    }
  }

  /** Returns the next write number. The affected rooms must be locked. */
  static long next(Connection connection) throws SQLException {
    return ALLOCATE_WRITE_NUMBER.on(connection).single(row -> row.getLong(1));
  }
}
