package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.balance.RoomShare;
import io.kodama.core.deliveryreceipts.memory.MemoryDeliveryReceipts;
import io.kodama.core.presence.Presence.Session;
import io.kodama.core.presence.Presence.Status;
import io.kodama.core.presence.memory.MemoryPresence;
import io.kodama.core.room.PostgresRoomStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.PostgresMessageChangeStore;
import io.kodama.core.store.postgres.PostgresMessageStore;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.notifications.push.NotificationQueue;
import io.kodama.feature.notifications.push.PushConfig;
import io.kodama.feature.notifications.push.PushConfig.Contents;
import io.kodama.feature.notifications.push.memory.MemoryNotificationQueue;
import io.kodama.feature.notifications.store.DeviceStore;
import io.kodama.feature.notifications.store.DeviceStore.Payload;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.feature.notifications.store.MessageConsumer;
import io.kodama.feature.notifications.store.MessageConsumer.Purpose;
import io.kodama.feature.notifications.store.PendingNotificationStore;
import io.kodama.feature.notifications.store.PendingNotificationStore.Lease;
import io.kodama.model.DeviceId;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Placement;
import io.kodama.model.PushKind;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.config.PresenceConfig;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.telemetry.Metrics;
import io.vertx.core.Handler;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A notifier with its own database and a recording push service. */
final class NotifierFixture implements AutoCloseable {

  static final DeviceId PHONE = new DeviceId("phone");

  /** How far the manual clock advances between two runs of the notifier. */
  private static final Duration STEP = Duration.ofMillis(250);

  final ChatDatabase database;
  final AtomicLong ids = new AtomicLong(1_000);
  final UserStore users;
  final PostgresRoomStore rooms;
  final PostgresMessageStore messages;
  final DeviceStore devices;
  final MemoryDeliveryReceipts receipts = new MemoryDeliveryReceipts(System::nanoTime);
  final MemoryPresence presence =
      new MemoryPresence(
          new PresenceConfig(Duration.ofMinutes(1), Duration.ZERO), 1, InstantSource.system());
  final Metrics metrics = new Metrics();
  final RecordingPushService service = new RecordingPushService();
  private final Duration wait;
  private final Duration pause;
  private final boolean manual;

  /** Ahead of the database's clock, which sets the time at which a new notification is due. */
  private final Instant origin =
      Instant.now().plus(Duration.ofMinutes(30)).truncatedTo(ChronoUnit.MILLIS);

  private final AtomicLong elapsedNanos = new AtomicLong();
  private PushNotifier notifier;
  private JobRunner jobs;

  private NotifierFixture(ChatDatabase database, Duration wait, Duration pause, boolean manual) {
    this.database = database;
    this.users = new UserStore(database);
    this.rooms = new PostgresRoomStore(database);
    this.messages = new PostgresMessageStore(database, ids::incrementAndGet);
    this.devices = new DeviceStore(database);
    this.wait = wait;
    this.pause = pause;
    this.manual = manual;
    this.notifier = start();
  }

  /** Returns a fixture whose clock and notifier run only in {@link #run} and {@link #runUntil}. */
  static NotifierFixture manual(Duration wait, Duration pause) {
    return new NotifierFixture(TestPostgres.migrated(), wait, pause, true);
  }

  /** Returns a manual fixture without delays, which closes the database. */
  static NotifierFixture manual(ChatDatabase database) {
    return new NotifierFixture(database, Duration.ZERO, Duration.ZERO, true);
  }

  /** Returns a fixture whose notifier runs on its own threads with the system clock. */
  static NotifierFixture started(Duration wait, Duration pause) {
    return new NotifierFixture(TestPostgres.migrated(), wait, pause, false);
  }

  Instant now() {
    return manual ? origin.plusNanos(elapsedNanos.get()) : Instant.now();
  }

  private long nanoTime() {
    return manual ? elapsedNanos.get() : System.nanoTime();
  }

  /** Advances the clock, then sends every notification that is due. */
  void run(Duration after) {
    elapsedNanos.addAndGet(after.toNanos());
    notifier.start(TestJobs.manual(this::now)).forEach(TestJobs::run);
  }

  /** Runs the notifier until the condition holds, for at most five minutes of the manual clock. */
  void runUntil(BooleanSupplier condition) {
    Instant deadline = now().plus(Duration.ofMinutes(5));
    while (!condition.getAsBoolean()) {
      assertThat(now()).as("the condition holds before the deadline").isBefore(deadline);
      run(STEP);
    }
  }

  /** Sends each batch on the thread that enqueues it. */
  static final class DirectQueue implements NotificationQueue {
    private final Map<PushKind, Handler> handlers = new EnumMap<>(PushKind.class);

    @Override
    public boolean offer(PushKind kind, List<Lease> notifications) throws InterruptedException {
      Objects.requireNonNull(handlers.get(kind)).send(notifications);
      return true;
    }

