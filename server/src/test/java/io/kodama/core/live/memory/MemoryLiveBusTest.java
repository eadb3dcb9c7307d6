package io.kodama.core.live.memory;

import static io.kodama.core.live.TestLiveEvents.last;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.live.LiveBusContractTest;
import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.LiveEventBus;
import io.kodama.core.live.RecordingLiveReceiver;
import io.kodama.core.live.RetainMode;
import io.kodama.core.live.RetainedValues;
import io.kodama.core.live.TestLiveEvents;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MemoryLiveBusTest extends LiveBusContractTest {

  private final AtomicLong now = new AtomicLong();
  private final MemoryLiveEventBus bus = new MemoryLiveEventBus(MAX_NAMES, MAX_BYTES, now::get);

  @Override
  protected LiveEventBus bus() {
    return bus;
  }

  @Test
  void shouldExpireValueAfterOneDay() {
    RecordingLiveReceiver receiver = new RecordingLiveReceiver();
    bus.open(receiver);
    bus.publish(List.of(last("old", "1")));
    now.addAndGet(RetainedValues.TTL.toNanos());
    bus.publish(List.of(last("new", "1")));
    now.addAndGet(Duration.ofSeconds(1).toNanos());
    bus.watch(TestLiveEvents.ROOM, 1);
    assertThat(receiver.received()).endsWith("state [new=1] 0");
  }

  @Test
  void shouldNotCountExpiredValuesTowardsTotalLimit() {
    int size = 1 << 20;
    LiveEvent value =
        new LiveEvent(TestLiveEvents.ROOM, "big", RetainMode.LAST, null, size, new byte[] {'x'});
    RecordingLiveReceiver receiver = new RecordingLiveReceiver();
    try (MemoryLiveEventBus large = new MemoryLiveEventBus(MAX_NAMES, size, now::get)) {
      large.open(receiver);
      // The expired values add up to more than the total limit.
      for (int i = 0; i < 100; i++) {
        large.publish(List.of(value));
        now.addAndGet(RetainedValues.TTL.toNanos() + 1);
        large.watch(TestLiveEvents.ROOM, 1);
      }
      large.publish(List.of(last("new", "1")));
      large.watch(TestLiveEvents.ROOM, 1);
    }
    assertThat(receiver.received()).endsWith("state [new=1] 0");
  }
}
