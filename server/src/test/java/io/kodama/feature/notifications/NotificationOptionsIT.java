package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.room.RoomNotificationSettings;
import io.kodama.feature.notifications.keywords.KeywordScanner;
import io.kodama.feature.notifications.push.PushNotification;
import io.kodama.feature.notifications.store.CallPushStore;
import io.kodama.feature.notifications.store.DeviceStore.NotificationPreferences;
import io.kodama.feature.notifications.store.DirectPushStore;
import io.kodama.feature.notifications.store.NotificationOptionStore;
import io.kodama.model.NotificationLevel;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.jobs.TestJobs;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests how keywords, the pause and the level for large channels affect push notifications. */
class NotificationOptionsIT {

  @AutoClose
  private static final NotifierFixture FIXTURE =
      NotifierFixture.manual(Duration.ZERO, Duration.ZERO);

  private final NotificationOptionStore options = new NotificationOptionStore(FIXTURE.database);
  private final List<UserId> users = FIXTURE.createUsers(2);
  private final UserId ann = users.get(0);
  private final UserId bob = users.get(1);
  private final RoomId room = FIXTURE.room(RoomType.GROUP, users);

  private static List<PushNotification> sent() {
    FIXTURE.service.sent.clear();
    FIXTURE.run(Duration.ofMinutes(1));
    return FIXTURE.service.sent;
  }

  private static void match() {
    new KeywordScanner(FIXTURE.database, _ -> {}, FIXTURE::now)
        .start(TestJobs.manual(FIXTURE::now))
        .forEach(TestJobs::run);
  }

  @Test
  void shouldWaitForKeywordMatchingOnlyWhileThereAreKeywords() {
    FIXTURE.devices.setPreferences(
        bob, new NotificationPreferences(NotificationLevel.MENTIONS, null));
    options.setKeywords(bob, List.of("deploy"), FIXTURE.now());
    FIXTURE.send(room, ann, "the **deploy** is in [the plan](https://example.com/plan)", "other");
    assertThat(sent()).isEmpty();
    match();
    assertThat(sent())
        .singleElement()
        .satisfies(push -> assertThat(push.body()).endsWith(": the deploy is in the plan"));

    FIXTURE.edit(room, 2, ann, "deploy");
    match();
    assertThat(sent()).extracting(PushNotification::seq).containsExactly(2L);

    options.setKeywords(bob, List.of(), FIXTURE.now());
    FIXTURE.send(room, ann, "@all");
    assertThat(sent()).extracting(PushNotification::seq).containsExactly(3L);
  }

  @Test
  void shouldDropMessagesAndHoldRemindersDuringAPause() {
    options.setPause(bob, FIXTURE.now().plusSeconds(3_600));
    FIXTURE.send(room, ann, "@all");
    new DirectPushStore(FIXTURE.database).enqueueReminder(bob, room, 1, FIXTURE.now());
    assertThat(sent()).isEmpty();
    List<UserId> ringing =
        FIXTURE.database.autocommit(
            "ring", connection -> CallPushStore.listRingable(connection, room, ann, FIXTURE.now()));
    assertThat(ringing).isEmpty();

    options.setPause(bob, null);
    assertThat(sent()).extracting(PushNotification::title).containsExactly("Reminder");

    options.setPause(bob, FIXTURE.now());
    FIXTURE.send(room, ann, "after the end");
    assertThat(sent()).hasSize(1);
  }

  @Test
  void shouldApplyTheLargeChannelDefaultOnlyWithoutAnotherChoice() {
    List<UserId> members = FIXTURE.createUsers(101);
    RoomId channel = FIXTURE.room(RoomType.CHANNEL, members);
    FIXTURE.devices.setPreferences(
        members.get(2), new NotificationPreferences(NotificationLevel.ALL, null));
    FIXTURE.devices.setRoomPreferences(
        channel, members.get(3), new RoomNotificationSettings(NotificationLevel.ALL, null));
    options.setLargeChannelLevel(members.get(4), NotificationLevel.ALL);
    members.subList(1, 5).forEach(user -> options.setLargeChannelLevel(user, null));

    FIXTURE.send(channel, members.getFirst(), "hello");

    assertThat(sent())
        .extracting(PushNotification::userId)
        .hasSameElementsAs(members.subList(2, 101));
  }
}
