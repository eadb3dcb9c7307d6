package io.kodama.feature.integrations.outgoing;

import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageStore;
import io.kodama.feature.integrations.outgoing.LeaseDispatcher.DatabasePermit;
import io.kodama.feature.integrations.outgoing.OutgoingWebhookStore.LeasedWebhook;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.outbound.WebhookClient;
import io.kodama.platform.runtime.PollingWorkerPool;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Schedules the deliveries of outgoing webhooks. Each webhook with pending events gets a {@link
 * WebhookDeliveryRun} on a separate virtual thread, within the limits of {@link
 * WebhookDeliverySlots}, so a slow receiver delays only its own events. Several processes share the
 * work through leases in the store.
 */
public final class OutgoingWebhookDispatcher implements AutoCloseable {

  private static final String JOB_NAME = "callout";

  /**
   * Much longer than a delivery run. After a crash, the webhook waits until its lease has expired.
   */
  private static final Duration LEASE_DURATION = Duration.ofMinutes(2);

  /** The stores and metrics that deliveries read and update. */
  public record Ports(
      OutgoingWebhookStore webhooks,
      MessageStore messages,
      MessageChangeStore changes,
      Metrics metrics) {}

  private final Ports ports;
  private final WebhookClient client;
  private final InstantSource clock;
  private final LeaseDispatcher<LeasedWebhook> runs =
      new LeaseDispatcher<>(JOB_NAME, new WebhookDeliveries());
  private final PollingWorkerPool poller = new PollingWorkerPool(JOB_NAME, 1, this::dispatch);

  /**
   * @param http closed with this object
   */
  public OutgoingWebhookDispatcher(
      Ports ports, BoundedHttpClient http, EgressPolicy egressPolicy, InstantSource clock) {
    this.ports = ports;
    this.client = new WebhookClient(http, egressPolicy, clock);
    this.clock = clock;
  }

  public void start() {
    poller.start();
  }

  /**
   * Starts a delivery run for the webhook that has waited longest. Returns false if none can start.
   */
  boolean dispatch() {
    return runs.dispatch();
  }

  /** Returns whether no delivery run is active or about to start. */
  boolean isIdle() {
    return runs.isIdle();
  }

  private final class WebhookDeliveries implements LeaseDispatcher.Deliveries<LeasedWebhook> {
    private final WebhookDeliverySlots slots = new WebhookDeliverySlots();

    @Override
    public Optional<LeasedWebhook> leaseNext() {
      if (slots.isFull()) {
        return Optional.empty();
      }
      Instant now = clock.instant();
      Optional<LeasedWebhook> task =
          ports.webhooks().leaseNext(now, now.plus(LEASE_DURATION), slots.excluded());
      task.ifPresent(slots::acquire);
      return task;
    }

    @Override
    public void deliver(LeasedWebhook task, DatabasePermit database) throws InterruptedException {
      new WebhookDeliveryRun(task, ports, client, database, clock).run();
    }

    @Override
    public void releaseSlot(LeasedWebhook task) {
      slots.release(task);
    }

    @Override
    public boolean isIdle() {
      return slots.isIdle();
    }
  }

  /** Does not wait for running deliveries; they are repeated when their leases expire. */
  @Override
  public void close() {
    poller.close();
    runs.close();
    client.close();
  }
}
