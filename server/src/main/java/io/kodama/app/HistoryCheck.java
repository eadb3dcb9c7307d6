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
 * Looks whether every message is in PostgreSQL or in Cassandra, and gives up those that are in
 * neither when told how many they are. While the servers run or not.
 */
public final class HistoryCheck {

  private final RemoteMoves moves;
  private final Progress progress;

  HistoryCheck(RemoteMoves moves, Progress progress) {
    this.moves = moves;
    this.progress = progress;
  }

  /**
   * @param toGiveUp how many the administrator knows to be lost. With nodes or a keyspace that are
   *     not the servers', all seem so: nothing is given up unless the number is right.
   * @return whether every room can be read to its beginning now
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
   * @param firsts the first lost place of each look that found some
   */
  record Losses(long count, List<MessagePlace> firsts, long outdatedRooms) {}

  /** Names what is lost too. */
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
   * A line for each run.
   *
   * @param lost of one room, ascending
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
