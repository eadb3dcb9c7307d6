package io.kodama.core.intake;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.MessageStore;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.StoreUnavailableException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class StoredDelayTest {

  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final long TICK_NANOS = Duration.ofMillis(10).toNanos();

  private long nanos = 42;
  private int queries;
  private int rejected;
  private boolean isUnavailable;
  private final Deque<MessageKey> queue = new ArrayDeque<>();
  private final Set<MessageKey> stored = new HashSet<>();
  private final PollingAdmissionControl delay =
      new PollingAdmissionControl(1, LIMIT, store(), () -> nanos, Duration.ofSeconds(60));

  /** Returns a store that supports only {@link MessageStore#findStoredKeys}. */
  private MessageStore store() {
    return (MessageStore)
        Proxy.newProxyInstance(
            MessageStore.class.getClassLoader(),
            new Class<?>[] {MessageStore.class},
            (_, method, arguments) -> {
              assertThat(method.getName()).isEqualTo("findStoredKeys");
              queries++;
              if (isUnavailable) {
                throw new StoreUnavailableException("away", new IllegalStateException());
              }
              Set<Object> found = new HashSet<>((Collection<?>) arguments[0]);
              found.retainAll(stored);
              return found;
            });
  }

  private void run(Duration time, int sent, int taken) {
    for (long left = time.toNanos(); left > 0; left -= TICK_NANOS) {
      nanos += TICK_NANOS;
      for (int i = 0; i < sent; i++) {
        MessageKey key = new MessageKey(new RoomId(7), new UserId(1), UUID.randomUUID());
        if (delay.admits(key)) {
          queue.addLast(key);
        } else {
          rejected++;
        }
      }
      for (int i = 0; i < taken && !queue.isEmpty(); i++) {
        stored.add(queue.removeFirst());
      }
    }
  }

  @Test
  void shouldAdmitEverythingAndRarelyQueryWhileStoreKeepsUp() {
    run(Duration.ofMinutes(1), 1, 1);

    assertThat(rejected).isZero();
    assertThat(queries).isLessThan(30);
  }

  @Test
  void shouldRejectDraftsUntilStoreCatchesUp() {
    run(Duration.ofMinutes(2), 4, 1);
    assertThat(rejected).isPositive();
    assertThat(queue.size()).as("waiting").isLessThan(6 * (int) (LIMIT.toNanos() / TICK_NANOS));

    run(Duration.ofMinutes(2), 0, 1);
    rejected = 0;
    run(Duration.ofMinutes(1), 1, 1);
    assertThat(rejected).isZero();
  }

  @Test
  void shouldRejectDraftsIfBacklogExistsAtStartup() {
    for (int i = 0; i < 10_000; i++) {
      queue.addLast(new MessageKey(new RoomId(7), new UserId(2), UUID.randomUUID()));
    }

    run(LIMIT, 1, 1);
    assertThat(rejected).isZero();

    run(LIMIT, 1, 1);
    assertThat(rejected).isPositive();

    run(Duration.ofMinutes(2), 1, 1);
    rejected = 0;
    run(Duration.ofMinutes(1), 1, 1);
    assertThat(rejected).isZero();
  }

  @Test
  void shouldAdmitWhileStoreIsUnavailable() {
    run(Duration.ofSeconds(5), 1, 1);
    isUnavailable = true;

    run(Duration.ofMinutes(10), 1, 0);

    assertThat(rejected).isZero();
  }
}
