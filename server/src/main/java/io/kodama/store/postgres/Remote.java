package io.kodama.store.postgres;

import io.kodama.message.RoomId;
import io.kodama.store.RemoteMessageStore;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What there is where plain messages lie in a store of their own. Statements about messages fall
 * into three kinds then:
 *
 * <ul>
 *   <li>Those about messages with which something happened, or that are more than their text, are
 *       the same as ever, because these have a row: changes and pins, threads, mentions, saved
 *       messages, files, edits in notices and in the search.
 *   <li>Those about any message have a counterpart in {@code plain.sql}: appending ({@link
 *       RemoteAppend}), pages and runs ({@link RemotePages}), the newest message of each room in a
 *       list, what is new for the search and what it found, notices ({@link RemoteNotices}),
 *       archives, what a person wrote, what is over ({@link RemoteRows} reads for all of them), and
 *       deleted rooms ({@link RemoteSweep}).
 *   <li>Those by which something begins to happen with a message are preceded by its way in ({@link
 *       RemoteArrivals}): the first change, answer, or follower, saving it, and files or edits that
 *       an import adds.
 * </ul>
 *
 * @param store as its users may ask it: {@link #hurried} in a transaction
 * @param takesNew whether new messages go there too; else the database keeps them, and the store
 *     only has what is there already
 * @param unsettled rooms above whose end there may be texts, since an append came to no commit
 */
record Remote(
    PostgresDatabase database,
    RemoteMessageStore store,
    boolean takesNew,
    RemoteNumbers numbers,
    RemotePace pace,
    Set<RoomId> unsettled) {

  static Remote of(PostgresDatabase database, RemoteMessageStore store, boolean takesNew) {
    return new Remote(
        database,
        store,
        takesNew,
        new RemoteNumbers(takesNew),
        new RemotePace(),
        ConcurrentHashMap.newKeySet());
  }

  /** The same for one transaction, whose session is ended when it stands still for too long. */
  Remote hurried() {
    RemoteMessageStore hurried =
        new HurriedRemoteStore(store, PostgresDatabase.PATIENCE_IN_TRANSACTION);
    return new Remote(database, hurried, takesNew, numbers, pace, unsettled);
  }

  RemoteRows rows() {
    return new RemoteRows(database, store);
  }

  RemoteArrivals arrivals() {
    return new RemoteArrivals(store);
  }
}
