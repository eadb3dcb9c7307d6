package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.room.RoomNotificationSettings;
import io.kodama.feature.notifications.store.DirectPushStore;
import io.kodama.model.NotificationLevel;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.outbound.PushOutcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the push notifications of reminders. */
class ReminderPushIT {
  @Test
  void shouldRetryReminderInMutedRoomAndDropItForDeletedMessageOrNonMember() {
    try (NotifierFixture fixture = NotifierFixture.manual(Duration.ZERO, Duration.ZERO)) {
      List<UserId> users = fixture.createUsers(3);
      UserId ann = users.get(0);
      UserId bob = users.get(1);
      RoomId room = fixture.room(RoomType.GROUP, List.of(ann, bob));
      fixture.devices.setRoomPreferences(
          room, bob, new RoomNotificationSettings(NotificationLevel.NONE, null));
      fixture.send(room, ann, "buy milk", "secret");
      DirectPushStore store = new DirectPushStore(fixture.database);
      store.enqueueReminder(bob, room, 1, fixture.now());
      store.enqueueReminder(bob, room, 2, fixture.now());
      store.enqueueReminder(users.get(2), room, 1, fixture.now());
      fixture.delete(room, 2, ann);
      fixture.service.outcomes.add(new PushOutcome.RetryLater("503", null));

      for (int i = 0; i < 4; i++) {
        fixture.run(Duration.ofMinutes(2));
      }

      assertThat(fixture.service.sent)
          .hasSize(2)
          .allSatisfy(
              sent -> {
                assertThat(sent.userId()).isEqualTo(bob);
                assertThat(sent.title()).isEqualTo("Reminder");
                assertThat(sent.body()).endsWith(": buy milk");
                assertThat(sent.topic())
                    .startsWith("reminder-")
                    .isEqualTo(fixture.service.sent.getFirst().topic());
              });
    }
  }
}
