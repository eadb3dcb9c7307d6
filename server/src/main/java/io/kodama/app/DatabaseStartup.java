package io.kodama.app;

import io.kodama.core.api.CoreStores;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.NewerSchemaException;
import io.kodama.platform.db.OutdatedSchemaException;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.runtime.StartFailure;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects to the database, waits until it is reachable, and migrates its schema. */
public final class DatabaseStartup {

  /** For a command that stores no messages. */
  public static final LongSupplier NO_IDS =
      () -> {
        throw new IllegalStateException("this command stores no messages");
      };

  private static final Logger LOG = LoggerFactory.getLogger(DatabaseStartup.class);
  private static final String PARTITIONS = "ingest.partitions";

  private DatabaseStartup() {}

  /**
   * Opens the database and brings its schema up to date.
   *
   * @param patience how long to wait for a database that does not answer yet
   * @param ids ids for new messages
   */
  public static CoreStores open(DbConfig config, Duration patience, LongSupplier ids)
      throws StartFailure {
    return open(config, patience, ids, schema -> {});
  }

  /** What is done before a schema changes. */
  public interface Precaution {
    /**
     * @param schema the version that it has
     * @throws StartFailure when it may not change
     */
    void take(String schema) throws StartFailure;
  }

  /** The same, with a precaution before the schema of a database that is in use changes. */
  public static CoreStores open(
      DbConfig config, Duration patience, LongSupplier ids, Precaution precaution)
      throws StartFailure {
    PostgresDatabase database = new PostgresDatabase(config);
    try {
      migrate(database, config, patience, precaution);
    } catch (StartFailure | RuntimeException e) {
      database.close();
      throw e;
    }
    return CoreStores.on(database, ids);
  }

  /** Holds the installation to the number of partitions that it began with. */
  public static void keepPartitions(PostgresDatabase database, int partitions) throws StartFailure {
    String kept = database.installationFact(PARTITIONS, String.valueOf(partitions));
    if (!kept.equals(String.valueOf(partitions))) {
      throw new StartFailure(
          "%s is %d, but this installation began with %s, and another number would break the order of messages; set it back to %s"
              .formatted(PARTITIONS, partitions, kept, kept));
    }
  }

  private static void migrate(
      PostgresDatabase database, DbConfig config, Duration patience, Precaution precaution)
      throws StartFailure {
    Backoff backoff =
        new Backoff(Duration.ofMillis(200), Duration.ofSeconds(1), RandomGenerator.getDefault());
    long deadline = System.nanoTime() + patience.toNanos();
    String awaited = "";
    while (true) {
      String what;
      try {
        database.migrate(schema -> takeInside(precaution, schema));
        return;
      } catch (Refused e) {
        throw e.failure;
      } catch (NewerSchemaException e) {
        throw new StartFailure(String.valueOf(e.getMessage()), e);
      } catch (OutdatedSchemaException e) {
        if (System.nanoTime() - deadline > 0) {
          throw new StartFailure(String.valueOf(e.getMessage()), e);
        }
        what = "kodama migrate on";
      } catch (StoreUnavailableException e) {
        if (System.nanoTime() - deadline > 0) {
          throw StartFailure.unreachable(
              "PostgreSQL", withoutParameters(config.url()), "db.url", e);
        }
        what = "PostgreSQL at";
      }
      if (!what.equals(awaited)) {
        LOG.info("waiting for {} {}", what, withoutParameters(config.url()));
        awaited = what;
      }
      StartFailure.pause(backoff.next());
    }
  }

  /** Carries a failure out of the migration. */
  private static final class Refused extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final StartFailure failure;

    Refused(StartFailure failure) {
      super(failure);
      this.failure = failure;
    }
  }

  private static void takeInside(Precaution precaution, String schema) {
    try {
      precaution.take(schema);
    } catch (StartFailure e) {
      throw new Refused(e);
    }
  }

  /** Parameters of the URL may hold a password. */
  private static String withoutParameters(String url) {
    int parameters = url.indexOf('?');
    return parameters < 0 ? url : url.substring(0, parameters);
  }
}
