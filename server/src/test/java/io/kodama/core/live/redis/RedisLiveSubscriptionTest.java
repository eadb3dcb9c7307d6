package io.kodama.core.live.redis;

import static io.kodama.core.live.TestLiveEvents.ROOM;
import static io.kodama.core.live.TestLiveEvents.event;
import static io.kodama.core.live.TestLiveEvents.last;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.RecordingLiveReceiver;
import io.kodama.core.live.RetainMode;
import io.kodama.core.live.RetainedValues;
import io.kodama.core.live.RetainedValues.Retained;
import io.kodama.core.live.TestLiveEvents;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RedisLiveSubscriptionTest {

  private final RecordingLiveReceiver receiver = new RecordingLiveReceiver();
  private final RedisLiveSubscription room =
      new RedisLiveSubscription(ROOM, "here", receiver, RedisLiveSubscriptionTest::retain);

  private static List<LiveEvent> retain(List<LiveEvent> events) {
    RetainedValues retained = new RetainedValues(10, 1_000);
    events.forEach(event -> retained.apply(event, 0));
    return retained.list(0);
  }

  private void receive(LiveEvent event) {
    room.onMessage(new LiveChannelMessage.Events(List.of(event)));
  }

  private void receiveSnapshot(long mark, LiveEvent... retained) {
    room.onSnapshot(mark, new RoomSnapshot(values(retained), Map.of(), Set.of()));
  }

  @BeforeEach
  void initializeSnapshot() {
    room.beginSnapshot(1);
    room.onMessage(new LiveChannelMessage.Mark(1));
    receiveSnapshot(1);
  }

  @Test
  void shouldHoldBackEventsAfterGapUntilSnapshot() {
    room.markStale();
    room.beginSnapshot(2);
    receive(event("heart", "6"));
    room.onMessage(new LiveChannelMessage.Mark(2));
    receive(event("heart", "7"));
    receiveSnapshot(2, last("price", "5"));

    assertThat(receiver.received()).containsExactly("state [] 0", "state [price=5] 0", "heart=7");
  }

  @Test
  void shouldFlushBufferedEventsBeforeNextSnapshotRequest() {
    room.beginSnapshot(2);
    room.onMessage(new LiveChannelMessage.Mark(2));
    receive(last("price", "5"));
    room.beginSnapshot(3);
    receive(last("price", "6"));
    room.onMessage(new LiveChannelMessage.Mark(3));
    receiveSnapshot(3, last("price", "6"));

    assertThat(receiver.received())
        .containsExactly("state [] 0", "price=5", "price=6", "state [price=6] 0");
  }

  @Test
  void shouldTrackServersSeenWhileSnapshotIsPending() {
    room.beginSnapshot(2);
    room.onMessage(new LiveChannelMessage.Mark(2));
    room.onMessage(new LiveChannelMessage.Count("there", 3));
    receive(TestLiveEvents.event(ROOM, "cursor", "1", RetainMode.HERE, "elsewhere:1"));
    receiveSnapshot(2);

    assertThat(receiver.received()).endsWith("watchers 3", "state [] 3", "cursor=1");
    assertThat(room.remoteServers()).containsExactlyInAnyOrder("there", "elsewhere");
  }

  @Test
  void shouldDeliverNoEventAfterAStateThatIsNewer() {
    awaitOwners("there", "elsewhere");
    receive(event("heart", "1"));
    receive(last("stage", "2"));
    receive(cursor("3"));
    room.onMessage(new LiveChannelMessage.Values("there", values(cursor("3"))));
    receive(last("score", "4"));
    assertThat(receiver.received()).hasSize(1);

    room.onMessage(new LiveChannelMessage.Values("elsewhere", List.of()));
    receive(event("heart", "5"));
    room.onMessage(new LiveChannelMessage.Values("there", values(cursor("3"))));

    assertThat(receiver.received())
        .containsExactly("state [] 0", "state [stage=2, cursor=3, score=4] 0", "heart=5");
  }

  @Test
  void shouldLoseNoEventWhileReloadingTheStateWithoutAGap() {
    room.beginSnapshot(2);
    room.onMessage(new LiveChannelMessage.Mark(2));
    receive(event("heart", "1"));
    receive(cursor("2"));
    room.onMessage(new LiveChannelMessage.Values("there", values(cursor("2"))));
    receive(event("heart", "3"));
    room.onSnapshot(2, new RoomSnapshot(List.of(), Map.of(), Set.of("there")));

    assertThat(receiver.received())
        .containsExactly("state [] 0", "heart=1", "cursor=2", "state [cursor=2] 0", "heart=3");
  }

  @Test
  void shouldKeepTheValuesOfAnOwnerThatRedisHasForgotten() {
    receive(cursor("1"));
    room.beginSnapshot(2);
    room.onMessage(new LiveChannelMessage.Mark(2));
    receiveSnapshot(2);
    receive(event("heart", "2"));
    assertThat(receiver.received()).containsExactly("state [] 0", "cursor=1", "heart=2");

    room.onMessage(new LiveChannelMessage.Values("there", values(cursor("1"))));

    assertThat(receiver.received()).endsWith("heart=2", "state [cursor=1] 0");
  }

  @Test
  void shouldDeliverTheStateWithoutASilentOwnerAndItsValuesLater() {
    awaitOwners("there");

    assertThat(List.of(room.tick(), room.tick(), room.tick())).containsOnly(false);
    room.onMessage(new LiveChannelMessage.Values("there", values(cursor("1"))));

    assertThat(receiver.received()).containsExactly("state [] 0", "state [] 0", "cursor=1");
  }

  private void awaitOwners(String... owners) {
    room.markStale();
    room.beginSnapshot(2);
    room.onMessage(new LiveChannelMessage.Mark(2));
    room.onSnapshot(2, new RoomSnapshot(List.of(), Map.of(), Set.of(owners)));
  }

  private static LiveEvent cursor(String data) {
    return event(ROOM, "cursor", data, RetainMode.HERE, "there:1");
  }

  private static List<Retained> values(LiveEvent... events) {
    return Stream.of(events).map(event -> new Retained(event, 0)).toList();
  }
}
