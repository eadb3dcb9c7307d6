package io.kodama.feature.integrations.outgoing;

import io.kodama.core.store.ChangeStore;
import io.kodama.core.store.MessageStore;
import io.kodama.feature.integrations.outgoing.ListenerStore.Task;
import io.kodama.platform.outbound.HttpService;
import io.kodama.platform.outbound.Reach;
import io.kodama.platform.outbound.WebhookClient;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.runtime.Workers;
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
 * Turn} on a separate virtual thread, within the limits of {@link Slots}, so a slow receiver delays
 * only its own events. Several processes share the work through leases in the store.
 */
public final class Callouts implements AutoCloseable {

  private static final String JOB = "callout";

  /**
   * Much longer than a delivery run. After a crash, the webhook waits until its lease has expired.
   */
  private static final Duration LEASE = Duration.ofMinutes(2);

  /** Maximum number of delivery runs that use the database concurrently. */
  private static final int CONNECTIONS = 4;

  /** The stores that deliveries read and update. */
  public record Ports(ListenerStore listeners, MessageStore messages, ChangeStore changes) {}

  private final Ports ports;
  private final WebhookClient client;
  private final InstantSource clock;
  private final Slots slots = new Slots();
  private final Semaphore database = new Semaphore(CONNECTIONS, true);
  private final ReentrantLock dispatching = new ReentrantLock();
  private final BackgroundJob job = new BackgroundJob(JOB);
  private final Workers poller = new Workers(JOB, 1, this::dispatch);
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("callout-turn-", 0).factory());

  /**
   * @param http closed with this object
   */
  public Callouts(Ports ports, HttpService http, Reach reach, InstantSource clock) {
    this.ports = ports;
    this.client = new WebhookClient(http, reach, clock);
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
    dispatching.lock();
    try {
      return slots.isIdle();
    } finally {
      dispatching.unlock();
    }
  }

  private boolean dispatchAfter(Optional<Task> finished) throws InterruptedException {
    dispatching.lockInterruptibly();
    try {
      finished.ifPresent(slots::release);
      if (slots.isFull() || threads.isShutdown()) {
        return false;
      }
      Instant now = clock.instant();
      Optional<Task> task = ports.listeners().take(now, now.plus(LEASE), slots.excluded());
      if (task.isPresent()) {
        slots.acquire(task.get());
        threads.execute(() -> run(task.get()));
      }
      return task.isPresent();
    } finally {
      dispatching.unlock();
    }
  }

  /** Passes the slot on without waiting for the next poll. */
  private void run(Task task) {
    try {
      try {
        new Turn(task, ports, client, database, clock).run();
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
