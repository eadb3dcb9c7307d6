package io.kodama.feature.integrations.outgoing;

import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageStore;
import io.kodama.feature.integrations.outgoing.OutgoingWebhookStore.LeasedWebhook;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.outbound.WebhookClient;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.runtime.PollingWorkerPool;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;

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

  /** Maximum number of delivery runs that use the database concurrently. */
  private static final int MAX_DB_CONNECTIONS = 4;

  /** The stores and metrics that deliveries read and update. */
  public record Ports(
      OutgoingWebhookStore webhooks,
      MessageStore messages,
      MessageChangeStore changes,
      Metrics metrics) {}

  private final Ports ports;
  private final WebhookClient client;
  private final InstantSource clock;
  private final WebhookDeliverySlots slots = new WebhookDeliverySlots();
  private final Semaphore database = new Semaphore(MAX_DB_CONNECTIONS, true);
  private final ReentrantLock dispatchLock = new ReentrantLock();
  private final BackgroundJob job = new BackgroundJob(JOB_NAME);
  private final PollingWorkerPool poller = new PollingWorkerPool(JOB_NAME, 1, this::dispatch);
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("callout-turn-", 0).factory());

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
  boolean dispatch() throws InterruptedException {
    return dispatchAfter(Optional.empty());
  }

  /** Returns whether no delivery run is active or about to start. */
  boolean isIdle() {
    dispatchLock.lock();
    try {
      return slots.isIdle();
    } finally {
      dispatchLock.unlock();
    }
  }

  private boolean dispatchAfter(Optional<LeasedWebhook> finished) throws InterruptedException {
    dispatchLock.lockInterruptibly();
    try {
      finished.ifPresent(slots::release);
      if (slots.isFull() || threads.isShutdown()) {
        return false;
      }
      Instant now = clock.instant();
      Optional<LeasedWebhook> task =
          ports.webhooks().leaseNext(now, now.plus(LEASE_DURATION), slots.excluded());
      if (task.isPresent()) {
        slots.acquire(task.get());
        threads.execute(() -> run(task.get()));
      }
      return task.isPresent();
    } finally {
      dispatchLock.unlock();
    }
  }

  /** Passes the slot on without waiting for the next poll. */
  private void run(LeasedWebhook task) {
    try {
      try {
        new WebhookDeliveryRun(task, ports, client, database, clock).run();
      } finally {
        dispatchAfter(Optional.of(task));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      // The webhook is retried when its lease expires.
      if (!threads.isShutdown()) {
        job.failed(e);
      }
    }
  }

  /** Does not wait for running deliveries; they are repeated when their leases expire. */
  @Override
  public void close() {
    poller.close();
    threads.shutdownNow();
    client.close();
  }
}
