package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures notification latency and throughput. Prints the measurements. The assertions also hold
 * on a loaded machine.
 */
@Tag("long")
class NotifierSpeedIT {

  private static final Duration WAIT = Duration.ofSeconds(5);
  private static final int CONVERSATIONS = 150;
  private static final long PAUSE_NANOS = Duration.ofMillis(10).toNanos();

  private static final int ROOMS = 100;
  private static final int MEMBERS = 200;

  /** Only the last round is measured, after JIT warm-up. */
  private static final int ROUNDS = 3;

  @Test
  void shouldNotifySoonAfterAMessage() {
    try (NotifierFixture fixture = NotifierFixture.started(WAIT, Duration.ofSeconds(10))) {
      List<UserId> people = fixture.people(3 * CONVERSATIONS);
      List<UserId> writers = people.subList(0, CONVERSATIONS);
      List<UserId> live = people.subList(CONVERSATIONS, 2 * CONVERSATIONS);
      List<UserId> away = people.subList(2 * CONVERSATIONS, 3 * CONVERSATIONS);
      fixture.leave(away);
      List<RoomId> toLive = rooms(fixture, writers, live);
      List<RoomId> toAway = rooms(fixture, writers, away);

      Map<RoomId, Long> saidNanos = new HashMap<>();
      for (int i = 0; i < CONVERSATIONS; i++) {
        for (RoomId room : List.of(toLive.get(i), toAway.get(i))) {
          saidNanos.put(room, System.nanoTime());
          fixture.say(room, writers.get(i), "hello");
          LockSupport.parkNanos(PAUSE_NANOS);
        }
      }
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> fixture.service.askedNanos.size() == 2 * CONVERSATIONS);

      Map<RoomId, Long> askedNanos = fixture.service.askedNanos;
      List<Long> afterWait = millis("with a live device", toLive, saidNanos, askedNanos);
      List<Long> atOnce = millis("without a live device", toAway, saidNanos, askedNanos);
      assertThat(afterWait.getFirst()).isGreaterThanOrEqualTo(WAIT.toMillis());
      assertThat(afterWait.getLast()).isLessThan(15_000);
      assertThat(atOnce.get(CONVERSATIONS / 2)).isLessThan(WAIT.toMillis());
    }
  }

  private static List<RoomId> rooms(
      NotifierFixture fixture, List<UserId> writers, List<UserId> readers) {
    List<RoomId> rooms = new ArrayList<>();
    for (int i = 0; i < writers.size(); i++) {
      rooms.add(fixture.room(RoomType.DIRECT, List.of(writers.get(i), readers.get(i))));
    }
    return rooms;
  }

  /**
   * Returns the sorted latencies from before a message was stored until the push service was
   * called.
   */
  private static List<Long> millis(
      String whom, List<RoomId> rooms, Map<RoomId, Long> said, Map<RoomId, Long> asked) {
    List<Long> sorted =
        rooms.stream()
            .map(room -> TimeUnit.NANOSECONDS.toMillis(nanos(asked, room) - nanos(said, room)))
            .sorted()
            .toList();
    System.out.printf(
        "message to push, %s: %d messages, p50 %d ms, p99 %d ms, worst %d ms%n",
        whom,
        sorted.size(),
        sorted.get(sorted.size() / 2),
        sorted.get(sorted.size() * 99 / 100),
        sorted.getLast());
    return sorted;
  }

  private static long nanos(Map<RoomId, Long> times, RoomId room) {
    return Objects.requireNonNull(times.get(room));
  }

  @Test
  void shouldDecideAboutThousandsASecond() throws Exception {
    try (NotifierFixture fixture = NotifierFixture.started(WAIT, Duration.ofSeconds(10))) {
      fixture.stop();
      Decider decider = fixture.decider();
      List<UserId> people = fixture.people(5 * MEMBERS);
      fixture.leave(people);
      int each = ROOMS * (MEMBERS - 1);
      double perSecond = 0;
      for (int round = 1; round <= ROUNDS; round++) {
        for (int i = 0; i < ROOMS; i++) {
          int from = i * MEMBERS % people.size();
          List<UserId> members = people.subList(from, from + MEMBERS);
          fixture.say(fixture.room(RoomType.GROUP, members), members.getFirst(), "hello");
        }
        long began = System.nanoTime();
        decider.decide();
        perSecond = each * 1e9 / (System.nanoTime() - began);
        assertThat(fixture.metrics.scrape())
            .contains(
                "kodama_push_notifications_total{hop=\"decided\",kind=\"fcm\"} %.1f"
                    .formatted((double) round * each));
      }
      System.out.printf(
          "notifications decided: %,.0f a second, %d rooms of %d%n", perSecond, ROOMS, MEMBERS);
      assertThat(perSecond).isGreaterThan(1_000);
    }
  }
}
