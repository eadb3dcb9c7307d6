package io.kodama.core.store.postgres;

import io.kodama.core.store.DeadlineRemoteStore;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.model.RoomId;
import io.kodama.platform.db.AdaptiveBatchSize;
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
 *       The message is moved into the database first ({@link RemoteMessageLoader}) and moved back
 *       later ({@link RemoteMessageOffloader}).
 *   <li>Those that read a list (threads and mentions) are also the same, but may return positions
 *       without messages ({@link MessageReference}).
 *   <li>Those that access arbitrary messages have a counterpart for this tier: appending ({@link
 *       RemoteAppendBatch}), pages ({@link PageReader}), changes ({@link RemoteChangeReader}),
 *       reactions ({@link RemoteReactionReader}), notifications ({@link UnreadMessageReader}),
 *       deleted rooms ({@link RemoteStoreCleanup}), and each room's newest message, search, data
 *       export and retention (all read through {@link StoredMessages}).
 * </ul>
 *
 * @param store the external store; use {@link #withDeadline} inside a transaction
 * @param acceptsNewMessages whether new messages are written there; otherwise they stay in the
 *     database and the store serves only its existing messages
 * @param localRetention how long a message stays in the database before it moves to the external
 *     store
 * @param roomsWithUncommittedWrites rooms that may have entries above their head because an append
 *     did not commit
 */
record RemoteTier(
    ChatDatabase database,
    RemoteMessageStore store,
    boolean acceptsNewMessages,
    Duration localRetention,
    WriteNumberAllocator writeNumbers,
    AdaptiveBatchSize batchSizer,
    Set<RoomId> roomsWithUncommittedWrites) {

  static RemoteTier of(
      ChatDatabase database,
      RemoteMessageStore store,
      boolean acceptsNewMessages,
      Duration localRetention) {
    return new RemoteTier(
        database,
        store,
        acceptsNewMessages,
        localRetention,
        new WriteNumberAllocator(acceptsNewMessages),
        new AdaptiveBatchSize(),
        ConcurrentHashMap.newKeySet());
  }

  /**
   * Returns a view with a deadline for one transaction, because the database terminates a session
   * that is idle in a transaction for too long.
   */
  RemoteTier withDeadline() {
    RemoteMessageStore deadlineStore =
        new DeadlineRemoteStore(store, database.remoteTimeoutInTransaction);
    return new RemoteTier(
        database,
        deadlineStore,
        acceptsNewMessages,
        localRetention,
        writeNumbers,
        batchSizer,
        roomsWithUncommittedWrites);
  }

  TieredMessageReader reader() {
    return reader(MessageFields.ALL);
  }

  TieredMessageReader reader(MessageFields fields) {
    return new TieredMessageReader(database, store, fields);
  }

  RemoteMessageLoader loader() {
    return new RemoteMessageLoader(store);
  }

  RemoteChangeReader changes() {
    return new RemoteChangeReader(this);
  }

  RemoteReactionReader reactions() {
    return new RemoteReactionReader(database, store);
  }
}
