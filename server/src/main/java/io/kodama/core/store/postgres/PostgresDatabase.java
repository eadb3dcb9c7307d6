package io.kodama.core.store.postgres;

import io.kodama.core.store.RemoteMessageStore;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Database.Work;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.SessionSettings;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The chat database: a connection pool, the optional external message store, and the background
 * cleanup. Thread-safe.
 */
public final class PostgresDatabase extends Database {
  /** The timeout for calls to the external store while a transaction holds locks. */
  static final Duration PATIENCE_IN_TRANSACTION =
      SessionSettings.IDLE_IN_TRANSACTION.minusSeconds(1);

  private final Map<String, Work<Boolean>> cleanupTasks = new ConcurrentHashMap<>();
  private volatile @Nullable Sweeper sweeper;
  private volatile @Nullable Remote remote;

  /** Opens the pool. The database does not have to be reachable yet. */
  public PostgresDatabase(DbConfig config) {
    super(config);
  }

  /** Also starts the background cleanup. */
  @Override
  public void migrate(Consumer<String> before) {
    super.migrate(before);
    startSweeper();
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
   * @param takesNew whether new messages are written there; otherwise it is only read
   * @param stay how long a changed message or a message with details remains in the database
   */
  public void keepMessagesIn(RemoteMessageStore store, boolean takesNew, Duration stay) {
    remote = Remote.of(this, store, takesNew, stay);
  }

  /**
   * Returns whether messages may be in an external store, without which the history would have
   * gaps.
   */
  public boolean needsRemoteStore() {
    return autocommit(
        "look whether messages lie elsewhere",
        connection -> {
          try (Query statement = Sql.of("remote", "is_used").on(connection)) {
            return statement.one(row -> row.getBoolean(1)).orElseThrow();
          }
        });
  }

  /** Returns the external store, or null if all messages are in the database. */
  public @Nullable Remote remote() {
    return remote;
  }

  /** Returns the external store with a deadline for one transaction, or null if there is none. */
  public @Nullable Remote remoteInTransaction() {
    Remote elsewhere = remote;
    return elsewhere == null ? null : elsewhere.hurried();
  }

  /** Starts the background cleanup, which needs the current schema. Idempotent. */
  void startSweeper() {
    if (sweeper == null) {
      sweeper = new Sweeper(this, cleanupTasks, InstantSource.system());
    }
  }

  @Override
  protected void beginTransaction(Connection connection) throws SQLException {
    Remote external = remote;
    if (external != null) {
      external.numbers().begin(connection);
    }
  }

  @Override
  public void close() {
    Sweeper running = sweeper;
    if (running != null) {
      running.close();
    }
    Remote external = remote;
    if (external != null) {
      external.store().close();
    }
    super.close();
  }
}
