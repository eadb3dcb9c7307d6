package io.kodama.core.store.changes;

import io.kodama.core.store.EpochChange;
import io.kodama.core.store.RoomHead;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.runtime.ChangeSignal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the database's {@linkplain EpochChange epoch} for one process. Each new pooled connection
 * is checked before its first use, so after a restart or failover the process knows the new epoch
 * before it reads or writes anything. Only a dump that is restored under open connections needs
 * {@link #refresh}. Thread-safe.
 */
public final class DatabaseEpochs {

  private static final Logger LOG = LoggerFactory.getLogger(DatabaseEpochs.class);
  private static final Sql GET_CURRENT = Sql.of("get_current_epoch");
  private static final Sql LIST_SURVIVING = Sql.of("list_surviving_heads");
  private static final String READ_ONLY = "25006";

  /** Holds room positions in memory. Its methods must not use the database. */
  public interface Listener {

    Collection<RoomId> rooms();

    /**
     * Called before {@link DatabaseEpochs#current} returns the new epoch.
     *
     * @param heads the current heads of those {@link #rooms} that exist
     */
    void onEpochChange(EpochChange change, Map<RoomId, RoomHead> heads);
  }

  private final Database database;
  private volatile long current = EpochChange.NO_EPOCH;
  private @Nullable Listener listener;

  public DatabaseEpochs(Database database) {
    this.database = database;
  }

  /** Starts tracking. Call it after the migrations. Blocking and idempotent. */
  public void start() {
    database.pool().onConnect(this::tryRefresh);
    database.autocommit("start_epoch", this::tryRefresh);
  }

  /** Sets the only listener, and passes it the current epoch. */
  public synchronized void listen(Listener newListener) {
    listener = newListener;
    newListener.onEpochChange(EpochChange.none(current), Map.of());
  }

  /** Returns the last epoch that was read, or {@link EpochChange#NO_EPOCH}. Does not block. */
  public long current() {
    return current;
  }

  /** Returns a signal that follows each possible change of the epoch. */
  public ChangeSignal changes() {
    return database.commitMonitor().changes("epochs");
  }

  /** Reads the epoch, and notifies the listener if it has changed. Blocking. */
  public void refresh() {
    database.autocommit(GET_CURRENT.name(), this::refreshOn);
  }

  /** Returns what the database still has of these rooms from an epoch. Blocking. */
  public EpochChange since(long epoch, Collection<RoomId> rooms) {
    return database.autocommit(
        LIST_SURVIVING.name(), connection -> compare(connection, epoch, rooms).change());
  }

  /**
   * A database that cannot store a new epoch, for example on a full disk, must still serve reads.
   */
  private long tryRefresh(Connection connection) throws SQLException {
    try {
      return refreshOn(connection);
    } catch (SQLException e) {
      // A connection to a standby would stay unchecked after its promotion.
      if (connection.isClosed() || READ_ONLY.equals(e.getSQLState())) {
        throw e;
      }
      LOG.warn(
          "Failed to check whether the database was restored, retrying later: {}", e.getMessage());
      return current;
    }
  }

  private long refreshOn(Connection connection) throws SQLException {
    if (GET_CURRENT.on(connection).single(row -> row.getLong(1)) != current) {
      advance(connection);
    }
    return current;
  }

  private synchronized void advance(Connection connection) throws SQLException {
    Comparison found =
        compare(connection, current, listener == null ? List.of() : listener.rooms());
    if (listener != null && found.change().epoch() != current) {
      listener.onEpochChange(found.change(), found.heads());
    }
    current = found.change().epoch();
  }

  private record Comparison(EpochChange change, Map<RoomId, RoomHead> heads) {}

  /** {@code roomId} is 0 if none of the rooms exists. */
  private record Row(long epoch, boolean isLost, long roomId, RoomHead head, RoomHead surviving) {}

  private static Comparison compare(Connection connection, long epoch, Collection<RoomId> rooms)
      throws SQLException {
    List<Row> rows =
        LIST_SURVIVING
            .on(connection)
            .set("epoch", epoch)
            .setLongs("room_ids", rooms, RoomId::value)
            .all(DatabaseEpochs::readRow);
    Map<RoomId, RoomHead> heads = new HashMap<>();
    Map<RoomId, RoomHead> surviving = new HashMap<>();
    for (Row row : rows) {
      if (row.roomId() != 0) {
        heads.put(new RoomId(row.roomId()), row.head());
        surviving.put(new RoomId(row.roomId()), row.surviving());
      }
    }
    Row first = rows.getFirst();
    return new Comparison(
        epoch == EpochChange.NO_EPOCH
            ? EpochChange.none(first.epoch())
            : new EpochChange(first.epoch(), first.isLost(), surviving),
        heads);
  }

  private static Row readRow(ResultSet row) throws SQLException {
    return new Row(
        row.getLong("epoch"),
        row.getBoolean("is_lost"),
        row.getLong("room_id"),
        new RoomHead(row.getLong("last_seq"), row.getLong("last_rev")),
        new RoomHead(row.getLong("surviving_seq"), row.getLong("surviving_rev")));
  }
}
