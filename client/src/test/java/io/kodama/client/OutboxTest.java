package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.frame.NewPost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutboxTest {

  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private final Random random = new Random(7);
  private Outbox outbox = outbox(1_000, 64, 1);

  @Test
  void shouldSendOneMessagePerRoomAtATime() {
    UUID first = add("a", "1");
    UUID second = add("a", "2");

    assertThat(next(0)).isEqualTo(first);
    assertThat(next(0)).isNull();

    outbox.remove(first);
    assertThat(next(0)).isEqualTo(second);
  }

  @Test
  void shouldSendOldestMessageAcrossRoomsFirst() {
    UUID a1 = add("a", "1");
    UUID b1 = add("b", "1");
    UUID a2 = add("a", "2");
    UUID c1 = add("c", "1");

    assertThat(List.of(take(0), take(0), take(0))).containsExactly(a1, b1, c1);
    outbox.remove(a1);
    outbox.remove(c1);
    add("c", "2");
    assertThat(next(0)).isEqualTo(a2);
  }

  @Test
  void shouldRespectInFlightLimit() {
    outbox = outbox(1_000, 2, 1);
    UUID first = add("a", "1");
    add("b", "1");
    UUID third = add("c", "1");
    take(0);
    take(0);

    assertThat(next(0)).isNull();
    assertThat(outbox.deadline()).isEqualTo(Outbox.NEVER);

    outbox.remove(first);
    assertThat(next(0)).isEqualTo(third);
  }

  @Test
  void shouldPauseRoomForRequestedDelayWhenBusy() {
    UUID a1 = add("a", "1");
    UUID a2 = add("a", "2");
    UUID b1 = add("b", "1");
    take(0);
    outbox.postpone(a1, Duration.ofSeconds(3), false, 0);

    assertThat(next(0)).isEqualTo(b1);
    assertThat(next(3 * SECOND)).isNull();
    assertThat(outbox.deadline()).isGreaterThan(3 * SECOND).isLessThan(4 * SECOND);
    assertThat(next(4 * SECOND)).isEqualTo(a1);
    outbox.remove(a1);
    assertThat(next(4 * SECOND)).isEqualTo(a2);
  }

  @Test
  void shouldPauseAllRoomsWhenRateLimited() {
    UUID a1 = add("a", "1");
    UUID b1 = add("b", "1");
    take(0);
    outbox.postpone(a1, Duration.ofSeconds(3), true, 0);

    assertThat(next(3 * SECOND)).isNull();
    assertThat(List.of(take(4 * SECOND), take(4 * SECOND))).containsExactly(a1, b1);
  }

  @Test
  void shouldIncreaseBackoffWithEachRejection() {
    UUID id = add("a", "1");
    long now = 0;
    long longest = 0;
    for (int i = 0; i < 30; i++) {
      assertThat(next(now)).isEqualTo(id);
      outbox.postpone(id, Duration.ZERO, false, now);
      longest = Math.max(longest, outbox.deadline() - now);
      now = outbox.deadline();
    }

    assertThat(longest).isGreaterThan(5 * SECOND).isLessThanOrEqualTo(10 * SECOND + 1_000_000);
  }

  @Test
  void shouldResendInOrderAfterDisconnect() {
    outbox = outbox(1_000, 64, 3);
    List<UUID> ids = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      ids.add(add(i % 2 == 0 ? "a" : "b", "" + i));
    }
    for (int i = 0; i < 6; i++) {
      take(0);
    }
    outbox.remove(ids.get(2));
    outbox.onDisconnected();

    List<UUID> again = new ArrayList<>();
    for (UUID id = next(0); id != null; id = next(0)) {
      again.add(id);
      outbox.remove(id);
    }
    ids.remove(2);
    assertThat(again).isEqualTo(ids);
  }

  @Test
  void shouldAcceptAckForMessageAwaitingRetry() {
    UUID a1 = add("a", "1");
    UUID a2 = add("a", "2");
    take(0);
    outbox.postpone(a1, Duration.ofSeconds(3), false, 0);

    assertThat(outbox.remove(a1)).isNotNull();
    assertThat(outbox.remove(a1)).isNull();
    assertThat(next(4 * SECOND)).isEqualTo(a2);
    outbox.remove(a2);
    assertThat(outbox.size()).isZero();
    assertThat(next(9 * SECOND)).isNull();
    assertThat(outbox.deadline()).isEqualTo(Outbox.NEVER);
  }

  @Test
  void shouldAssignNewSendIdToEachAttempt() {
    UUID id = add("a", "1");
    assertThat(outbox.oldestSendId()).isZero();
    take(0);
    long first = outbox.oldestSendId();
    outbox.postpone(id, Duration.ZERO, false, 0);
    assertThat(outbox.oldestSendId()).isZero();
    take(SECOND);

    assertThat(outbox.oldestSendId()).isGreaterThan(first);
  }

  @Test
  void shouldAcceptLoadedMessagesBeyondCapacity() {
    outbox = outbox(2, 64, 1);
    outbox.addLoaded(NewPost.to("a", "old"));
    assertThat(outbox.isFull()).isFalse();
    outbox.addLoaded(NewPost.to("a", "old"));
    outbox.addLoaded(NewPost.to("a", "old"));
    assertThat(outbox.isFull()).isTrue();
    assertThat(outbox.size()).isEqualTo(3);
  }

  /**
   * For any mix of acks, rejections and disconnects, no message is lost, duplicated or reordered.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16})
  void shouldPreserveRoomOrderUnderRandomFaults(long seed) {
    Random faultRandom = new Random(seed);
    outbox = outbox(1_000, 1 + faultRandom.nextInt(6), 1);
    Map<String, List<UUID>> added = new HashMap<>();
    Map<String, List<UUID>> acked = new HashMap<>();
    List<NewPost> inFlight = new ArrayList<>();
    long now = 0;
    int toAdd = 200;
    while (toAdd > 0 || outbox.size() > 0) {
      if (toAdd > 0 && faultRandom.nextInt(3) == 0) {
        String room = "r" + faultRandom.nextInt(5);
        added.computeIfAbsent(room, r -> new ArrayList<>()).add(add(room, "" + toAdd--));
      }
      NewPost next = outbox.next(now);
      if (next != null) {
        assertThat(inFlight).noneMatch(other -> other.roomId().equals(next.roomId()));
        inFlight.add(next);
      }
      if (!inFlight.isEmpty() && faultRandom.nextInt(2) == 0) {
        NewPost answered = inFlight.remove(faultRandom.nextInt(inFlight.size()));
        if (faultRandom.nextInt(3) == 0) {
          Duration after = Duration.ofMillis(faultRandom.nextInt(500));
          outbox.postpone(answered.clientId(), after, faultRandom.nextInt(4) == 0, now);
        } else {
          outbox.remove(answered.clientId());
          acked.computeIfAbsent(answered.roomId(), r -> new ArrayList<>()).add(answered.clientId());
        }
      }
      if (faultRandom.nextInt(50) == 0) {
        inFlight.clear();
        outbox.onDisconnected();
      }
      long deadline = outbox.deadline();
      now =
          next == null && deadline != Outbox.NEVER && faultRandom.nextBoolean()
              ? deadline
              : now + 1000;
    }
    assertThat(acked).isEqualTo(added);
  }

  private Outbox outbox(int maxPending, int maxInFlight, int maxInFlightPerRoom) {
    return new Outbox(
        new ClientSettings.Limits(maxPending, maxInFlight, maxInFlightPerRoom, 1), random);
  }

  private UUID add(String roomId, String content) {
    UUID id = UUID.randomUUID();
    outbox.add(NewPost.to(roomId, content).withClientId(id), new CompletableFuture<>());
    return id;
  }

  private UUID take(long now) {
    UUID id = next(now);
    assertThat(id).isNotNull();
    return Objects.requireNonNull(id);
  }

  private @Nullable UUID next(long now) {
    NewPost message = outbox.next(now);
    return message == null ? null : message.clientId();
  }
}
