package io.kodama.feature.notifications;

import static java.util.stream.Collectors.toSet;

import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.core.presence.Presence;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.changes.RoomChangeFeed;
import io.kodama.core.user.UserStore;
import io.kodama.feature.notifications.push.NotificationQueue;
import io.kodama.feature.notifications.push.PushConfig;
import io.kodama.feature.notifications.push.PushService;
import io.kodama.feature.notifications.store.DeviceStore;
import io.kodama.feature.notifications.store.MessageConsumer;
import io.kodama.feature.notifications.store.PendingNotificationStore;
import io.kodama.model.PushKind;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.db.Database;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Sends push notifications to users whom messages did not reach. Started and closed once. Any
 * number of processes may run one on the same store.
 */
final class PushNotifier implements AutoCloseable {

  private static final Job PLANNING =
      Job.of("push-planning", Duration.ofMillis(200), Job.Option.THROTTLED)
          .formerly("push-decider")
          .skipping(TextKey.SKIPPED_NOTIFICATION);

  private static final Job DISPATCH =
      Job.of("push-dispatch", Duration.ofMillis(200), Job.Option.LEASED, Job.Option.THROTTLED)
          .formerly("push-dispatcher");

  private static final Job DIRECT =
      Job.of("push-direct", Duration.ofMillis(200)).skipping(TextKey.SKIPPED_NOTIFICATION);

  private final NotificationQueue queue;
  private final List<PushService> services;
  private final NotificationPlanner planner;
  private final NotificationDispatcher dispatcher;
  private final DirectPushSender directSender;
  private final Map<PushKind, NotificationSender> senders = new EnumMap<>(PushKind.class);
  private final PendingNotificationStore store;

  /** The notifier's dependencies. */
  public record Dependencies(
      MessageConsumer consumer,
      PendingNotificationStore notices,
      DeviceStore devices,
      UserStore users,
      MessageStore messages,
      DeliveryReceipts receipts,
      Presence presence,
      NotificationQueue queue) {}

  /**
   * @param ports its queue is owned and closed by the notifier
   * @param services one per kind; owned and closed by the notifier
   */
  PushNotifier(
      Dependencies ports,
      List<PushService> services,
      PushConfig config,
      InstantSource clock,
      Metrics metrics) {
    this(ports, services, config, clock, System::nanoTime, metrics);
  }

  PushNotifier(
      Dependencies ports,
      List<PushService> services,
      PushConfig config,
      InstantSource clock,
      LongSupplier nanoTime,
      Metrics metrics) {
    this.queue = ports.queue();
    this.store = ports.notices();
    this.services = List.copyOf(services);
    this.planner =
        new NotificationPlanner(
            ports.consumer(),
            ports.notices(),
            ports.receipts(),
            ports.presence(),
            new GracePeriodTracker(config.ackTimeout()),
            config.expiry(),
            clock,
            nanoTime,
            metrics);
    Set<PushKind> kinds = services.stream().map(PushService::kind).collect(toSet());
    this.dispatcher = new NotificationDispatcher(ports.notices(), queue, kinds, clock, metrics);

    RandomGenerator random = RandomGenerator.getDefault();
    PushCaller caller =
        new PushCaller(
            new PushCircuitBreakers(nanoTime, random), new DeviceBackoffs(nanoTime), random);
    this.directSender = new DirectPushSender(ports, this.services, caller, config, clock, metrics);

    for (PushService service : services) {
      NotificationSender.Rules rules =
          new NotificationSender.Rules(
              config.pause(), config.expiry(), config.includesContent(service.kind()));
      senders.put(
          service.kind(), new NotificationSender(ports, service, caller, rules, clock, metrics));
    }
  }

  List<ScheduledJob> start(JobRunner jobs) {
    Database database = store.database();
    ItemGuard planning = jobs.guard(PLANNING, database);
    ItemGuard sending = jobs.guard(NotificationQueue.SENDER, database);
    senders.forEach((kind, sender) -> queue.open(kind, batch -> sender.send(batch, sending)));
    return List.of(
        jobs.poll(
            PLANNING,
            database.commitMonitor().changes(RoomChangeFeed.ROOMS),
            () -> planner.plan(planning)),
        jobs.drain(DISPATCH, store.changes(), _ -> store.backlog(), dispatcher::dispatch),
        jobs.process(DIRECT, database, directSender));
  }

  /** Unsent notifications stay in the store. Blocks, with a timeout. */
  @Override
  public void close() {

    queue.close();
    services.forEach(PushService::close);
  }
}
