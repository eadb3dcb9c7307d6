package io.kodama.core.live;

import static io.kodama.core.delivery.Polling.eventually;
import static io.kodama.core.live.TestLiveEvents.ROOM;
import static io.kodama.core.live.TestLiveEvents.event;
import static io.kodama.core.live.TestLiveEvents.last;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.model.RoomId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Contract for every live event bus. */
public abstract class LiveBusContractTest {

  protected static final int MAX_NAMES = 5;
  protected static final int MAX_BYTES = 100;

  /** Returns a bus that retains {@link #MAX_NAMES} values and {@link #MAX_BYTES} bytes per room. */
  protected abstract LiveEventBus bus();

  private RecordingLiveReceiver watchRoom(RoomId room) {
    RecordingLiveReceiver receiver = new RecordingLiveReceiver();
    bus().open(receiver);
    bus().watch(room, 1);
    eventually().until(() -> !receiver.received().isEmpty());
    return receiver;
  }

  private void publish(LiveEvent... events) {
    bus().publish(List.of(events)).toCompletableFuture().join();
  }

  @Test
  void shouldSendSnapshotBeforeEvents() {
    publish(event("passed", "1"), last("price", "1"), last("price", "2"), last("other", "3"));
    RecordingLiveReceiver receiver = watchRoom(ROOM);
    publish(event("heart", "4"));
    publish(last("price", "5"));
    eventually()
        .untilAsserted(
            () ->
                assertThat(receiver.received())
                    .containsExactly("state [price=2, other=3] 0", "heart=4", "price=5"));
  }

  @Test
  void shouldPreservePublisherOrder() {
    RecordingLiveReceiver receiver = watchRoom(ROOM);
    List<String> sent = IntStream.range(0, 500).mapToObj(i -> "n=" + i).toList();
    for (int i = 0; i < sent.size(); i++) {
      bus().publish(List.of(i % 3 == 0 ? last("n", "" + i) : event("n", "" + i)));
    }
    eventually()
        .untilAsserted(
            () -> assertThat(receiver.received().stream().skip(1)).containsExactlyElementsOf(sent));
  }

  @Test
  void shouldNotDeliverEventsOfUnwatchedRoom() {
    RecordingLiveReceiver receiver = watchRoom(ROOM);
    RoomId other = new RoomId(8);
    bus().watch(other, 1);
    eventually().until(() -> receiver.received().size() == 2);
    bus().unwatch(ROOM);
    publish(last("price", "1"));
    publish(TestLiveEvents.event(other, "heart", "2", RetainMode.NO, null));
    eventually().until(() -> receiver.received().contains("heart=2"));
    // Values retained while the room was unwatched are available when it is watched again.
    bus().watch(ROOM, 1);
    eventually().until(() -> receiver.received().contains("state [price=1] 0"));
  }

  @Test
  void shouldRetainAndClearOneValuePerConnection() {
    publish(
        TestLiveEvents.event(ROOM, "cursor", "1", RetainMode.HERE, "here:1"),
        TestLiveEvents.event(ROOM, "cursor", "2", RetainMode.HERE, "here:2"),
        last("cursor", "3"),
        TestLiveEvents.event(ROOM, "cursor", "null", RetainMode.HERE, "here:1"));
    assertThat(watchRoom(ROOM).received()).containsExactly("state [cursor=2, cursor=3] 0");
  }

  @Test
  void shouldEvictOldestValuesAboveLimits() {
    for (int i = 0; i < MAX_NAMES + 2; i++) {
      publish(last("n" + i, "1"));
    }
    publish(last("big", "x".repeat(MAX_BYTES - 2)));
    assertThat(watchRoom(ROOM).received())
        .containsExactly("state [n5=1, n6=1, big=" + "x".repeat(MAX_BYTES - 2) + "] 0");
  }
}
