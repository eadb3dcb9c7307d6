package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.jobs.TestJobs;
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
      List<UserId> users = fixture.createUsers(3 * CONVERSATIONS);
      List<UserId> writers = users.subList(0, CONVERSATIONS);
      List<UserId> live = users.subList(CONVERSATIONS, 2 * CONVERSATIONS);
      List<UserId> offline = users.subList(2 * CONVERSATIONS, 3 * CONVERSATIONS);
      fixture.disconnect(offline);
      List<RoomId> toLive = rooms(fixture, writers, live);
      List<RoomId> toOffline = rooms(fixture, writers, offline);

      Map<RoomId, Long> sentNanos = new HashMap<>();
      for (int i = 0; i < CONVERSATIONS; i++) {
        for (RoomId room : List.of(toLive.get(i), toOffline.get(i))) {
          sentNanos.put(room, System.nanoTime());
          fixture.send(room, writers.get(i), "hello");
          LockSupport.parkNanos(PAUSE_NANOS);
        }
      }
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> fixture.service.firstSentNanos.size() == 2 * CONVERSATIONS);

      Map<RoomId, Long> askedNanos = fixture.service.firstSentNanos;
      List<Long> afterWait = latenciesMillis("with a live device", toLive, sentNanos, askedNanos);
      List<Long> atOnce =
          latenciesMillis("without a live device", toOffline, sentNanos, askedNanos);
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
  private static List<Long> latenciesMillis(
      String label, List<RoomId> rooms, Map<RoomId, Long> sentAt, Map<RoomId, Long> pushedAt) {
    List<Long> sorted =
        rooms.stream()
            .map(room -> TimeUnit.NANOSECONDS.toMillis(nanos(pushedAt, room) - nanos(sentAt, room)))
            .sorted()
            .toList();
    System.out.printf(
        "message to push, %s: %d messages, p50 %d ms, p99 %d ms, worst %d ms%n",
        label,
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
  void shouldDecideThousandsOfNotificationsPerSecond() throws Exception {
    try (NotifierFixture fixture = NotifierFixture.started(WAIT, Duration.ofSeconds(10))) {
      fixture.stop();
      NotificationPlanner decider = fixture.decider();
      List<UserId> users = fixture.createUsers(5 * MEMBERS);
      fixture.disconnect(users);
      int each = ROOMS * (MEMBERS - 1);
      double perSecond = 0;
      for (int round = 1; round <= ROUNDS; round++) {
        for (int i = 0; i < ROOMS; i++) {
          int from = i * MEMBERS % users.size();
          List<UserId> members = users.subList(from, from + MEMBERS);
          fixture.send(fixture.room(RoomType.GROUP, members), members.getFirst(), "hello");
        }
        long began = System.nanoTime();
        decider.plan(TestJobs.unguarded());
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
