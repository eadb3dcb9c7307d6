package io.kodama.app;

import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.RemoteMoves;
import io.kodama.core.store.RemoteMoves.Step;
import io.kodama.core.store.RemoteMoves.Way;
import io.kodama.core.store.postgres.PostgresRemoteMoves;
import io.kodama.platform.config.Config;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.StartFailure;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Migrates an installation's messages between PostgreSQL and Cassandra and verifies the result.
 * Works whether or not the servers are running. Progress is kept if it is interrupted.
 */
public final class HistoryMove {

  /** Later rounds migrate the messages that servers wrote during earlier ones. */
  private static final int MOST_ROUNDS = 5;

  private final RemoteMoves moves;
  private final Way way;
  private final Progress progress;

  HistoryMove(RemoteMoves moves, Way way, Consumer<String> progress) {
    this.moves = moves;
    this.way = way;
    this.progress = new Progress(progress);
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
      throws StartFailure {
    if (config.cassandra().isEmpty()) {
      throw new StartFailure(
          "messages move between PostgreSQL and cassandra.nodes: set it, here and at the servers");
    }
    if (config.cassandra().get().takesNew() != toCassandra) {
      throw new StartFailure(
          "new messages still go to the other place: set cassandra.takes-new to %s here and at the servers first"
              .formatted(toCassandra));
    }
    Way way = toCassandra ? Way.OUT : Way.BACK;
    RemoteMoves moves = new PostgresRemoteMoves(installation.stores().database());
    try {
      progress.accept("About %,d messages to move.".formatted(moves.left(way)));
      return new HistoryMove(moves, way, progress).run();
    } catch (StoreUnavailableException e) {
      throw new StartFailure(
          "messages cannot be moved now (%s); what is moved stays: try again"
              .formatted(StartFailure.root(e)),
          e);
    }
  }

  /** Returns whether every message is at the destination. */
  boolean run() {
    moves.begin(way);
    long moved = 0;
    long last = 0;
    for (int round = 1; round <= MOST_ROUNDS; round++) {
      last = moveAll(moved);
      moved += last;
      if (last == 0) {
        break;
      }
    }
    long lost = new HistoryCheck(moves, progress).look().count();
    progress.say("%,d messages moved, %,d are in neither place.".formatted(moved, lost));
    if (lost > 0) {
      progress.say("What can be done about them is told by: kodama history check");
    }
    if (last > 0) {
      progress.say(
          "Some server still puts new ones where these were: set cassandra.takes-new to %s at all of them, and repeat this."
              .formatted(way == Way.OUT));
      return false;
    }
    if (way == Way.BACK && lost == 0) {
      moves.endUse();
      progress.say("Servers can do without cassandra.nodes now.");
    }
    return lost == 0;
  }

  private long moveAll(long before) {
    long moved = 0;
    @Nullable MessagePlace at = RemoteMoves.START;
    while (at != null) {
      MessagePlace after = at;
      Step step = Retries.of(() -> moves.move(way, after), progress);
      moved += step.messages();
      at = step.next();
      if (progress.isDue()) {
        progress.say(
            "%,d messages moved, about %,d left".formatted(before + moved, moves.left(way)));
      }
    }
    return moved;
  }
}
