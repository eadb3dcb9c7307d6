package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.RoomHead;
import io.kodama.feature.notifications.GracePeriodTracker.PendingRoom;
import io.kodama.feature.notifications.store.MessageConsumer.Backlog;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class GracePeriodTrackerTest {

  private static final RoomId ROOM = new RoomId(5);
  private final GracePeriodTracker firstSeen = new GracePeriodTracker(Duration.ofSeconds(5));

  private List<PendingRoom> pollAt(double seconds, long decided, long last) {
    return firstSeen.update(List.of(behind(decided, last, 0)), (long) (seconds * 1e9));
  }

  private static Backlog behind(long decided, long last, long rev) {
    return new Backlog(ROOM, new RoomHead(decided, 0), new RoomHead(last, rev));
  }

  private static PendingRoom range(long decided, long dueSeq, long last) {
    return new PendingRoom(behind(decided, last, 0), dueSeq);
  }

  @Test
  void shouldDelayEachMessageFromWhenItWasFirstSeen() {
    assertThat(pollAt(100, 0, 1)).containsExactly(range(0, 0, 1));
    assertThat(pollAt(103, 0, 3)).containsExactly(range(0, 0, 3));
    assertThat(pollAt(104.9, 0, 3)).isEmpty();

    assertThat(pollAt(105, 0, 4)).containsExactly(range(0, 1, 4));
    assertThat(pollAt(106, 1, 4)).isEmpty();
    assertThat(pollAt(108, 1, 4)).containsExactly(range(1, 3, 4));
    assertThat(pollAt(110, 3, 4)).containsExactly(range(3, 4, 4));
  }

  @Test
  void shouldReturnUndecidedRangeAgain() {
    pollAt(100, 0, 2);

    assertThat(pollAt(105, 0, 2)).containsExactly(range(0, 2, 2));
    assertThat(pollAt(105.2, 0, 2)).containsExactly(range(0, 2, 2));
  }

  @Test
  void shouldReturnChangesImmediately() {
    assertThat(firstSeen.update(List.of(behind(2, 2, 1)), 0))
        .containsExactly(new PendingRoom(behind(2, 2, 1), 2));
    assertThat(pollAt(1, 2, 3)).containsExactly(range(2, 2, 3));
  }

  @Test
  void shouldForgetDecidedRooms() {
    pollAt(100, 0, 2);
    firstSeen.update(List.of(), 105_000_000_000L);

    assertThat(pollAt(106, 2, 3)).containsExactly(range(2, 2, 3));
    assertThat(pollAt(107, 2, 3)).isEmpty();
    assertThat(pollAt(111, 2, 3)).containsExactly(range(2, 3, 3));
  }
}
