package io.kodama.core.presence.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.presence.Presence.Status;
import io.kodama.model.UserId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class WatchlistTest {

  private static final UserId ALICE = new UserId(1);
  private static final UserId BOB = new UserId(2);
  private static final Status ONLINE = new Status(ALICE, true, null);
  private static final Status OFFLINE = new Status(ALICE, false, null);
  private static final Duration DELAY = Duration.ofMillis(200);

  private final Watchlist list = new Watchlist();

  @Test
  void shouldFindNoNewsInWhatAllWereTold() {
    list.add(List.of(ALICE));
    assertThat(list.isNews(ONLINE)).isTrue();
    assertThat(list.isNews(ONLINE)).isFalse();
    list.answered(List.of(ONLINE));
    assertThat(list.isNews(ONLINE)).isFalse();
    assertThat(list.isNews(OFFLINE)).isTrue();
  }

  @Test
  void shouldFindNewsForOneWhoWasAnsweredSomethingElseMeanwhile() {
    list.add(List.of(ALICE));
    list.isNews(ONLINE);
    list.answered(List.of(OFFLINE));

    assertThat(list.isNews(ONLINE)).as("there and back again").isTrue();
    assertThat(list.isNews(ONLINE)).isFalse();
  }

  @Test
  void shouldBeginInSilenceUnlessSomethingElseWasAnswered() {
    list.add(List.of(ALICE, BOB));
    assertThat(list.isNewsAtBeginning(OFFLINE)).isFalse();
    assertThat(list.isNews(OFFLINE)).isFalse();

    list.answered(List.of(new Status(BOB, true, null)));
    assertThat(list.isNewsAtBeginning(new Status(BOB, false, null))).isTrue();
  }

  @Test
  void shouldFindNoNewsAboutThoseNotWatched() {
    list.add(List.of(ALICE));
    list.remove(List.of(ALICE));
    list.answered(List.of(ONLINE));

    assertThat(list.isNews(OFFLINE)).isFalse();
    assertThat(list.isNewsAtBeginning(OFFLINE)).isFalse();
  }

  @Test
  void shouldLookOnceAfterTheDelayOfTheFirstHint() {
    list.add(List.of(ALICE));
    list.lookAt(ALICE, 0, DELAY);
    list.lookAt(ALICE, DELAY.toNanos() / 2, DELAY);
    list.lookAt(BOB, 0, DELAY);

    assertThat(list.takeDue(10, DELAY.toNanos() - 1)).isEmpty();
    assertThat(list.takeDue(10, DELAY.toNanos())).containsExactly(ALICE);
    assertThat(list.takeDue(10, 10 * DELAY.toNanos())).isEmpty();
  }

  @Test
  void shouldTakeNoMoreThanAskedFor() {
    list.add(List.of(ALICE, BOB));
    assertThat(list.add(List.of(BOB, new UserId(3)))).containsExactly(new UserId(3));
    list.lookAtAll(5);

    assertThat(list.takeDue(2, 5)).hasSize(2);
    assertThat(list.takeDue(2, 5)).hasSize(1);
  }
}
