package io.kodama.core.store.postgres;

import io.kodama.core.store.RemoteMessageStore;
import io.kodama.feature.notifications.store.RemoteNotices;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What there is where messages lie in a remote store. The database has a message only while
 * something happens with it; it keeps the lists that lead to messages. So statements fall into
 * three kinds:
 *
 * <ul>
 *   <li>Those that change a message, answer it or keep it for later are the same as ever. The
 *       message comes in before ({@link RemoteArrivals}), and goes back a while after ({@link
 *       RemoteDepartures}).
 *   <li>Those that read a list are the same too, and may answer places without messages ({@link
 *       Pointer}): threads and mentions.
 *   <li>Those about any message have a counterpart in {@code remote.sql}: appending ({@link
 *       RemoteAppend}), pages ({@link RemotePages}), changes ({@link RemoteChanges}), reactions
 *       ({@link RemoteReactions}), notices ({@link RemoteNotices}), deleted rooms ({@link
 *       RemoteSweep}), and the newest message of each room, the search, archives and retention
 *       ({@link RemoteRows} reads for all of them).
 * </ul>
 *
 * @param store as its users may ask it: {@link #hurried} in a transaction
 * @param takesNew whether new messages go there too; else the database keeps them, and the store
 *     only has what is there already
 * @param stay how long a message is in the database before it goes there
 * @param unsettled rooms above whose end there may be texts, since an append came to no commit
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

  /** The same for one transaction, whose session is ended when it stands still for too long. */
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
