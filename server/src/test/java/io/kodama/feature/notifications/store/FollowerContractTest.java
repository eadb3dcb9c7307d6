package io.kodama.feature.notifications.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.RoomHead;
import io.kodama.feature.notifications.store.Follower.Behind;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Contract for every consumer of committed messages. */
public abstract class FollowerContractTest {

  private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");
  private static final Instant LATER = NOW.plus(Duration.ofMinutes(1));

  protected abstract Follower follower();

  /** Creates a consumed room with the given number of messages. */
  protected abstract RoomId room(int messages);

  /** Changes the first message of a room. */
  protected abstract void change(RoomId room);

  private Optional<Behind> find(RoomId room) {
    return follower().behind().stream().filter(behind -> behind.roomId().equals(room)).findFirst();
  }

  private Behind of(RoomId room) {
    return find(room).orElseThrow();
  }

  private static RoomHead at(long seq, long rev) {
    return new RoomHead(seq, rev);
  }

  @Test
  void shouldTellWhatIsLeftUntilItIsDealtWith() {
    RoomId room = room(3);
    assertThat(of(room)).isEqualTo(new Behind(room, at(0, 0), at(3, 0)));

    follower().advance(Map.of(room, at(2, 0)));
    assertThat(of(room)).isEqualTo(new Behind(room, at(2, 0), at(3, 0)));
    assertThat(of(room).left()).isEqualTo(1);

    follower().advance(Map.of(room, at(3, 0)));
    assertThat(find(room)).isEmpty();
  }

  @Test
  void shouldTellOfChangesToo() {
    RoomId room = room(1);
    follower().advance(Map.of(room, at(1, 0)));
    change(room);
    change(room);

    assertThat(of(room)).isEqualTo(new Behind(room, at(1, 0), at(1, 2)));

    follower().advance(Map.of(room, at(1, 2)));
    assertThat(find(room)).isEmpty();
  }

  @Test
  void shouldNeverMoveBack() {
    RoomId room = room(3);
    change(room);

    follower().advance(Map.of(room, at(2, 1)));
    follower().advance(Map.of(room, at(1, 0)));

    assertThat(of(room).done()).isEqualTo(at(2, 1));
  }

  @Test
  void shouldGiveARoomToOneAtATimeAndToOthersWhenItsTimeIsOver() {
    Behind room = of(room(1));
    Behind other = of(room(1));

    assertThat(follower().take(List.of(room), NOW, LATER)).containsExactly(room.roomId());
    assertThat(follower().take(List.of(room, other), NOW, LATER)).containsExactly(other.roomId());
    assertThat(follower().take(List.of(room), LATER.plusMillis(1), LATER.plusSeconds(9)))
        .containsExactly(room.roomId());
  }

  @Test
  void shouldGiveBackARoomInWhichItMovesOnToWhoKnowsIt() {
    RoomId room = room(2);
    Behind before = of(room);
    follower().take(List.of(before), NOW, LATER);

    follower().advance(Map.of(room, at(1, 0)));

    assertThat(follower().take(List.of(before), NOW, LATER)).as("dealt with meanwhile").isEmpty();
    assertThat(follower().take(List.of(of(room)), NOW, LATER)).containsExactly(room);
  }
}
