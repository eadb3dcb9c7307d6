package io.kodama.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.rules.SlowModeTracker.Post;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SlowModeTrackerTest {
  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private final SlowModeTracker tracker = new SlowModeTracker();

  private static Post post(long user, long client, long second) {
    return new Post(
        new MessageKey(new RoomId(1), new UserId(user), new UUID(0, client)),
        Instant.ofEpochSecond(second));
  }

  @Test
  void shouldNotRestartIntervalForRetriesOrRejections() {
    assertThat(tracker.tryAcquire(post(1, 1, 0), INTERVAL)).isNull();
    assertThat(tracker.tryAcquire(post(1, 1, 5), INTERVAL)).isNull();
    tracker.release(post(1, 1, 5));
    assertThat(tracker.tryAcquire(post(1, 2, 7), INTERVAL)).hasSeconds(3);
    assertThat(tracker.tryAcquire(post(1, 2, 10), INTERVAL)).isNull();
    tracker.record(post(1, 1, 0));
    assertThat(tracker.tryAcquire(post(1, 3, 11), INTERVAL)).hasSeconds(9);
  }

  @Test
  void shouldForgetOldestMemberWhenFull() {
    for (int user = 1; user <= SlowModeTracker.CAPACITY + 1; user++) {
      tracker.record(post(user, 1, 0));
    }
    assertThat(tracker.tryAcquire(post(2, 2, 1), INTERVAL)).hasSeconds(9);
    assertThat(tracker.tryAcquire(post(1, 2, 1), INTERVAL)).isNull();
  }
}
