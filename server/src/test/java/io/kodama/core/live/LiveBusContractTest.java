package io.kodama.core.live;

import static io.kodama.core.delivery.Soon.soon;
import static io.kodama.core.live.Events.ROOM;
import static io.kodama.core.live.Events.event;
import static io.kodama.core.live.Events.last;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.model.RoomId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Contract for every live event bus. */
public abstract class LiveBusContractTest {

  protected static final int MOST_NAMES = 5;
  protected static final int MOST_BYTES = 100;

  /**
   * Returns a bus that retains {@link #MOST_NAMES} values and {@link #MOST_BYTES} bytes per room.
   */
  protected abstract LiveBus bus();

  private Watching watching(RoomId room) {
    Watching watching = new Watching();
    bus().open(watching);
    bus().watch(room, 1);
    soon().until(() -> !watching.heard().isEmpty());
    return watching;
  }

  private void publish(LiveEvent... events) {
    bus().publish(List.of(events)).toCompletableFuture().join();
  }

  @Test
  void shouldSayFirstHowTheRoomStandsAndThenWhatHappens() {
    publish(event("passed", "1"), last("price", "1"), last("price", "2"), last("other", "3"));
    Watching watching = watching(ROOM);
    publish(event("heart", "4"));
    publish(last("price", "5"));
    soon()
        .untilAsserted(
            () ->
                assertThat(watching.heard())
                    .containsExactly("state [price=2, other=3] 0", "heart=4", "price=5"));
  }

  @Test
  void shouldKeepTheOrderOfAPublisher() {
    Watching watching = watching(ROOM);
    List<String> sent = IntStream.range(0, 500).mapToObj(i -> "n=" + i).toList();
    for (int i = 0; i < sent.size(); i++) {
      bus().publish(List.of(i % 3 == 0 ? last("n", "" + i) : event("n", "" + i)));
    }
    soon()
        .untilAsserted(
            () -> assertThat(watching.heard().stream().skip(1)).containsExactlyElementsOf(sent));
  }

  @Test
  void shouldHearNothingOfARoomThatIsNotWatchedAnyMore() {
    Watching watching = watching(ROOM);
    RoomId other = new RoomId(8);
    bus().watch(other, 1);
    soon().until(() -> watching.heard().size() == 2);
    bus().unwatch(ROOM);
    publish(last("price", "1"));
    publish(Events.event(other, "heart", "2", Keep.NO, null));
    soon().until(() -> watching.heard().contains("heart=2"));
    // Values retained while the room was unwatched are available when it is watched again.
    bus().watch(ROOM, 1);
    soon().until(() -> watching.heard().contains("state [price=1] 0"));
  }

  @Test
  void shouldKeepOneValueForEachConnectionAndTakeItAway() {
    publish(
        Events.event(ROOM, "cursor", "1", Keep.HERE, "here:1"),
        Events.event(ROOM, "cursor", "2", Keep.HERE, "here:2"),
        last("cursor", "3"),
        Events.event(ROOM, "cursor", "null", Keep.HERE, "here:1"));
    assertThat(watching(ROOM).heard()).containsExactly("state [cursor=2, cursor=3] 0");
  }

  @Test
  void shouldForgetTheOldestValuesPastItsBounds() {
    for (int i = 0; i < MOST_NAMES + 2; i++) {
      publish(last("n" + i, "1"));
    }
    publish(last("big", "x".repeat(MOST_BYTES - 2)));
    assertThat(watching(ROOM).heard())
        .containsExactly("state [n5=1, n6=1, big=" + "x".repeat(MOST_BYTES - 2) + "] 0");
  }
}
