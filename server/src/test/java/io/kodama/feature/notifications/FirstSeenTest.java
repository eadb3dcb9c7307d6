package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.RoomHead;
import io.kodama.feature.notifications.FirstSeen.Look;
import io.kodama.feature.notifications.store.Follower.Behind;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class FirstSeenTest {

  private static final RoomId ROOM = new RoomId(5);
  private final FirstSeen sightings = new FirstSeen(Duration.ofSeconds(5));

  private List<Look> at(double seconds, long decided, long last) {
    return sightings.look(List.of(behind(decided, last, 0)), (long) (seconds * 1e9));
  }

  private static Behind behind(long decided, long last, long rev) {
    return new Behind(ROOM, new RoomHead(decided, 0), new RoomHead(last, rev));
  }

  private static Look look(long decided, long ripe, long last) {
    return new Look(behind(decided, last, 0), ripe);
  }

  @Test
  void shouldGiveEachMessageItsTimeFromWhenItWasFirstSeen() {
    assertThat(at(100, 0, 1)).containsExactly(look(0, 0, 1));
    assertThat(at(103, 0, 3)).containsExactly(look(0, 0, 3));
    assertThat(at(104.9, 0, 3)).isEmpty();

    assertThat(at(105, 0, 4)).containsExactly(look(0, 1, 4));
    assertThat(at(106, 1, 4)).isEmpty();
    assertThat(at(108, 1, 4)).containsExactly(look(1, 3, 4));
    assertThat(at(110, 3, 4)).containsExactly(look(3, 4, 4));
  }

  @Test
  void shouldAskAgainForWhatWasNotDecided() {
    at(100, 0, 2);

    assertThat(at(105, 0, 2)).containsExactly(look(0, 2, 2));
    assertThat(at(105.2, 0, 2)).containsExactly(look(0, 2, 2));
  }

  @Test
  void shouldHaveChangesLookedAtAtOnce() {
    assertThat(sightings.look(List.of(behind(2, 2, 1)), 0))
        .containsExactly(new Look(behind(2, 2, 1), 2));
    assertThat(at(1, 2, 3)).containsExactly(look(2, 2, 3));
  }

  @Test
  void shouldForgetWhatIsDecided() {
    at(100, 0, 2);
    sightings.look(List.of(), 105_000_000_000L);

    assertThat(at(106, 2, 3)).containsExactly(look(2, 2, 3));
    assertThat(at(107, 2, 3)).isEmpty();
    assertThat(at(111, 2, 3)).containsExactly(look(2, 3, 3));
  }
}
