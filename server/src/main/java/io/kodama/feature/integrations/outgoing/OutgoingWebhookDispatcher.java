package io.kodama.feature.integrations.outgoing;

import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageStore;
import io.kodama.feature.integrations.outgoing.OutgoingWebhookStore.LeasedWebhook;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.db.Database;
import io.kodama.platform.jobs.Backlog;
import io.kodama.platform.jobs.DatabasePermit;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.WorkQueue;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.outbound.WebhookClient;
import io.kodama.platform.runtime.ChangeSignal;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Schedules the deliveries of outgoing webhooks. Each webhook with pending events gets a {@link
 * WebhookDeliveryRun} on a separate virtual thread, within the limits of {@link
 * WebhookDeliverySlots}, so a slow receiver delays only its own events. Several processes share the
 * work through leases in the store.
 */
public final class OutgoingWebhookDispatcher implements WorkQueue<LeasedWebhook>, AutoCloseable {

  public static final Job JOB =
      Job.of("outgoing-webhooks", Duration.ofSeconds(1))
          .formerly("callout")
          .skipping(TextKey.SKIPPED_WEBHOOK);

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
  private final WebhookDeliverySlots slots = new WebhookDeliverySlots();
  private final DatabasePermit database = new DatabasePermit();

  /**
   * @param http closed with this object
   */
  public OutgoingWebhookDispatcher(
      Ports ports, BoundedHttpClient http, EgressPolicy egressPolicy, InstantSource clock) {
    this.ports = ports;
    this.client = new WebhookClient(http, egressPolicy, clock);
    this.clock = clock;
  }

  @Override
  public Limits limits() {
    return new Limits(WebhookDeliverySlots.MAX_TOTAL, LEASE_DURATION);
  }

  @Override
  public ChangeSignal changes(Database source) {
    return source.commitMonitor().commitsWhileNotEmpty("listeners");
  }

  @Override
  public Backlog backlog(Instant now) {
    return ports.webhooks().backlog(now);
  }

  @Override
  public List<LeasedWebhook> claim(Instant now, Instant leaseEnd, int limit) {
    Optional<LeasedWebhook> task = ports.webhooks().leaseNext(now, leaseEnd, slots.excluded());
    task.ifPresent(slots::acquire);
    return task.stream().toList();
  }

  @Override
  public String key(LeasedWebhook task) {
    return "webhook "
        + task.id()
        + " at "
        + task.checkpoint().seq()
        + ":"
        + task.checkpoint().rev();
  }

  @Override
  public void process(LeasedWebhook task) throws Exception {
    database.holdDuring(new WebhookDeliveryRun(task, ports, client, database, clock)::run);
  }

  @Override
  public void setAside(LeasedWebhook task) {
    new WebhookDeliveryRun(task, ports, client, database, clock).setAside();
  }

  @Override
  public void release(LeasedWebhook task) {
    slots.release(task);
  }

  @Override
  public void close() {
    client.close();
  }
}
