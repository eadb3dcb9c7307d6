package io.kodama.feature.notifications;

import static java.util.stream.Collectors.toSet;

import io.kodama.core.presence.Presence;
import io.kodama.core.receipts.DeliveryReceipts;
import io.kodama.core.store.MessageStore;
import io.kodama.core.user.UserStore;
import io.kodama.feature.notifications.push.NotificationQueue;
import io.kodama.feature.notifications.push.PushConfig;
import io.kodama.feature.notifications.push.PushService;
import io.kodama.feature.notifications.store.DeviceStore;
import io.kodama.feature.notifications.store.MessageConsumer;
import io.kodama.feature.notifications.store.PendingNotificationStore;
import io.kodama.model.PushKind;
import io.kodama.platform.db.Database;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.runtime.ChangeSignal;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Sends push notifications to users whom messages did not reach. Started and closed once. Any
 * number of processes may run one on the same store.
 */
final class PushNotifier implements AutoCloseable {

  /** How often to poll for work. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /**
   * The pause is at least this multiple of the last run's duration, which bounds the share of time
   * spent polling.
   */
  private static final int PAUSE_RATIO = 4;

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  private final NotificationQueue queue;
  private final List<PushService> services;
  private final NotificationPlanner planner;
  private final NotificationDispatcher dispatcher;
  private final DirectPushSender directSender;
  private final Database database;
  private final Thread plannerThread;
  private final Thread dispatcherThread;
  private final Thread directThread;
  private final CountDownLatch closing = new CountDownLatch(1);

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
    this.database = ports.notices().database();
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
    this.plannerThread = thread("push-decider", planner::plan);
    this.dispatcherThread = thread("push-dispatcher", dispatcher::dispatch);
    RandomGenerator random = RandomGenerator.getDefault();
    PushCaller caller =
        new PushCaller(
            new PushCircuitBreakers(nanoTime, random), new DeviceBackoffs(nanoTime), random);
    this.directSender = new DirectPushSender(ports, this.services, caller, config, clock, metrics);
    this.directThread =
        thread("push-direct", () -> directSender.sendDue(Thread::startVirtualThread));
    for (PushService service : services) {
      NotificationSender.Rules rules =
          new NotificationSender.Rules(
              config.pause(), config.expiry(), config.includesContent(service.kind()));
      NotificationSender sender =
          new NotificationSender(ports, service, caller, rules, clock, metrics);
      queue.open(service.kind(), sender::send);
    }
  }

  void start() {
    plannerThread.start();
    directThread.start();
    dispatcherThread.start();
  }

  /** Decides and dispatches once on the calling thread. Use it instead of {@link #start}. */
  void runOnce() throws InterruptedException {
    planner.plan();
    dispatcher.dispatch();
    directSender.sendDue(Runnable::run);
  }

  private interface Step {

    /** Returns false if the step has no work until the next commit. */
    boolean run() throws InterruptedException;
  }

  private Thread thread(String name, Step step) {
    BackgroundJob job = new BackgroundJob(name);
    return Thread.ofVirtual().name(name).unstarted(() -> run(job, step));
  }

  private void run(BackgroundJob job, Step step) {
    Backoff backoff =
        new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(10), RandomGenerator.getDefault());
    try {
      while (closing.getCount() > 0) {
        ChangeSignal.Change commit = database.commits().next();
        long startNanos = System.nanoTime();
        try {
          boolean idle = !step.run();
          backoff.reset();
          Duration scaledPause =
              Duration.ofNanos(System.nanoTime() - startNanos).multipliedBy(PAUSE_RATIO);
          pause(scaledPause.compareTo(POLL_INTERVAL) > 0 ? scaledPause : POLL_INTERVAL);
          if (idle && closing.getCount() > 0) {
            commit.await();
          }
        } catch (RuntimeException | Error e) {
          job.failed(e);
          pause(backoff.next());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns early if the notifier is closed. */
  private void pause(Duration time) throws InterruptedException {
    closing.await(time.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Finishes the notifications in flight; the rest stay in the store. Blocks, with a timeout. */
  @Override
  public void close() {
    closing.countDown();
    database.commits().signal();
    try {
      for (Thread thread : List.of(plannerThread, dispatcherThread, directThread)) {
        if (thread.getState() != Thread.State.NEW && !thread.join(STOP_TIMEOUT)) {
          thread.interrupt();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    directSender.close();
    queue.close();
    services.forEach(PushService::close);
  }
}
