package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.RemoteMoves;
import io.kodama.model.RoomId;
import io.kodama.platform.db.StoreUnavailableException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HistoryMoveTest {

  private static final MessagePlace MIDDLE = new MessagePlace(new RoomId(7), 100);

  private final List<String> told = new ArrayList<>();

  /**
   * Takes two steps per round. The first step of each round finds the next of the given message
   * counts.
   */
  private static final class Moves implements RemoteMoves {

    private final Deque<Integer> rounds = new ArrayDeque<>();
    private final List<MessagePlace> lost = new ArrayList<>();
    private int failures;
    private boolean isUsed = true;
    private @Nullable Way begun;

    Moves(Integer... found) {
      rounds.addAll(List.of(found));
    }

    @Override
    public void begin(Way way) {
      begun = way;
    }

    @Override
    public Step move(Way way, MessagePlace after) {
      if (failures-- > 0) {
        throw new StoreUnavailableException("no answer", new IllegalStateException("slow"));
      }
      return after.equals(START) ? new Step(rounds.pop(), MIDDLE) : new Step(0, null);
    }

    @Override
    public long left(Way way) {
      return rounds.size();
    }

    @Override
    public Look look(MessagePlace after) {
      @Nullable MessagePlace next = after.equals(START) ? MIDDLE : null;
      return new Look(new Step(10, next), after.equals(START) ? List.of() : lost, Optional.empty());
    }

    @Override
    public int giveUp(MessagePlace first, LongSupplier ids, Instant now) {
      throw new AssertionError("a move gives up nothing");
    }

    @Override
    public void endUse() {
      isUsed = false;
    }
  }

  private boolean run(Moves moves, RemoteMoves.Way way) {
    return new HistoryMove(moves, way, told::add).run();
  }

  @Test
  void shouldGoOnUntilNothingIsLeftToMove() {
    Moves moves = new Moves(500, 3, 0);

    assertThat(run(moves, RemoteMoves.Way.OUT)).isTrue();

    assertThat(told).containsExactly("503 messages moved, 0 are in neither place.");
    assertThat(moves.isUsed).isTrue();
  }

  @Test
  void shouldGoOnAfterAStoreWasSlow() {
    Moves moves = new Moves(500, 0);
    moves.failures = 1;

    assertThat(run(moves, RemoteMoves.Way.OUT)).isTrue();

    assertThat(told).hasSize(2).first().asString().contains("Trying again", "slow");
  }

  @Test
  void shouldLetServersDoWithoutTheStoreOnceAllIsBack() {
    Moves moves = new Moves(500, 0);

    assertThat(run(moves, RemoteMoves.Way.BACK)).isTrue();

    assertThat(moves.isUsed).isFalse();
    assertThat(moves.begun).isEqualTo(RemoteMoves.Way.BACK);
  }

  @Test
  void shouldKeepTheStoreWhileSomeServerStillWritesToIt() {
    Moves moves = new Moves(500, 9, 9, 9, 9, 9);

    assertThat(run(moves, RemoteMoves.Way.BACK)).isFalse();

    assertThat(moves.isUsed).isTrue();
    assertThat(told.getLast()).contains("cassandra.takes-new");
  }

  @Test
  void shouldNameWhatIsLostAndKeepTheStore() {
    Moves moves = new Moves(0);
    moves.lost.add(MIDDLE);

    assertThat(run(moves, RemoteMoves.Way.BACK)).isFalse();

    assertThat(told).first().asString().contains("message 100 of room 7");
    assertThat(moves.isUsed).isTrue();
  }
}
