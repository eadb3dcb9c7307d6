package io.kodama.app;

import io.kodama.core.api.CoreStores;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.NewerSchemaException;
import io.kodama.platform.db.OutdatedSchemaException;
import io.kodama.platform.db.SchemaMigrator;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.db.UnsupportedUpgradeException;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.runtime.StartupException;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects to the database, waits until it is reachable, and migrates its schema. */
public final class DatabaseStartup {

  /** For a command that stores no messages. */
  public static final LongSupplier NO_IDS =
      () -> {
        throw new IllegalStateException("This command does not store messages");
      };

  private static final Logger LOG = LoggerFactory.getLogger(DatabaseStartup.class);
  private static final String PARTITIONS = "ingest.partitions";

  private DatabaseStartup() {}

  /**
   * Opens the database and brings its schema up to date.
   *
   * @param timeout how long to wait for a database that does not answer yet
   * @param ids ids for new messages
   */
  public static CoreStores open(DbConfig config, Duration timeout, LongSupplier ids)
      throws StartupException {
    return open(config, timeout, ids, schema -> {});
  }

  /** Runs before a schema migration. */
  public interface BeforeMigration {
    /**
     * @param schema the current schema version
     * @throws StartupException to prevent the migration
     */
    void run(String schema) throws StartupException;
  }

  /** Opens the database, and runs a hook before it migrates an existing schema. */
  public static CoreStores open(
      DbConfig config, Duration timeout, LongSupplier ids, BeforeMigration beforeMigration)
      throws StartupException {
    return open(new ChatDatabase(config), config, timeout, ids, beforeMigration);
  }

  /** Migrates through a new pool, and closes it on failure. */
  static CoreStores open(
      ChatDatabase database,
      DbConfig config,
      Duration timeout,
      LongSupplier ids,
      BeforeMigration beforeMigration)
      throws StartupException {
    try {
      await(
          config,
          timeout,
          () -> {
            new SchemaMigrator(database).migrate(schema -> runUnchecked(beforeMigration, schema));
            return true;
          });
    } catch (StartupException | RuntimeException e) {
      database.close();
      throw e;
    }
    return CoreStores.on(database, ids);
  }

  /** Returns whether a server has ever started on this data. */
  static boolean wasUsed(ChatDatabase database) {
    return database.installation().find(PARTITIONS).isPresent();
  }

  /** Checks that the number of partitions has not changed since the first start. */
  public static void requirePartitionCount(ChatDatabase database, int partitions)
      throws StartupException {
    String kept = database.installation().getOrSet(PARTITIONS, String.valueOf(partitions));
    if (!kept.equals(String.valueOf(partitions))) {
      throw new StartupException(
          "%s is %d, but this installation was created with %s. Changing it would break message ordering, so set it back to %s."
              .formatted(PARTITIONS, partitions, kept, kept));
    }
  }

  /** Repeats a step while the database is unavailable or waits for its owner's migration. */
  static <T> T await(DbConfig config, Duration timeout, Supplier<T> step) throws StartupException {
    Backoff backoff =
        new Backoff(Duration.ofMillis(200), Duration.ofSeconds(1), RandomGenerator.getDefault());
    long deadline = System.nanoTime() + timeout.toNanos();
    String awaited = "";
    while (true) {
      String what;
      try {
        return step.get();
      } catch (UncheckedStartFailure e) {
        throw e.failure;
      } catch (NewerSchemaException | UnsupportedUpgradeException e) {
        throw new StartupException(String.valueOf(e.getMessage()), e);
      } catch (OutdatedSchemaException e) {
        if (System.nanoTime() - deadline > 0) {
          throw new StartupException(String.valueOf(e.getMessage()), e);
        }
        what = "kodama migrate to be run on";
      } catch (StoreUnavailableException e) {
        if (System.nanoTime() - deadline > 0) {
          throw StartupException.unreachable(
              "PostgreSQL", withoutParameters(config.url()), "db.url", e);
        }
        what = "PostgreSQL at";
      }
      if (!what.equals(awaited)) {
        LOG.info("Waiting for {} {}", what, withoutParameters(config.url()));
        awaited = what;
      }
      StartupException.pause(backoff.next());
    }
  }

  /** Wraps a checked exception that is thrown during the migration. */
  private static final class UncheckedStartFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final StartupException failure;

    UncheckedStartFailure(StartupException failure) {
      super(failure);
      this.failure = failure;
    }
  }

  private static void runUnchecked(BeforeMigration beforeMigration, String schema) {
    try {
      beforeMigration.run(schema);
    } catch (StartupException e) {
      throw new UncheckedStartFailure(e);
    }
  }

  /** Parameters of the URL may hold a password. */
  private static String withoutParameters(String url) {
    int parameters = url.indexOf('?');
    return parameters < 0 ? url : url.substring(0, parameters);
  }
}
