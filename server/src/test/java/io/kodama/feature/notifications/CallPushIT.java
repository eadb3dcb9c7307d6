package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kodama.core.room.RoomNotificationSettings;
import io.kodama.core.store.Actor;
import io.kodama.feature.moderation.BlockStore;
import io.kodama.feature.notifications.push.PushNotification;
import io.kodama.feature.notifications.push.PushNotification.Cause;
import io.kodama.feature.notifications.store.CallPushStore;
import io.kodama.feature.notifications.store.CallPushStore.StopReason;
import io.kodama.feature.notifications.store.DeviceStore;
import io.kodama.feature.notifications.store.DeviceStore.NotificationPreferences;
import io.kodama.feature.notifications.store.DeviceStore.QuietHours;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.feature.notifications.store.DirectPushStore;
import io.kodama.feature.notifications.store.DirectPushStore.DirectPush;
import io.kodama.feature.notifications.store.PushResult;
import io.kodama.model.DeviceId;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.MessageExtras;
import io.kodama.model.NotificationLevel;
import io.kodama.model.PushKind;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.i18n.Languages;
import io.kodama.platform.outbound.PushOutcome;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the pushes that start and stop ringing, and the notification of a missed call. */
class CallPushIT {
  private static final Duration HOUR = Duration.ofHours(1);

  /** Calls ignore the long wait and pause. */
  @AutoClose private static final NotifierFixture FIXTURE = NotifierFixture.manual(HOUR, HOUR);

  private final List<UserId> users = FIXTURE.createUsers(2);
  private final UserId ann = users.get(0);
  private final UserId bob = users.get(1);
  private final long call = FIXTURE.ids.incrementAndGet();
  private final DirectPushStore queue = new DirectPushStore(FIXTURE.database);
  private RoomId room = FIXTURE.room(RoomType.DIRECT, users);

  @AfterEach
  void drainQueue() {
    run(HOUR);
  }

  private List<UserId> ring() {
    return FIXTURE.database.transact(
        "ring",
        connection -> {
          List<UserId> rung = CallPushStore.listRingable(connection, room, ann, FIXTURE.now());
          CallPushStore.ring(connection, call, room, ann, rung, FIXTURE.now());
          return rung;
        });
  }

  private void stop(UserId user, StopReason reason) {
    FIXTURE.database.transact(
        "stop",
        connection -> {
          CallPushStore.stop(connection, call, user, reason, FIXTURE.now());
          return true;
        });
  }

  /** Advances the clock and returns the pushes that are then sent. */
  private static List<PushNotification> run(Duration after) {
    FIXTURE.service.sent.clear();
    FIXTURE.run(after);
    return List.copyOf(FIXTURE.service.sent);
  }

  private static List<Cause> causesAfter(int seconds) {
    return run(Duration.ofSeconds(seconds)).stream().map(PushNotification::cause).toList();
  }

  private DirectPush leaseElsewhere() {
    return queue.leaseDue(FIXTURE.now(), FIXTURE.now().plusSeconds(30), 1).getFirst();
  }

  private void subscribeTablet(String language) {
    FIXTURE.devices.subscribe(
        bob,
        new DeviceId("tablet"),
        null,
        new Subscription(PushKind.FCM, "tablet-" + bob, null, null, language),
        FIXTURE.now());
  }

  @ParameterizedTest
  @EnumSource
  void shouldRingAndStopEachDeviceOnce(StopReason reason) {
    subscribeTablet("ja");
    ring();
    ring();

    List<PushNotification> rings = run(Duration.ofMillis(200));
    assertThat(rings)
        .extracting(PushNotification::body)
        .containsExactlyInAnyOrder("Incoming call", "着信中");
    assertThat(rings)
        .extracting(PushNotification::title, PushNotification::urgent, PushNotification::lifetime)
        .containsOnly(tuple("User " + ann, true, Duration.ofSeconds(45)));

    stop(bob, reason);
    stop(null, StopReason.MISSED);
    assertThat(run(Duration.ZERO))
        .hasSize(2)
        .extracting(PushNotification::cause, PushNotification::topic)
        .containsOnly(tuple(new Cause.RingStop(call, reason), rings.getFirst().topic()));
    assertThat(causesAfter(60)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"de", "pl", "ar", "zh-Hant"})
  void shouldRingInTheLanguageOfEachDevice(String tag) {
    subscribeTablet(tag);
    ring();

    assertThat(run(Duration.ZERO))
        .extracting(PushNotification::body)
        .containsExactlyInAnyOrder(
            "Incoming call", Languages.match(tag).text(TextKey.CALL_INCOMING))
        .doesNotHaveDuplicates();
  }

