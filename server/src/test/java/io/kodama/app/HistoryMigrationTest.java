package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.TierMigration;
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

class HistoryMigrationTest {

  private static final MessagePosition MIDDLE = new MessagePosition(new RoomId(7), 100);

  private final List<String> output = new ArrayList<>();

  /**
   * Takes two steps per round. The first step of each round finds the next of the given message
   * counts.
   */
  private static final class FakeTierMigration implements TierMigration {

    private final Deque<Integer> rounds = new ArrayDeque<>();
    private final List<MessagePosition> lost = new ArrayList<>();
    private int failures;
    private boolean isUsed = true;
    private @Nullable Direction startedDirection;

    FakeTierMigration(Integer... found) {
      rounds.addAll(List.of(found));
    }

    @Override
    public void begin(Direction direction) {
      startedDirection = direction;
    }

    @Override
    public Step move(Direction direction, MessagePosition after) {
      if (failures-- > 0) {
        throw new StoreUnavailableException("no answer", new IllegalStateException("slow"));
      }
      return after.equals(START) ? new Step(rounds.pop(), MIDDLE) : new Step(0, null);
    }

    @Override
    public long countRemaining(Direction direction) {
      return rounds.size();
    }

    @Override
    public Verification verify(MessagePosition after) {
      @Nullable MessagePosition next = after.equals(START) ? MIDDLE : null;
      return new Verification(
          new Step(10, next), after.equals(START) ? List.of() : lost, Optional.empty());
    }

    @Override
    public int markLostAsDeleted(MessagePosition first, LongSupplier ids, Instant now) {
      throw new AssertionError("a move gives up nothing");
    }

    @Override
    public void detachStore() {
      isUsed = false;
    }
  }

  private boolean run(FakeTierMigration migration, TierMigration.Direction direction) {
    return new HistoryMigration(migration, direction, output::add).run();
  }

  @Test
  void shouldContinueUntilAllMessagesAreMigrated() {
    FakeTierMigration migration = new FakeTierMigration(500, 3, 0);

    assertThat(run(migration, TierMigration.Direction.OUT)).isTrue();

    assertThat(output).containsExactly("503 messages moved, 0 missing from both stores.");
    assertThat(migration.isUsed).isTrue();
  }

  @Test
  void shouldRetryAfterStoreTimeout() {
    FakeTierMigration migration = new FakeTierMigration(500, 0);
    migration.failures = 1;

    assertThat(run(migration, TierMigration.Direction.OUT)).isTrue();

    assertThat(output).hasSize(2).first().asString().contains("Retrying", "slow");
  }

  @Test
  void shouldStopUsingRemoteStoreAfterMigratingBack() {
    FakeTierMigration migration = new FakeTierMigration(500, 0);

    assertThat(run(migration, TierMigration.Direction.BACK)).isTrue();

    assertThat(migration.isUsed).isFalse();
    assertThat(migration.startedDirection).isEqualTo(TierMigration.Direction.BACK);
  }

  @Test
  void shouldKeepRemoteStoreWhileAServerStillWritesToIt() {
    FakeTierMigration migration = new FakeTierMigration(500, 9, 9, 9, 9, 9);

    assertThat(run(migration, TierMigration.Direction.BACK)).isFalse();

    assertThat(migration.isUsed).isTrue();
    assertThat(output.getLast()).contains("cassandra.takes-new");
  }

  @Test
  void shouldReportLostMessagesAndKeepRemoteStore() {
    FakeTierMigration migration = new FakeTierMigration(0);
    migration.lost.add(MIDDLE);

    assertThat(run(migration, TierMigration.Direction.BACK)).isFalse();

    assertThat(output).first().asString().contains("Message 100 of room 7");
    assertThat(migration.isUsed).isTrue();
  }
}
