package io.kodama.feature.compliance;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.model.RoomId;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MessageExpiryTest {

  private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");

  /** A store whose rooms each need a given number of expiry steps. */
  private static final class FakeRetentionStore implements RetentionStore {
    private final Map<RoomId, Integer> remainingSteps = new LinkedHashMap<>();
    private final List<Long> done = new ArrayList<>();
    private boolean lockedElsewhere;

    @Override
    public OptionalInt findRetentionDays(RoomId room) {
      return OptionalInt.empty();
    }

    @Override
    public void setRetentionDays(RoomId room, OptionalInt days, Actor by, Instant now) {
      throw new UnsupportedOperationException();
    }

    @Override
    public List<OverdueRoom> listOverdue(int serverDays, Instant now, int limit) {
      return remainingSteps.keySet().stream()
          .map(room -> new OverdueRoom(room, NOW.minus(Duration.ofHours(room.value()))))
          .toList();
    }

    @Override
    public ExpiryResult expire(RoomId room, int serverDays, Instant now) {
      if (lockedElsewhere) {
        return ExpiryResult.TAKEN;
      }
      done.add(room.value());
      return remainingSteps.compute(
                  room, (_, steps) -> steps == null || steps == 1 ? null : steps - 1)
              == null
          ? ExpiryResult.DONE
          : ExpiryResult.MORE;
    }
  }

  private final FakeRetentionStore store = new FakeRetentionStore();
  private final RetentionJob expiry =
      new RetentionJob(
          store, () -> 30, TestJobs.unguarded(), InstantSource.fixed(NOW), new Metrics());

  @Test
  void shouldProcessRoomsRoundRobin() {
    store.remainingSteps.put(new RoomId(9), 4);
    store.remainingSteps.put(new RoomId(2), 1);
    store.remainingSteps.put(new RoomId(1), 2);

    while (expiry.runBatch()) {}

    assertThat(store.done).containsExactly(9L, 2L, 1L, 9L, 1L, 9L, 9L);
    assertThat(expiry.lag()).isZero();
  }

  @Test
  void shouldFinishTheOtherRoomsAndPauseWhileOneIsSkipped() {
    store.remainingSteps.put(new RoomId(9), 1);
    store.remainingSteps.put(new RoomId(2), 2);
    var job =
        new RetentionJob(
            store,
            () -> 30,
            TestJobs.skipping("room 9"::equals),
            InstantSource.fixed(NOW),
            new Metrics());

    assertThat(Stream.generate(job::runBatch).limit(10)).contains(false);
    assertThat(store.done).containsExactly(2L, 2L);
  }

  @Test
  void shouldSkipWorkHeldElsewhereAndReportLag() {
    store.remainingSteps.put(new RoomId(9), 4);
    store.lockedElsewhere = true;

    while (expiry.runBatch()) {}

    assertThat(store.done).isEmpty();
    assertThat(expiry.lag()).isEqualTo(Duration.ofHours(9));
  }

  @Test
  void shouldReturnAfterEachBatch() {
    store.remainingSteps.put(new RoomId(9), 1_000);
    assertThat(expiry.runBatch()).isTrue();

    assertThat(store.done).hasSize(1);
  }
}
