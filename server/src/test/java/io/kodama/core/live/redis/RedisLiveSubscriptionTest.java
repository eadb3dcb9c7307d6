package io.kodama.core.live.redis;

import static io.kodama.core.live.TestLiveEvents.ROOM;
import static io.kodama.core.live.TestLiveEvents.event;
import static io.kodama.core.live.TestLiveEvents.last;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.RecordingLiveReceiver;
import io.kodama.core.live.RetainMode;
import io.kodama.core.live.TestLiveEvents;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RedisLiveSubscriptionTest {

  private final RecordingLiveReceiver receiver = new RecordingLiveReceiver();
  private final RedisLiveSubscription room = new RedisLiveSubscription(ROOM, "here", receiver, 1);

  private void receive(LiveEvent event) {
    room.onMessage(new LiveChannelMessage.Events(List.of(event)));
  }

  private void receiveSnapshot(long mark, LiveEvent... retained) {
    room.onSnapshot(mark, List.of(retained), Map.of());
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
}
