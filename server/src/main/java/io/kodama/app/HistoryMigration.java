package io.kodama.app;

import io.kodama.core.store.CassandraSettings;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.TierMigration;
import io.kodama.core.store.TierMigration.Direction;
import io.kodama.core.store.TierMigration.Step;
import io.kodama.core.store.postgres.PostgresTierMigration;
import io.kodama.platform.config.Config;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.StartupException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Migrates an installation's messages between PostgreSQL and Cassandra and verifies the result.
 * Works whether or not the servers are running. Progress is kept if it is interrupted.
 */
public final class HistoryMigration {

  /** Later rounds migrate the messages that servers wrote during earlier ones. */
  private static final int MAX_ROUNDS = 5;

  private final TierMigration migration;
  private final Direction direction;
  private final ProgressReporter progress;

  HistoryMigration(TierMigration migration, Direction direction, Consumer<String> progress) {
    this.migration = migration;
    this.direction = direction;
    this.progress = new ProgressReporter(progress);
  }

  /**
   * Runs the migration.
   *
   * @param toCassandra true to migrate to Cassandra, false to migrate back to PostgreSQL
   * @param progress receives progress messages
   * @return whether every message is at the destination
   */
  public static boolean run(
      Installation installation, Config config, boolean toCassandra, Consumer<String> progress)
      throws StartupException {
    if (config.get(CassandraSettings.GROUP).isEmpty()) {
      throw new StartupException(
          "Moving messages requires cassandra.nodes. Set it for this command and on all servers.");
    }
    if (config.get(CassandraSettings.GROUP).get().takesNew() != toCassandra) {
      throw new StartupException(
          "New messages are still written to the old store. First set cassandra.takes-new to %s for this command and on all servers."
              .formatted(toCassandra));
    }
    Direction direction = toCassandra ? Direction.OUT : Direction.BACK;
    TierMigration migration = new PostgresTierMigration(installation.stores().database());
    try {
      progress.accept("About %,d messages to move.".formatted(migration.countRemaining(direction)));
      return new HistoryMigration(migration, direction, progress).run();
    } catch (StoreUnavailableException e) {
      throw new StartupException(
          "Failed to move messages (%s). Run the command again to continue where it stopped."
              .formatted(StartupException.rootMessage(e)),
          e);
    }
  }

  /** Returns whether every message is at the destination. */
  boolean run() {
    migration.begin(direction);
    long moved = 0;
    long last = 0;
    for (int round = 1; round <= MAX_ROUNDS; round++) {
      last = migrateAll(moved);
      moved += last;
      if (last == 0) {
        break;
      }
    }
    long lost = new HistoryCheck(migration, progress).findLosses().count();
    progress.report("%,d messages moved, %,d missing from both stores.".formatted(moved, lost));
    if (lost > 0) {
      progress.report("For recovery options, run: kodama history check");
    }
    if (last > 0) {
      progress.report(
          "A server still writes new messages to the old store. Set cassandra.takes-new to %s on all servers, and run this command again."
              .formatted(direction == Direction.OUT));
      return false;
    }
    if (direction == Direction.BACK && lost == 0) {
      migration.detachStore();
      progress.report("You can now remove cassandra.nodes from the configuration.");
    }
    return lost == 0;
  }

  private long migrateAll(long before) {
    long moved = 0;
    @Nullable MessagePosition at = TierMigration.START;
    while (at != null) {
      MessagePosition after = at;
      Step step = StoreRetries.retry(() -> migration.move(direction, after), progress);
      moved += step.messages();
      at = step.next();
      if (progress.isDue()) {
        progress.report(
            "%,d messages moved, about %,d left"
                .formatted(before + moved, migration.countRemaining(direction)));
      }
    }
    return moved;
  }
}
