package io.kodama.feature.compliance;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.model.RoomId;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class ExpiryTest {

  private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");

  /** A store whose rooms each need a given number of expiry steps. */
  private static final class Work implements RetentionStore {
    private final Map<RoomId, Integer> left = new LinkedHashMap<>();
    private final List<Long> done = new ArrayList<>();
    private boolean taken;

    @Override
    public OptionalInt ruleOf(RoomId room) {
      return OptionalInt.empty();
    }

    @Override
    public void setRule(RoomId room, OptionalInt days, Actor by, Instant now) {
      throw new UnsupportedOperationException();
    }

    @Override
    public List<Overdue> overdue(int serverDays, Instant now, int limit) {
      return left.keySet().stream()
          .map(room -> new Overdue(room, NOW.minus(Duration.ofHours(room.value()))))
          .toList();
    }

    @Override
    public Step expire(RoomId room, int serverDays, Instant now) {
      if (taken) {
        return Step.TAKEN;
      }
      done.add(room.value());
      return left.compute(room, (_, steps) -> steps == null || steps == 1 ? null : steps - 1)
              == null
          ? Step.DONE
          : Step.MORE;
    }
  }

  private final Work work = new Work();
  private final Expiry expiry =
      new Expiry(work, () -> 30, InstantSource.fixed(NOW), new Metrics(), Duration.ZERO);

  @Test
  void shouldLetRoomsTakeTurns() {
    work.left.put(new RoomId(9), 4);
    work.left.put(new RoomId(2), 1);
    work.left.put(new RoomId(1), 2);

    expiry.work();

    assertThat(work.done).containsExactly(9L, 2L, 1L, 9L, 1L, 9L, 9L);
    assertThat(expiry.behind()).isZero();
  }

  @Test
  void shouldLeaveItToWhoIsAtItAndSayHowFarBehindThatIs() {
    work.left.put(new RoomId(9), 4);
    work.taken = true;

    expiry.work();

    assertThat(work.done).isEmpty();
    assertThat(expiry.behind()).isEqualTo(Duration.ofHours(9));
  }

  @Test
  void shouldStopInTheMiddleWhenItIsClosed() {
    work.left.put(new RoomId(9), 1_000);
    expiry.close();

    expiry.work();

    assertThat(work.done).hasSize(1);
  }
}
