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

  private final PresenceWatchlist list = new PresenceWatchlist();

  @Test
  void shouldNotReportStatusThatWatchersAlreadyHave() {
    list.add(List.of(ALICE));
    assertThat(list.update(ONLINE)).isTrue();
    assertThat(list.update(ONLINE)).isFalse();
    list.recordReturned(List.of(ONLINE));
    assertThat(list.update(ONLINE)).isFalse();
    assertThat(list.update(OFFLINE)).isTrue();
  }

  @Test
  void shouldAuditUsersInTurnAndKeepTheirStatus() {
    list.add(List.of(ALICE, BOB));
    list.update(ONLINE);

    for (UserId next : List.of(ALICE, BOB, ALICE)) {
      list.scheduleAudit(1, 0);
      assertThat(list.pollDue(10, 0)).containsExactly(next);
    }
    list.scheduleAudit(10, 0);
    assertThat(list.pollDue(10, 0)).containsExactly(BOB, ALICE);
    assertThat(list.update(ONLINE)).isFalse();
  }

  @Test
  void shouldReportStatusWhenWatcherReceivedDifferentOne() {
    list.add(List.of(ALICE));
    list.update(ONLINE);
    list.recordReturned(List.of(OFFLINE));

    assertThat(list.update(ONLINE)).as("changed and changed back").isTrue();
    assertThat(list.update(ONLINE)).isFalse();
  }

  @Test
  void shouldNotReportInitialStatusUnlessItDiffers() {
    list.add(List.of(ALICE, BOB));
    assertThat(list.updateBaseline(OFFLINE)).isFalse();
    assertThat(list.update(OFFLINE)).isFalse();

    list.recordReturned(List.of(new Status(BOB, true, null)));
    assertThat(list.updateBaseline(new Status(BOB, false, null))).isTrue();
  }

  @Test
  void shouldNotReportUnwatchedUsers() {
    list.add(List.of(ALICE));
    list.remove(List.of(ALICE));
    list.recordReturned(List.of(ONLINE));

    assertThat(list.update(OFFLINE)).isFalse();
    assertThat(list.updateBaseline(OFFLINE)).isFalse();
  }

  @Test
  void shouldCheckOnceAfterDelayFromFirstHint() {
    list.add(List.of(ALICE));
    list.scheduleRefresh(ALICE, 0, DELAY);
    list.scheduleRefresh(ALICE, DELAY.toNanos() / 2, DELAY);
    list.scheduleRefresh(BOB, 0, DELAY);

    assertThat(list.pollDue(10, DELAY.toNanos() - 1)).isEmpty();
    assertThat(list.pollDue(10, DELAY.toNanos())).containsExactly(ALICE);
    assertThat(list.pollDue(10, 10 * DELAY.toNanos())).isEmpty();
  }

  @Test
  void shouldLimitNumberOfDueUsers() {
    list.add(List.of(ALICE, BOB));
    assertThat(list.add(List.of(BOB, new UserId(3)))).containsExactly(new UserId(3));
    list.scheduleRefreshAll(5);

    assertThat(list.pollDue(2, 5)).hasSize(2);
    assertThat(list.pollDue(2, 5)).hasSize(1);
  }
}
