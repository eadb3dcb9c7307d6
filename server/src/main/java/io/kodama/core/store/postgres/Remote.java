package io.kodama.core.store.postgres;

import io.kodama.core.store.RemoteMessageStore;
import io.kodama.feature.notifications.store.RemoteNotices;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The state and helpers for running with an external message store. The database then holds a
 * message only while it is being worked on, but keeps the lists that reference messages. There are
 * three kinds of statements:
 *
 * <ul>
 *   <li>Those that change, reply to or save a message are the same as without an external store.
 *       The message is moved into the database first ({@link RemoteArrivals}) and moved back later
 *       ({@link RemoteDepartures}).
 *   <li>Those that read a list (threads and mentions) are also the same, but may return positions
 *       without messages ({@link Pointer}).
 *   <li>Those that access arbitrary messages have a counterpart in {@code remote.sql}: appending
 *       ({@link RemoteAppend}), pages ({@link RemotePages}), changes ({@link RemoteChanges}),
 *       reactions ({@link RemoteReactions}), notifications ({@link RemoteNotices}), deleted rooms
 *       ({@link RemoteSweep}), and each room's newest message, search, data export and retention
 *       (all read through {@link RemoteRows}).
 * </ul>
 *
 * @param store the external store; use {@link #hurried} inside a transaction
 * @param takesNew whether new messages are written there; otherwise they stay in the database and
 *     the store serves only its existing messages
 * @param stay how long a message stays in the database before it moves to the external store
 * @param unsettled rooms that may have entries above their head because an append did not commit
 */
public record Remote(
    PostgresDatabase database,
    RemoteMessageStore store,
    boolean takesNew,
    Duration stay,
    RemoteNumbers numbers,
    RemotePace pace,
    Set<RoomId> unsettled) {

  static Remote of(
      PostgresDatabase database, RemoteMessageStore store, boolean takesNew, Duration stay) {
    return new Remote(
        database,
        store,
        takesNew,
        stay,
        new RemoteNumbers(takesNew),
        new RemotePace(),
        ConcurrentHashMap.newKeySet());
  }

  /**
   * Returns a view with a deadline for one transaction, because the database terminates a session
   * that is idle in a transaction for too long.
   */
  Remote hurried() {
    RemoteMessageStore hurried =
        new HurriedRemoteStore(store, PostgresDatabase.PATIENCE_IN_TRANSACTION);
    return new Remote(database, hurried, takesNew, stay, numbers, pace, unsettled);
  }

  public RemoteRows rows() {
    return new RemoteRows(database, store);
  }

  public RemoteArrivals arrivals() {
    return new RemoteArrivals(store);
  }

  public RemoteChanges changes() {
    return new RemoteChanges(this);
  }

  public RemoteReactions reactions() {
    return new RemoteReactions(database, store);
  }
}
