package io.kodama.core.gateway.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.SeededProperty;
import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.TestLiveEvents;
import io.kodama.core.protocol.LiveEventFrames;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LiveEventBacklogTest {

  private final LiveEventBacklog queue = new LiveEventBacklog(20);

  private List<String> drain() {
    List<String> drained = new ArrayList<>();
    while (!queue.isEmpty()) {
      drained.add(TestLiveEvents.text(queue.next()));
    }
    return drained;
  }

  @Test
  void shouldKeepRetainedValuesWhenAllTransientEventsAreDropped() {
    LiveEventBacklog full = new LiveEventBacklog(1_000);
    LiveEvent value = TestLiveEvents.last("price", "1");
    full.add(TestLiveEvents.event("heart", "1"));
    full.add(value);

    assertThat(full.dropTransient()).isTrue();
    assertThat(full.dropTransient()).isFalse();
    assertThat(full.next()).isSameAs(value);
    assertThat(full.isEmpty()).isTrue();
    assertThat(full.isClear()).as("nothing to report as missed").isFalse();
  }

  @Test
  void shouldKeepOnlyNewestRetainedEventAtItsLatestPosition() {
    queue.add(TestLiveEvents.last("price", "1"));
    queue.add(TestLiveEvents.event("heart", "2"));
    queue.add(TestLiveEvents.last("price", "3"));
    assertThat(drain()).containsExactly("heart=2", "price=3");
  }

  @Test
  void shouldDropOldestTransientEventsAndReportCount() {
    for (int i = 0; i < 9; i++) {
      queue.add(TestLiveEvents.event("n", "{" + i + "}"));
    }
    assertThat(drain()).containsExactly("n={5,\"missed\":5}", "n={6}", "n={7}", "n={8}");
    assertThat(queue.isClear()).isTrue();
  }

  @Test
  void shouldDiscardEventsOfUnwatchedRoom() {
    queue.add(TestLiveEvents.event("heart", "1"));
    queue.add(TestLiveEvents.last("price", "1"));
    queue.removeRoom(TestLiveEvents.ROOM);
    assertThat(queue.isClear()).isTrue();
    queue.add(TestLiveEvents.event("heart", "2"));
    assertThat(drain()).containsExactly("heart=2");
  }

  @Test
  void shouldCarryOverTheCountOfADroppedEvent() {
    queue.add(LiveEventFrames.addMissed(TestLiveEvents.event("n", "{0}"), 7));
    for (int i = 1; i < 5; i++) {
      queue.add(TestLiveEvents.event("n", "{" + i + "}"));
    }
    assertThat(drain()).containsExactly("n={1,\"missed\":8}", "n={2}", "n={3}", "n={4}");
  }

  @Test
  void shouldAddToTheCountThatAnEventAlreadyCarries() {
    queue.add(TestLiveEvents.event("n", "{0}"));
    queue.add(LiveEventFrames.addMissed(TestLiveEvents.event("n", "{1}"), 9));
    assertThat(drain()).containsExactly("n={1,\"missed\":10}");
  }

  @Test
  void shouldReportADropOnTheNextEventThatBypassesTheQueue() {
    queue.add(TestLiveEvents.event("n", "{larger than the whole queue}"));
    assertThat(TestLiveEvents.text(queue.withMissed(TestLiveEvents.event("n", "{1}"))))
        .isEqualTo("n={1,\"missed\":1}");
    assertThat(queue.isClear()).isTrue();
  }

  /** A room's queue feeds the queue of each connection, and both may drop events. */
  @Test
  void shouldAccountForEveryEventAcrossTwoQueues() {
    SeededProperty.check(
        random -> {
          LiveEventBacklog room = new LiveEventBacklog(60);
          LiveEventBacklog connection = new LiveEventBacklog(60);
          int sent = 0;
          long accounted = 0;
          for (int step = 0; step < 300 || !room.isEmpty() || !connection.isEmpty(); step++) {
            int action = random.nextInt(7);
            if (action < 4 && step < 300) {
              room.add(TestLiveEvents.event("n", "{" + sent++ + "}"));
            } else if (action < 6 && !room.isEmpty()) {
              connection.add(room.next());
            } else if (!connection.isEmpty()) {
              LiveEvent event = connection.next();
              accounted += event.missed();
              String missed = event.missed() == 0 ? "" : ",\"missed\":" + event.missed();
              assertThat(TestLiveEvents.text(event)).isEqualTo("n={" + accounted++ + missed + "}");
            }
          }
          assertThat(accounted).isEqualTo(sent);
        });
  }
}
