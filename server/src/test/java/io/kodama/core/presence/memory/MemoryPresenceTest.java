package io.kodama.core.presence.memory;

import io.kodama.core.presence.Presence;
import io.kodama.core.presence.PresenceContractTest;
import io.kodama.platform.config.PresenceConfig;
import io.kodama.platform.redis.ManualTime;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;

class MemoryPresenceTest extends PresenceContractTest {

  private final ManualTime time = new ManualTime();
  private final List<Presence> open = new ArrayList<>();

  @AfterEach
  void close() {
    open.forEach(Presence::close);
  }

  @Override
  protected Presence open(PresenceConfig config, int maxDevices) {
    Presence presence =
        new MemoryPresence(config, maxDevices, InstantSource.system(), new ManualTimer());
    open.add(presence);
    return presence;
  }

  @Override
  protected void advance(Duration elapsed) {
    time.advance(elapsed);
  }

  @Override
  protected void elapse(Duration elapsed) {
    time.advance(elapsed);
  }

  /** Passes delayed tasks to the manual clock. */
  private final class ManualTimer extends ScheduledThreadPoolExecutor {
    ManualTimer() {
      super(0);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
      time.schedule(Duration.ofNanos(unit.toNanos(delay)), task);
      return super.schedule(() -> {}, 0, unit);
    }
  }
}
