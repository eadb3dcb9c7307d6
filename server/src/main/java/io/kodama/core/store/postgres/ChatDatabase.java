package io.kodama.core.store.postgres;

import io.kodama.core.presence.OnlineFilter;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.core.store.Viewer;
import io.kodama.core.store.changes.DatabaseEpochs;
import io.kodama.core.store.changes.RoomChangeFeed;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Database.Work;
import io.kodama.platform.db.SessionGuard;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.JobRunner;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The chat database: a connection pool, the optional external message store, and the background
 * cleanup. Thread-safe.
 */
public class ChatDatabase extends Database {
  /** The timeout for calls to the external store while a transaction holds locks. */
  final Duration remoteTimeoutInTransaction;

  private final Map<String, Work<Boolean>> cleanupTasks = new ConcurrentHashMap<>();
  private final RoomChangeFeed roomChanges;
  private final DatabaseEpochs epochs;
  private volatile @Nullable RemoteTier remote;
  private volatile OnlineFilter presence = OnlineFilter.NONE;
  private volatile Set<String> noticeTypes = Set.of();
  private volatile BiFunction<Viewer, Message, Message> imageKeys = (_, message) -> message;

  /** Opens the pool. The database does not have to be reachable yet. */
  public ChatDatabase(DbConfig config) {
    this(config, SessionGuard.NONE);
  }

  /** Opens a pool that uses only the sessions that a guard admits. */
  @SuppressWarnings("this-escape") // the feed and the epochs only store the reference
  public ChatDatabase(DbConfig config, SessionGuard guard) {
    super(config, guard);
    remoteTimeoutInTransaction = config.idleInTransactionTimeout().minusSeconds(1);
    roomChanges = new RoomChangeFeed(this);
    epochs = new DatabaseEpochs(this);
  }

  /**
   * Adds a transaction to the background cleanup.
   *
   * @param task deletes a small batch, and returns whether more may remain
   */
  public void addCleanupTask(String description, Work<Boolean> task) {
    cleanupTasks.put(description, task);
  }

  /**
   * Enables an external message store, which is closed with this database. Call it before the first
   * message query.
   *
   * @param acceptsNewMessages whether new messages are written there; otherwise it is only read
   * @param localRetention how long a changed message or a message with details remains in the
   *     database
   */
  public void useRemoteStore(
      RemoteMessageStore store, boolean acceptsNewMessages, Duration localRetention) {
    remote = RemoteTier.of(this, store, acceptsNewMessages, localRetention);
  }

  /**
   * Returns whether messages may be in an external store, without which the history would have
   * gaps.
   */
  public boolean needsRemoteStore() {
    return query(Sql.of("is_store_used")).single(row -> row.getBoolean(1));
  }

  /** Returns the highest ID of the messages outside the external store, or 0. */
  public long getHighestLocalMessageId() {
    return query(Sql.of("get_highest_message_id")).single(row -> row.getLong(1));
  }

  /** Sets how {@code @here} finds the online members. Call it before the first message. */
  public void usePresence(OnlineFilter filter) {
    presence = filter;
  }

  /** Sets how the image paths of a message get a reader's keys. It must replace earlier keys. */
  public void useImageKeys(BiFunction<Viewer, Message, Message> keys) {
    imageKeys = keys;
  }

  /** Sets the message types that only the backend sends, to which no block applies. */
  public void useNoticeTypes(Collection<String> types) {
    noticeTypes = Set.copyOf(types);
  }

  public Set<String> noticeTypes() {
    return noticeTypes;
  }

  Message addImageKeys(Viewer reader, Message message) {
    return message.extras().hasImages() ? imageKeys.apply(reader, message) : message;
  }

  OnlineFilter presence() {
    return presence;
  }

  /** Returns the feed that all jobs of this process share. */
  public RoomChangeFeed roomChanges() {
    return roomChanges;
  }

  public DatabaseEpochs epochs() {
    return epochs;
  }

  /** Returns the messages of both stores. */
  public StoredMessages messages() {
    return new StoredMessages(this);
  }

  /** Returns the external store, or null if all messages are in the database. */
  @Nullable RemoteTier remote() {
    return remote;
  }

  /** Returns the external store with a deadline for one transaction, or null if there is none. */
  @Nullable RemoteTier remoteInTransaction() {
    RemoteTier currentRemote = remote;
    return currentRemote == null ? null : currentRemote.withDeadline();
  }

  /**
   * Removes the messages of deleted rooms without waiting for the background cleanup.
   *
   * @param room the room to wait for; null for all
   */
  public void purgeDeletedRooms(@Nullable RoomId room) {
    DatabaseSweeper.purgeDeletedRooms(this, room);
  }

  /** Starts the background cleanup. Call it after {@link #useRemoteStore}. */
  public void startCleanup(JobRunner jobs, InstantSource clock) {
    new DatabaseSweeper(this, cleanupTasks, clock).start(jobs);
  }

  @Override
  protected void beginTransaction(Connection connection) throws SQLException {
    RemoteTier external = remote;
    if (external != null) {
      external.writeNumbers().beginEpoch(connection);
    }
  }

  @Override
  public void close() {

    RemoteTier external = remote;
    if (external != null) {
      external.store().close();
    }
    super.close();
  }
}