    @Override
    public void open(PushKind kind, Handler handler) {
      handlers.put(kind, handler);
    }

    @Override
    public void close() {}
  }

  private PushNotifier start() {
    PushConfig config =
        new PushConfig(
            wait,
            pause,
            Duration.ofDays(1),
            Contents.ALL,
            "mailto:a@example.com",
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false);
    jobs = TestJobs.running(this::now);
    PushNotifier started =
        new PushNotifier(
            new PushNotifier.Dependencies(
                new MessageConsumer(database, Purpose.PUSH),
                new PendingNotificationStore(database),
                devices,
                users,
                messages,
                receipts,
                presence,
                manual ? new DirectQueue() : new MemoryNotificationQueue(jobs)),
            List.of(service),
            config,
            this::now,
            this::nanoTime,
            metrics);
    if (!manual) {
      started.start(jobs);
    }
    return started;
  }

  /** Returns a decider that the test runs manually, in place of a stopped notifier. */
  NotificationPlanner decider() {
    return decider(wait);
  }

  NotificationPlanner decider(Duration gracePeriod) {
    return decider(gracePeriod, () -> RoomShare.ALL);
  }

  NotificationPlanner decider(Supplier<RoomShare> shares) {
    return decider(wait, shares);
  }

  private NotificationPlanner decider(Duration gracePeriod, Supplier<RoomShare> shares) {
    return new NotificationPlanner(
        new MessageConsumer(database, Purpose.PUSH, shares),
        new PendingNotificationStore(database),
        receipts,
        presence,
        new GracePeriodTracker(gracePeriod),
        Duration.ofDays(1),
        this::now,
        this::nanoTime,
        metrics);
  }

  void stop() {
    jobs.close();
    notifier.close();
  }

  void restart() {
    notifier = start();
  }

  /** Creates users who each have a phone subscribed to push and a connected laptop. */
  List<UserId> createUsers(int count) {
    List<UserId> userIds =
        users
            .createAll(
                IntStream.range(0, count)
                    .mapToObj(i -> ids.incrementAndGet())
                    .map(id -> new NewUser(new UserId(id), "user" + id, "User " + id, null, now()))
                    .toList())
            .stream()
            .map(User::userId)
            .toList();
    userIds.forEach(this::subscribe);
    userIds.forEach(user -> presence.connect(laptop(user)));
    return userIds;
  }

  private static Session laptop(UserId user) {
    return new Session(user, new DeviceId("laptop"), "gateway", user.value());
  }

  void connect(List<UserId> userIds) {
    userIds.forEach(user -> presence.connect(laptop(user)));
    await()
        .until(
            () ->
                presence.statuses(userIds).toCompletableFuture().join().stream()
                    .allMatch(Status::online));
  }

  /** Disconnects all devices of these users. */
  void disconnect(List<UserId> userIds) {
    userIds.forEach(user -> presence.disconnect(laptop(user)));
    await()
        .until(
            () ->
                presence.statuses(userIds).toCompletableFuture().join().stream()
                    .noneMatch(Status::online));
  }

  void subscribe(UserId user) {
    subscribe(user, Payload.NOTIFICATION);
  }

  void subscribe(UserId user, Payload payload) {
    devices.subscribe(
        user,
        PHONE,
        null,
        new Subscription(PushKind.FCM, "token-" + user, null, null, "en", payload),
        now());
  }

  RoomId room(RoomType type, List<UserId> members) {
    RoomId room = new RoomId(ids.incrementAndGet());
    if (type == RoomType.DIRECT) {
      rooms.getOrCreateDirect(room, members.get(0), members.get(1), now());
    } else {
      rooms.create(new NewRoom(room, type, "Hanami", members.getFirst(), members, now()));
    }
    return room;
  }

  /** Stores the messages in one batch, so that the first cannot be notified on its own. */
  void send(RoomId room, UserId writer, String... contents) {
    messages.append(
        Arrays.stream(contents)
            .map(content -> new DraftBuilder(room, writer, content, now()).build())
            .toList());
  }

  void send(RoomId room, UserId writer, String content, Placement placement) {
    messages.append(
        List.of(new DraftBuilder(room, writer, content, now()).placement(placement).build()));
  }

  void delete(RoomId room, long seq, UserId writer) {
    change(room, seq, writer, new Change.Delete());
  }

  void edit(RoomId room, long seq, UserId writer, String content) {
    change(room, seq, writer, new Change.Edit(content, null));
  }

  void change(RoomId room, long seq, UserId writer, Change change) {
    Instant now = now();
    new PostgresMessageChangeStore(database)
        .apply(List.of(new ChangeRequest(room, seq, writer, change, false, Instant.EPOCH, now)));
  }

  @Override
  public void close() {
    stop();
    presence.close();
    metrics.close();
    database.close();
  }
}
