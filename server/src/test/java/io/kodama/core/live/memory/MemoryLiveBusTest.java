package io.kodama.core.live.memory;

import static io.kodama.core.live.Events.last;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.live.Events;
import io.kodama.core.live.KeptValues;
import io.kodama.core.live.LiveBus;
import io.kodama.core.live.LiveBusContractTest;
import io.kodama.core.live.Watching;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MemoryLiveBusTest extends LiveBusContractTest {

  private final AtomicLong now = new AtomicLong();
  private final MemoryLiveBus bus = new MemoryLiveBus(MOST_NAMES, MOST_BYTES, now::get);

  @Override
  protected LiveBus bus() {
    return bus;
  }

  @Test
  void shouldForgetAValueAfterADay() {
    Watching watching = new Watching();
    bus.open(watching);
    bus.publish(List.of(last("old", "1")));
    now.addAndGet(KeptValues.LIFE.toNanos());
    bus.publish(List.of(last("new", "1")));
    now.addAndGet(Duration.ofSeconds(1).toNanos());
    bus.watch(Events.ROOM, 1);
    assertThat(watching.heard()).endsWith("state [new=1] 0");
  }
}
