package io.kodama.core.gateway.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.gateway.socket.BufferMeter;
import io.kodama.platform.capacity.ByteBudget;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BufferLimiterTest {
  private static final int KIB = 1024;

  private final ByteBudget budget = new ByteBudget(100 * KIB);
  private final List<Client> clients = new ArrayList<>();
  private final List<Runnable> tasks = new ArrayList<>();
  private final BufferLimiter limiter = new BufferLimiter(budget, () -> 2, clients, tasks::add);

  private final class Client implements BufferLimiter.Holder {
    final List<byte[]> frames = new ArrayList<>();
    final long id = clients.size();
    boolean isAnonymous;
    int evictionsToFree = 1;

    Client(byte[] frame) {
      frames.add(frame);
      clients.add(this);
      limiter.growth().addShared(frame, frame.length);
    }

    @Override
    public void measure(BufferMeter meter) {
      meter.addShared(frames, frames.size(), frames.stream().mapToLong(one -> one.length).sum());
    }

    @Override
    public boolean isAnonymous() {
      return isAnonymous;
    }

    @Override
    public long id() {
      return id;
    }

    @Override
    public void evict() {
      if (--evictionsToFree == 0) {
        frames.clear();
      }
    }
  }

  private List<Client> evicted() {
    tasks.forEach(Runnable::run);
    return clients.stream().filter(client -> client.frames.isEmpty()).toList();
  }

  @Test
  void shouldCountASharedFrameOnce() {
    byte[] shared = new byte[50 * KIB];
    for (int i = 0; i < 4_000; i++) {
      new Client(shared);
    }
    assertThat(tasks).hasSize(1);
    assertThat(evicted()).isEmpty();
    assertThat(budget.usedBytes()).isBetween(50L * KIB, 70L * KIB);
  }

  @Test
  void shouldEvictOnlyTheLargestHoldersUntilTheRestFits() {
    new Client(new byte[30 * KIB]);
    Client largest = new Client(new byte[60 * KIB]);
    new Client(new byte[40 * KIB]);
    assertThat(evicted()).containsExactly(largest);
  }

  @Test
  void shouldEvictTheOldestAnonymousConnectionsFirst() {
    new Client(new byte[70 * KIB]);
    Client oldest = new Client(new byte[20 * KIB]);
    oldest.isAnonymous = true;
    new Client(new byte[20 * KIB]).isAnonymous = true;
    assertThat(evicted()).containsExactly(oldest);
  }

  @Test
  void shouldEscalateUntilTheMemoryIsFree() {
    Client stalled = new Client(new byte[200 * KIB]);
    stalled.evictionsToFree = 3;
    assertThat(evicted()).containsExactly(stalled);
  }

  @Test
  void shouldNotEvictForTheExcessOfAnotherLoop() {
    budget.reserve(100 * KIB);
    new Client(new byte[40 * KIB]);
    assertThat(evicted()).isEmpty();
  }

  @Test
  void shouldReturnFreedMemoryAtTheNextTick() {
    Client client = new Client(new byte[40 * KIB]);
    assertThat(evicted()).isEmpty();
    client.frames.clear();
    limiter.tick();
    assertThat(budget.usedBytes()).isZero();
  }
}
