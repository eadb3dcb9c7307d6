package io.kodama.core.delivery.memory;

import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.DeliveryContractTest;
import io.kodama.core.delivery.DeliveryInbox;
import io.kodama.platform.redis.ManualTime;
import org.junit.jupiter.api.AfterEach;

class MemoryDeliveryTest extends DeliveryContractTest {

  private final ManualTime time = new ManualTime();
  private final MemoryDelivery delivery =
      new MemoryDelivery(
          GATEWAY,
          time::nanoTime,
          (future, delay) -> time.schedule(delay, () -> future.complete(null)));

  @AfterEach
  void close() {
    receiver.resume();
    delivery.close();
  }

  @Override
  protected Delivery delivery() {
    return delivery;
  }

  @Override
  protected DeliveryInbox inbox() {
    return delivery;
  }

  @Override
  protected ManualTime time() {
    return time;
  }

  @Override
  protected void awaitInboxStopped() {
    Thread backlog = requireNonNull(receiver.caller);
    await().until(() -> !backlog.isAlive());
  }
}
