package io.kodama.core.gateway.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Seeds;
import io.kodama.core.live.Events;
import io.kodama.core.live.LiveEvent;
import io.kodama.core.protocol.EventFrames;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class UntoldTest {

  private final Untold untold = new Untold(20);

  private List<String> all() {
    List<String> told = new ArrayList<>();
    while (!untold.isEmpty()) {
      told.add(Events.text(untold.next()));
    }
    return told;
  }

  @Test
  void shouldTellTheNewestOfWhatIsKeptWhereItCameLast() {
    untold.add(Events.last("price", "1"));
    untold.add(Events.event("heart", "2"));
    untold.add(Events.last("price", "3"));
    assertThat(all()).containsExactly("heart=2", "price=3");
  }

  @Test
  void shouldLeaveOutTheOldestOfWhatPassesAndSayHowMany() {
    for (int i = 0; i < 9; i++) {
      untold.add(Events.event("n", "{" + i + "}"));
    }
    assertThat(all()).containsExactly("n={5,\"missed\":5}", "n={6}", "n={7}", "n={8}");
    assertThat(untold.isClear()).isTrue();
  }

  @Test
  void shouldForgetARoomThatIsNotWatchedAnyMore() {
    untold.add(Events.event("heart", "1"));
    untold.add(Events.last("price", "1"));
    untold.forget(Events.ROOM);
    assertThat(untold.isClear()).isTrue();
    untold.add(Events.event("heart", "2"));
    assertThat(all()).containsExactly("heart=2");
  }

  @Test
  void shouldCarryOverTheCountOfADroppedEvent() {
    untold.add(EventFrames.addMissed(Events.event("n", "{0}"), 7));
    for (int i = 1; i < 5; i++) {
      untold.add(Events.event("n", "{" + i + "}"));
    }
    assertThat(all()).containsExactly("n={1,\"missed\":8}", "n={2}", "n={3}", "n={4}");
  }

  @Test
  void shouldAddToTheCountThatAnEventAlreadyCarries() {
    untold.add(Events.event("n", "{0}"));
    untold.add(EventFrames.addMissed(Events.event("n", "{1}"), 9));
    assertThat(all()).containsExactly("n={1,\"missed\":10}");
  }

  @Test
  void shouldReportADropOnTheNextEventThatBypassesTheQueue() {
    untold.add(Events.event("n", "{larger than the whole queue}"));
    assertThat(Events.text(untold.withMissed(Events.event("n", "{1}"))))
        .isEqualTo("n={1,\"missed\":1}");
    assertThat(untold.isClear()).isTrue();
  }

  /** A room's queue feeds the queue of each connection, and both may drop events. */
  @Test
  void shouldAccountForEveryEventAcrossTwoQueues() {
    Seeds.each(
        random -> {
          Untold room = new Untold(60);
          Untold connection = new Untold(60);
          int sent = 0;
          long accounted = 0;
          for (int step = 0; step < 300 || !room.isEmpty() || !connection.isEmpty(); step++) {
            int action = random.nextInt(7);
            if (action < 4 && step < 300) {
              room.add(Events.event("n", "{" + sent++ + "}"));
            } else if (action < 6 && !room.isEmpty()) {
              connection.add(room.next());
            } else if (!connection.isEmpty()) {
              LiveEvent event = connection.next();
              accounted += event.missed();
              String missed = event.missed() == 0 ? "" : ",\"missed\":" + event.missed();
              assertThat(Events.text(event)).isEqualTo("n={" + accounted++ + missed + "}");
            }
          }
          assertThat(accounted).isEqualTo(sent);
        });
  }
}
