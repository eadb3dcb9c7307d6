package io.kodama.platform.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class EvictingBudgetTest {
  private final AtomicLong nanos = new AtomicLong();
  private final EvictingBudget budget = new EvictingBudget(1_000, nanos::incrementAndGet);
  private final List<EvictingBudget.Holder> evicted = new ArrayList<>();

  private EvictingBudget.Holder hold(String owner, long bytes) {
    var holder =
        new EvictingBudget.Holder(budget) {
          @Override
          protected Object owner() {
            return owner;
          }

          @Override
          protected void evict() {
            evicted.add(this);
          }
        };
    holder.hold(bytes);
    return holder;
  }

  @Test
  void shouldEvictTheOldestHolderOfTheLargestOwner() {
    hold("modest", 250);
    var oldest = hold("greedy", 250);
    hold("greedy", 250);
    hold("greedy", 250);
    assertThat(evicted).isEmpty();

    hold("newcomer", 100);

    assertThat(evicted).containsExactly(oldest);
    assertThat(budget.usedBytes()).isEqualTo(850);
  }

  @Test
  void shouldKeepThePromptClientOfASharedAddress() {
    var stalled = List.of(hold("a", 200), hold("a", 200), hold("a", 200), hold("a", 200));
    nanos.addAndGet(1_000);

    hold("a", 250);

    assertThat(evicted).hasSize(1).isSubsetOf(stalled);
  }

  @Test
  void shouldAdmitAnOversizedItemAndIgnoreAClosedHolder() {
    var holder = hold("a", 1_000_000);
    holder.close();
    holder.close();
    holder.hold(10);

    assertThat(evicted).isEmpty();
    assertThat(budget.usedBytes()).isZero();
  }
}
