package io.kodama.core.intake;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class QueueDelayTest {

  private static final RoomId ROOM = new RoomId(7);
  private static final UserId USER = new UserId(1);
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final long TICK_NANOS = Duration.ofMillis(10).toNanos();

  private long nanos = 42;
  private final QueueDelayAdmissionControl delay =
      new QueueDelayAdmissionControl(1, LIMIT, Duration.ofSeconds(1), () -> nanos);

  /** Admitted drafts that are not stored yet, oldest first. */
  private final Deque<UUID> queue = new ArrayDeque<>();

  private int rejected;

  private boolean send() {
    UUID clientId = UUID.randomUUID();
    boolean isAdmitted = delay.admits(new MessageKey(ROOM, USER, clientId));
    if (isAdmitted) {
      queue.addLast(clientId);
    } else {
      rejected++;
    }
    return isAdmitted;
  }

  private void store() {
    if (!queue.isEmpty()) {
      arrive(queue.removeFirst());
    }
  }

  private void arrive(UUID clientId) {
    delay.onStored(new MessageKey(ROOM, USER, clientId));
  }

  /** Simulates the given time, sending and storing the given numbers of drafts every 10 ms. */
  private void run(Duration time, int sent, int stored) {
    for (long left = time.toNanos(); left > 0; left -= TICK_NANOS) {
      nanos += TICK_NANOS;
      for (int i = 0; i < sent; i++) {
        send();
      }
      for (int i = 0; i < stored; i++) {
        store();
      }
    }
  }

  @Test
  void shouldAdmitEverythingWhileTheStoreKeepsUp() {
    run(Duration.ofMinutes(1), 4, 4);

    assertThat(rejected).isZero();
  }

  @Test
  void shouldBoundQueueUnderFourfoldOverload() {
    run(Duration.ofMinutes(1), 4, 1);
    int maxQueueSize = 0;
    for (int i = 0; i < 60; i++) {
      run(Duration.ofSeconds(1), 4, 1);
      maxQueueSize = Math.max(maxQueueSize, queue.size());
    }

    int storedInLimit = (int) (LIMIT.toNanos() / TICK_NANOS);
    assertThat(maxQueueSize).as("longest queue").isLessThan(5 * storedInLimit);
    assertThat(rejected).as("refused").isPositive();
  }

  @Test
  void shouldAdmitEverythingSoonAfterOverload() {
    run(Duration.ofMinutes(1), 4, 1);
    run(LIMIT.multipliedBy(5), 0, 1);
    rejected = 0;

    run(Duration.ofSeconds(10), 1, 1);

    assertThat(rejected).isZero();
  }

  @Test
  void shouldAdmitWhileStoreIsUnresponsive() {
    run(Duration.ofSeconds(5), 1, 1);

    run(Duration.ofMinutes(10), 1, 0);

    assertThat(rejected).isZero();
  }

  @Test
  void shouldTolerateDraftThatNeverArrives() {
    assertThat(send()).isTrue();
    queue.clear(); // The sender disconnected, and no other connection on this gateway is in the
    // room.
    nanos += LIMIT.multipliedBy(3).toNanos();
    arrive(UUID.randomUUID()); // A message from another gateway.

    for (int i = 0; i < 5; i++) {
      assertThat(send()).as("draft %d", i).isTrue();
    }
  }
}
