package io.kodama.core.gateway.live;

import static io.kodama.core.live.TestLiveEvents.ROOM;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.RetainMode;
import org.junit.jupiter.api.Test;

class SessionValuesTest {
  private final SessionValues values = new SessionValues(LiveRoomTest.LIMITS);

  private LiveEvent set(String name, int dataBytes) {
    LiveEvent event = new LiveEvent(ROOM, name, RetainMode.HERE, "here:1", dataBytes, new byte[1]);
    values.apply(event);
    return event;
  }

  @Test
  void shouldGiveUpTheLeastRecentlySetValueBeyondTheLimitOnNames() {
    set("updated", 1);
    LiveEvent oldest = set("oldest", 1);
    for (int i = 2; i < LiveRoomTest.LIMITS.keptNames(); i++) {
      set("n" + i, 1);
    }
    set("updated", 2);
    assertThat(values.pollExcess()).isNull();

    set("one more", 1);
    assertThat(values.pollExcess()).isSameAs(oldest);
    assertThat(values.pollExcess()).isNull();
  }

  @Test
  void shouldGiveUpTheOldestValueBeyondTheLimitOnBytes() {
    LiveEvent oldest = set("a", LiveRoomTest.LIMITS.keptBytes());
    set("b", 1);
    assertThat(values.pollExcess()).isSameAs(oldest);
    set("b", 0);
    assertThat(values.memoryBytes()).isZero();
  }
}