  @Test
  void shouldRingOtherMembersUntilTimeout() {
    UserId cat = FIXTURE.createUsers(1).getFirst();
    room = FIXTURE.room(RoomType.GROUP, List.of(ann, bob, cat));
    ring();
    assertThat(run(Duration.ZERO))
        .extracting(PushNotification::title, PushNotification::body)
        .containsOnly(tuple("Hanami", "User " + ann + ": Incoming call"));

    stop(bob, StopReason.ANSWERED);

    assertThat(run(Duration.ofSeconds(44)))
        .extracting(PushNotification::userId)
        .containsExactly(bob);
    assertThat(causesAfter(1)).containsExactly(new Cause.RingStop(call, StopReason.MISSED));
  }

  @Test
  void shouldRespectMutesQuietHoursAndBlocks() {
    List<UserId> others = FIXTURE.createUsers(5);
    room = FIXTURE.room(RoomType.GROUP, Stream.concat(users.stream(), others.stream()).toList());
    Instant now = FIXTURE.now();
    LocalTime time = LocalTime.ofInstant(now, ZoneOffset.UTC);
    QuietHours quiet = new QuietHours(time.minus(HOUR), time.plus(HOUR), ZoneOffset.UTC, Set.of());
    DeviceStore devices = FIXTURE.devices;
    devices.setRoomPreferences(
        room, bob, new RoomNotificationSettings(NotificationLevel.MENTIONS, now.minus(HOUR)));
    devices.setRoomPreferences(
        room, others.get(0), new RoomNotificationSettings(null, now.plus(HOUR)));
    devices.setRoomPreferences(
        room, others.get(1), new RoomNotificationSettings(NotificationLevel.NONE, null));
    devices.setPreferences(
        others.get(2), new NotificationPreferences(NotificationLevel.NONE, null));
    devices.setPreferences(
        others.get(3), new NotificationPreferences(NotificationLevel.ALL, quiet));
    new BlockStore(FIXTURE.database).set(others.get(4), ann, true, Actor.OPERATOR, now);

    assertThat(ring()).containsExactly(bob);
  }

  @Test
  void shouldDropRingThatIsStoppedBeforeItIsSent() {
    ring();
    stop(null, StopReason.MISSED);

    assertThat(causesAfter(0)).isEmpty();
  }

  @Test
  void shouldDropRingThatExpiresBeforeItIsSent() {
    ring();

    assertThat(causesAfter(45)).isEmpty();
  }

  @Test
  void shouldNotLetStopOvertakeRing() {
    ring();
    DirectPush inFlight = leaseElsewhere();
    stop(bob, StopReason.DECLINED);
    assertThat(causesAfter(1)).isEmpty();

    queue.release(
        inFlight, new PushResult(PushResult.Type.ACCEPTED, null), FIXTURE.now().plusSeconds(44));

    assertThat(causesAfter(0)).containsExactly(new Cause.RingStop(call, StopReason.DECLINED));
  }

  @Test
  void shouldStopRingOfCrashedSender() {
    ring();
    leaseElsewhere();
    stop(bob, StopReason.ANSWERED);

    assertThat(causesAfter(30)).containsExactly(new Cause.RingStop(call, StopReason.ANSWERED));
  }

  @Test
  void shouldRetryRingWithRemainingLifetimeAndRetryStop() {
    ring();
    FIXTURE.service.outcomes.add(new PushOutcome.RetryLater("503", null));
    run(Duration.ZERO);
    assertThat(run(Duration.ofSeconds(10)))
        .extracting(PushNotification::lifetime)
        .containsExactly(Duration.ofSeconds(35));

    stop(null, StopReason.MISSED);
    FIXTURE.service.outcomes.add(new PushOutcome.RetryLater("503", null));
    run(Duration.ZERO);
    assertThat(causesAfter(20)).containsExactly(new Cause.RingStop(call, StopReason.MISSED));
  }

  @Test
  void shouldNotifyOfMissedCallInDeviceLanguage() {
    subscribeTablet("ja");
    FIXTURE.disconnect(List.of(bob));
    Draft draft = new DraftBuilder(room, ann, "text", FIXTURE.now()).messageType("call").build();
    MessageExtras.Call missed = new MessageExtras.Call(0, List.of(ann), true);
    FIXTURE.messages.append(List.of(draft.asImported(MessageExtras.NONE.withCall(missed))));

    assertThat(run(Duration.ZERO))
        .extracting(PushNotification::body)
        .containsExactlyInAnyOrder("Missed call", "不在着信");
  }
}
