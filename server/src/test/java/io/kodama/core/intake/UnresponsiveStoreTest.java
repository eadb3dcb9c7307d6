package io.kodama.core.intake;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.MessageStore;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that a sender does not wait for an unresponsive store. */
class UnresponsiveStoreTest {

  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final CountDownLatch never = new CountDownLatch(1);
  private long nanos = 42;

  private MessageStore hangingStore() {
    return (MessageStore)
        Proxy.newProxyInstance(
            MessageStore.class.getClassLoader(),
            new Class<?>[] {MessageStore.class},
            (_, _, _) -> {
              never.await();
              return Set.of();
            });
  }

  @Test
  @Timeout(60)
  void shouldAdmitWhileStoreIsUnresponsive() {
    PollingAdmissionControl delay =
        new PollingAdmissionControl(1, LIMIT, hangingStore(), () -> nanos, Duration.ofMillis(1));

    for (int i = 0; i < 5; i++) {
      nanos += LIMIT.toNanos();
      assertThat(delay.admits(new MessageKey(new RoomId(7), new UserId(1), UUID.randomUUID())))
          .isTrue();
    }
  }
}
