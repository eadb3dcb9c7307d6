package io.kodama.core.presence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.presence.Presence.ConnectResult;
import io.kodama.core.presence.Presence.Session;
import io.kodama.core.presence.Presence.Status;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import io.kodama.platform.config.PresenceConfig;
import io.kodama.platform.redis.ManualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Contract for every presence implementation. */
public abstract class PresenceContractTest {

  protected static final int MAX_DEVICES = 3;

  /** Long enough that it ends only through {@link #elapse}. */
  protected static final Duration GRACE = Duration.ofDays(1);

  /** Long enough that no lease expires during a test. */
  protected static final Duration LEASE = Duration.ofDays(30);

  protected static final UserId ALICE = new UserId(1_000_001);
  protected static final UserId BOB = new UserId(1_000_002);
  protected static final UserId CAROL = new UserId(3);

  /** How long an implementation coalesces the changes of one user. */
  protected static final Duration COALESCE_INTERVAL = Duration.ofMillis(200);

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** Users from this id on exist only for {@link RecordedChanges#awaitPending}. */
  private static final long FIRST_MARKER = 9_000_000;

  private long nextMarker = FIRST_MARKER;

  /** Opens a new instance, which is closed after the test. */
  protected abstract Presence open(PresenceConfig config, int maxDevices);

  /** Advances the clock of every open instance and runs its timers. Does not wait for results. */
  protected abstract void advance(Duration time);

  /** Advances time for grace periods, and returns when the expired ones have ended. */
  protected abstract void elapse(Duration time);

  /** Waits until the backing store has replied to all calls so far. */
  protected void awaitStore() {}

  /** Advances the clock in small steps until the condition holds. */
  protected final void eventually(Callable<Boolean> condition) {
    ManualTime.repeatUntil(() -> advance(COALESCE_INTERVAL), condition);
  }

  private Presence open() {
    return open(new PresenceConfig(LEASE, GRACE), MAX_DEVICES);
  }

  private Presence openWithoutGrace() {
    return open(new PresenceConfig(LEASE, Duration.ZERO), MAX_DEVICES);
  }

  @Test
  void shouldBeOnlineOnceFirstDeviceConnects() {
    Presence presence = open();
    assertThat(status(presence, ALICE)).isEqualTo(new Status(ALICE, false, null));
    Instant before = Instant.now();

    assertThat(get(presence.connect(session(ALICE, "phone", 1)))).isEqualTo(live());

    assertThat(status(presence, ALICE).online()).isTrue();
    assertThat(status(presence, ALICE).lastSeen()).isBetween(before, Instant.now());
    assertThat(status(presence, BOB).online()).isFalse();
  }

  @Test
  void shouldReplaceTheSessionOfTheSameDevice() {
    Presence presence = open();
    Session first = session(ALICE, "phone", 1);
    Session second = session(ALICE, "phone", 2);
    get(presence.connect(first));
    get(presence.connect(session(BOB, "phone", 3)));

    assertThat(get(presence.connect(second))).isEqualTo(new ConnectResult.Live(first));
    assertThat(get(presence.connect(session(ALICE, "laptop", 4)))).isEqualTo(live());
  }

  @Test
  void shouldKeepNewSessionWhenReplacedOneDisconnects() {
    Presence presence = openWithoutGrace();
    Session first = session(ALICE, "phone", 1);
    get(presence.connect(first));
    get(presence.connect(session(ALICE, "phone", 2)));

    presence.disconnect(first);

    elapse(GRACE);
    assertThat(status(presence, ALICE).online()).isTrue();
  }

  @Test
  void shouldEndSessionThatDisconnectsWhileConnecting() {
    Presence presence = openWithoutGrace();

    for (int i = 0; i < 20; i++) {
      presence.connect(session(ALICE, "phone", i));
      presence.disconnect(session(ALICE, "phone", i));
    }
    get(presence.connect(session(BOB, "phone", 1)));

    elapse(Duration.ZERO);
    assertThat(get(presence.onlineUsers())).isEqualTo(1);
    assertThat(status(presence, ALICE).online()).isFalse();
  }

  @Test
  void shouldRejectDevicesAboveLimit() {
    Presence presence = open();
    for (int i = 1; i <= MAX_DEVICES; i++) {
      assertThat(get(presence.connect(session(ALICE, "device" + i, i)))).isEqualTo(live());
    }

    assertThat(get(presence.connect(session(ALICE, "one-more", 9))))
        .isEqualTo(new ConnectResult.TooManyDevices(MAX_DEVICES));
    assertThat(get(presence.connect(session(ALICE, "device1", 10))))
        .as("no further device")
        .isEqualTo(new ConnectResult.Live(session(ALICE, "device1", 1)));
    assertThat(get(presence.connect(session(BOB, "one-more", 11)))).isEqualTo(live());

    presence.disconnect(session(ALICE, "device2", 2));
    await()
        .untilAsserted(
            () ->
                assertThat(get(presence.connect(session(ALICE, "one-more", 12))))
                    .isEqualTo(live()));
  }

  @Test
  void shouldStayOnlineDuringTheGraceAndGoOfflineAfterIt() {
    Presence presence = open();
    RecordedChanges changes = watchUsers(presence, ALICE);
    Session session = session(ALICE, "phone", 1);
    get(presence.connect(session));
    changes.await(true);

    Instant left = Instant.now();
    presence.disconnect(session);

    awaitStore();
    Instant recorded = Instant.now();

    elapse(GRACE.minusHours(1));
    assertThat(status(presence, ALICE).online()).isTrue();
    elapse(Duration.ofHours(1));
    changes.await(false);
    Status after = status(presence, ALICE);
    assertThat(after.online()).isFalse();
    assertThat(after.lastSeen()).isBetween(left.minusMillis(100), recorded);
    assertThat(changes.all().getLast()).isEqualTo(after);
  }

  @Test
  void shouldStayOnlineWhenDeviceFlaps() {
    Presence presence = open();
    RecordedChanges changes = watchUsers(presence, ALICE);
    get(presence.connect(session(ALICE, "phone", 0)));
    changes.await(true);

    for (int i = 1; i <= 5; i++) {
      presence.disconnect(session(ALICE, "phone", i - 1));
      get(presence.connect(session(ALICE, "phone", i)));
    }

    elapse(GRACE.multipliedBy(2));
    changes.awaitPending();
    assertThat(changes.all()).hasSize(1);
    assertThat(status(presence, ALICE).online()).isTrue();
  }

  @Test
  void shouldStayOnlineWhileAnotherDeviceIsConnected() {
    Presence presence = openWithoutGrace();
    get(presence.connect(session(ALICE, "phone", 1)));
    get(presence.connect(session(ALICE, "laptop", 2)));

    presence.disconnect(session(ALICE, "phone", 1));
    elapse(GRACE);
    assertThat(status(presence, ALICE).online()).isTrue();

    presence.disconnect(session(ALICE, "laptop", 2));
    elapse(Duration.ZERO);
    assertThat(status(presence, ALICE).online()).isFalse();
  }

  @Test
  void shouldReturnStatusesInRequestOrder() {
    Presence presence = open();
    get(presence.connect(session(BOB, "phone", 1)));

    List<Status> statuses = get(presence.statuses(List.of(CAROL, BOB, ALICE, BOB)));

    assertThat(statuses).extracting(Status::userId).containsExactly(CAROL, BOB, ALICE, BOB);
    assertThat(statuses).extracting(Status::online).containsExactly(false, true, false, true);
    assertThat(get(presence.statuses(List.of()))).isEmpty();
  }

  @Test
  void shouldReturnThousandsOfStatusesInOneCall() {
    Presence presence = open();
    List<UserId> users = LongStream.range(1, 5001).mapToObj(UserId::new).toList();
    List<CompletionStage<ConnectResult>> connecting = new ArrayList<>();
    for (UserId user : users) {
      if (user.value() % 3 == 0) {
        connecting.add(presence.connect(session(user, "phone", user.value())));
      }
    }
    connecting.forEach(PresenceContractTest::get);

    List<Status> statuses = get(presence.statuses(users));

    assertThat(statuses).extracting(Status::userId).isEqualTo(users);
    assertThat(statuses)
        .allSatisfy(s -> assertThat(s.online()).isEqualTo(s.userId().value() % 3 == 0));
    assertThat(get(presence.onlineUsers())).isEqualTo(1666);
  }

  @Test
  void shouldNotifyOnlyOfWatchedUsers() {
    Presence presence = openWithoutGrace();
    RecordedChanges changes = watchUsers(presence, ALICE, CAROL);
    get(presence.connect(session(BOB, "phone", 1)));
    get(presence.connect(session(ALICE, "phone", 2)));
    changes.await(true);

    presence.unwatch(List.of(ALICE, BOB));
    presence.disconnect(session(ALICE, "phone", 2));
    get(presence.connect(session(CAROL, "phone", 3)));

    eventually(() -> changes.of(CAROL).size() == 1);
    elapse(Duration.ZERO);
    assertThat(status(presence, ALICE).online()).isFalse();
    changes.awaitPending();
    assertThat(changes.of(ALICE)).hasSize(1);
    assertThat(changes.of(BOB)).isEmpty();
  }

  @Test
  void shouldNotNotifyWithoutChange() {
    Presence presence = open();
    get(presence.connect(session(ALICE, "phone", 1)));
    RecordedChanges changes = watchUsers(presence, ALICE, BOB);
    get(presence.watch(List.of(ALICE)));
    get(presence.connect(session(ALICE, "laptop", 2)));

    changes.awaitPending();
    assertThat(changes.all()).isEmpty();
  }

  @Test
  void shouldCoalesceRapidChanges() {
    Presence presence = openWithoutGrace();
    RecordedChanges changes = watchUsers(presence, ALICE);

    get(presence.connect(session(ALICE, "phone", 0)));
    for (int i = 1; i <= 3; i++) {
      presence.disconnect(session(ALICE, "phone", i - 1));
      elapse(Duration.ZERO);
      get(presence.connect(session(ALICE, "phone", i)));
    }

    changes.await(true);
    changes.awaitPending();
    assertThat(changes.all()).hasSize(1);
  }

  @Test
  void shouldDeliverResultsAndChangesInOneOrder() {
    Presence presence = open();
    CountDownLatch notifying = new CountDownLatch(1);
    CountDownLatch release = new CountDownLatch(1);
    presence.onChange(
        change -> {
          notifying.countDown();
          try {
            release.await(60, TimeUnit.SECONDS);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
    get(presence.watch(List.of(ALICE)));
    get(presence.connect(session(ALICE, "phone", 1)));
    eventually(() -> notifying.getCount() == 0);

    CompletableFuture<List<Status>> pendingStatuses =
        presence.statuses(List.of(ALICE)).toCompletableFuture();
    awaitStore();
    assertThat(pendingStatuses).isNotDone();
    release.countDown();

    assertThat(get(pendingStatuses).getFirst().online()).isTrue();
  }

  @Test
  void shouldKeepNotifyingAfterListenerThrows() {
    Presence presence = open();
    List<Status> notified = new CopyOnWriteArrayList<>();
    presence.onChange(
        change -> {
          notified.add(change);
          throw new IllegalStateException("thrown by the test");
        });
    get(presence.watch(List.of(ALICE, BOB, CAROL)));
    get(presence.connect(session(ALICE, "phone", 1)));
    get(presence.connect(session(BOB, "phone", 2)));
    eventually(() -> notified.size() == 2);

    get(presence.connect(session(CAROL, "phone", 3)));
    eventually(() -> notified.size() == 3);
  }

  @Test
  void shouldCountOnlineUsers() {
    Presence presence = openWithoutGrace();
    get(presence.connect(session(ALICE, "phone", 1)));
    get(presence.connect(session(ALICE, "laptop", 2)));
    get(presence.connect(session(BOB, "phone", 3)));
    assertThat(get(presence.onlineUsers())).isEqualTo(2);

    presence.disconnect(session(BOB, "phone", 3));
    presence.disconnect(session(ALICE, "phone", 1));

    elapse(Duration.ZERO);
    assertThat(get(presence.onlineUsers())).isEqualTo(1);
  }

  @Test
  void shouldCompleteEverythingAfterClose() {
    Presence presence = open();
    get(presence.connect(session(ALICE, "phone", 1)));
    assertThat(presence.isReady()).isTrue();
    presence.close();
    presence.close();

    assertThat(presence.isReady()).isFalse();
    presence.disconnect(session(ALICE, "phone", 1));
    presence.unwatch(List.of(ALICE));
    assertThat(
            List.of(
                presence.connect(session(ALICE, "phone", 2)),
                presence.statuses(List.of(ALICE)),
                presence.watch(List.of(ALICE)),
                presence.onlineUsers()))
        .allSatisfy(stage -> assertThat(stage.toCompletableFuture()).isCompletedExceptionally());
  }

  protected static Session session(UserId user, String device, long connection) {
    return new Session(user, new DeviceId(device), "gateway-1", connection);
  }

  protected static ConnectResult live() {
    return new ConnectResult.Live(null);
  }

  protected static Status status(Presence presence, UserId user) {
    return get(presence.statuses(List.of(user))).getFirst();
  }

  protected static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  /**
   * Watches the users as a gateway does: registers a listener, watches, and queries their statuses.
   */
  protected final RecordedChanges watchUsers(Presence presence, UserId... users) {
    RecordedChanges changes = new RecordedChanges(presence);
    presence.onChange(changes.received::add);
    get(presence.watch(List.of(users)));
    get(presence.statuses(List.of(users)));
    return changes;
  }

  /** The received changes, in order. */
  protected final class RecordedChanges {
    private final Presence presence;
    private final List<Status> received = new CopyOnWriteArrayList<>();

    private RecordedChanges(Presence presence) {
      this.presence = presence;
    }

    public List<Status> all() {
      return received.stream().filter(change -> change.userId().value() < FIRST_MARKER).toList();
    }

    public List<Status> of(UserId user) {
      return received.stream().filter(change -> change.userId().equals(user)).toList();
    }

    /** Waits until the last received change has the given status. */
    public void await(boolean online) {
      eventually(() -> !all().isEmpty() && all().getLast().online() == online);
    }

    /** Waits for all earlier changes, by connecting a marker user whose change follows them. */
    public void awaitPending() {
      UserId marker = new UserId(nextMarker++);
      awaitStore();
      get(presence.watch(List.of(marker)));
      get(presence.connect(session(marker, "marker", marker.value())));
      eventually(() -> !of(marker).isEmpty());
    }
  }
}
