package io.kodama.app;

import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.RemoteMoves;
import io.kodama.core.store.RemoteMoves.Look;
import io.kodama.core.store.postgres.PostgresRemoteMoves;
import io.kodama.platform.config.Config;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.StartFailure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that every message is in PostgreSQL or Cassandra. Messages in neither are marked as
 * deleted if the administrator confirms their number. Works whether or not the servers are running.
 */
public final class HistoryCheck {

  private final RemoteMoves moves;
  private final Progress progress;

  HistoryCheck(RemoteMoves moves, Progress progress) {
    this.moves = moves;
    this.progress = progress;
  }

  /**
   * Runs the check.
   *
   * @param toGiveUp the number of messages that the administrator confirms as lost. With the wrong
   *     nodes or keyspace all messages appear lost, so nothing changes unless this number matches.
   * @return whether the full history of every room is now readable
   */
  public static boolean run(
      Installation installation, Config config, OptionalLong toGiveUp, Consumer<String> lines)
      throws StartFailure {
    if (config.cassandra().isEmpty()) {
      throw new StartFailure(
          "this compares PostgreSQL with cassandra.nodes, which is not set: all messages are in"
              + " PostgreSQL");
    }
    try {
      return new HistoryCheck(
              new PostgresRemoteMoves(installation.stores().database()), new Progress(lines))
          .run(toGiveUp, installation.ids());
    } catch (StoreUnavailableException e) {
      throw new StartFailure(
          "messages cannot be compared now (%s): try again".formatted(StartFailure.root(e)), e);
    }
  }

  boolean run(OptionalLong toGiveUp, LongSupplier ids) {
    Losses losses = look();
    long lost = losses.count();
    if (losses.outdatedRooms() > 0) {
      progress.say(
          "Rooms in which edits, deletions or reactions are undone: %,d. Only a later backup of"
                  .formatted(losses.outdatedRooms())
              + " Cassandra has them.");
    }
    if (lost == 0) {
      progress.say("Every message is there.");
      return true;
    }
    if (!toGiveUp.equals(OptionalLong.of(lost))) {
      progress.say("Messages in neither place: %,d. Nothing was changed.".formatted(lost));
      progress.say("If no backup of Cassandra has them, repeat this with --give-up " + lost + ".");
      return false;
    }
    long givenUp = 0;
    for (MessagePlace first : losses.firsts()) {
      givenUp += moves.giveUp(first, ids, Instant.now());
      if (progress.isDue()) {
        progress.say("%,d of %,d given up".formatted(givenUp, lost));
      }
    }
    progress.say("Messages given up: %,d. People see them as deleted.".formatted(givenUp));
    return true;
  }

  /**
   * @param firsts the first lost position of each batch that had losses
   */
  record Losses(long count, List<MessagePlace> firsts, long outdatedRooms) {}

  /** Scans all messages and reports the lost ones. */
  Losses look() {
    List<MessagePlace> firsts = new ArrayList<>();
    long seen = 0;
    long lost = 0;
    long outdated = 0;
    @Nullable MessagePlace at = RemoteMoves.START;
    while (at != null) {
      MessagePlace after = at;
      Look look = Retries.of(() -> moves.look(after), progress);
      seen += look.step().messages();
      lost += look.lost().size();
      look.lost().stream().findFirst().ifPresent(firsts::add);
      if (look.outdated().isPresent()) {
        outdated++;
        progress.say(
            "changes of room %s are missing in Cassandra".formatted(look.outdated().get()));
      }
      name(look.lost());
      at = look.step().next();
      if (progress.isDue()) {
        progress.say("%,d messages compared".formatted(seen));
      }
    }
    return new Losses(lost, firsts, outdated);
  }

  /**
   * Prints one line per contiguous range.
   *
   * @param lost positions in one room, in ascending order
   */
  private void name(List<MessagePlace> lost) {
    int first = 0;
    for (int i = 0; i < lost.size(); i++) {
      MessagePlace last = lost.get(i);
      if (i + 1 == lost.size() || lost.get(i + 1).seq() != last.seq() + 1) {
        progress.say(
            first == i
                ? "message %d of room %s is in neither place".formatted(last.seq(), last.roomId())
                : "messages %d to %d of room %s are in neither place"
                    .formatted(lost.get(first).seq(), last.seq(), last.roomId()));
        first = i + 1;
      }
    }
  }
}
