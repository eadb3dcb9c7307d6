package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessagePosition;
import io.kodama.feature.notifications.push.PushNotification;
import io.kodama.feature.notifications.store.RequestNotice;
import io.kodama.feature.notifications.store.RequestNotifier;
import io.kodama.model.MessageRequest;
import io.kodama.model.MessageRequest.Assignee;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.db.Sql;
import io.kodama.platform.i18n.Languages;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the push notifications of tasks, approvals and paused series. */
class RequestPushIT {
  @Test
  void shouldOpenTheRoomOfAPausedSeries() {
    try (NotifierFixture fixture = NotifierFixture.manual(Duration.ZERO, Duration.ZERO)) {
      List<UserId> users = fixture.createUsers(2);
      RoomId room = fixture.room(RoomType.GROUP, users);
      fixture.database.transact(
          "notify",
          connection -> {
            new RequestNotifier(Optional::empty, fixture::now)
                .enqueuePausedSeries(connection, room, users.getFirst());
            return true;
          });

      fixture.run(Duration.ofSeconds(1));

      assertThat(fixture.service.sent)
          .singleElement()
          .returns(users.getFirst(), PushNotification::userId)
          .returns(room, PushNotification::roomId)
          .returns(Languages.match("en").text(TextKey.SERIES_PAUSED), PushNotification::body);
    }
  }

  @Test
  void shouldWaitForTheEndOfAPauseAndDropWhatWasAnsweredMeanwhile() {
    try (NotifierFixture fixture = NotifierFixture.manual(Duration.ZERO, Duration.ZERO)) {
      List<UserId> users = fixture.createUsers(3);
      List<UserId> assignees = users.subList(1, 3);
      RoomId room = fixture.room(RoomType.GROUP, users);
      fixture.send(room, users.getFirst(), "buy milk");
      List<Assignee> open = assignees.stream().map(Assignee::new).toList();
      fixture.change(
          room,
          1,
          users.getFirst(),
          new Change.SetRequest(
              new MessageRequest(MessageRequest.Kind.TASK, null, open, true, null, null)));
      fixture
          .database
          .write(
              Sql.parse(
                  "INSERT INTO notification_options (user_id, paused_until) SELECT unnest(:ids::bigint[]), :until"))
          .setLongs("ids", assignees, UserId::value)
          .set("until", fixture.now().plus(Duration.ofDays(3)))
          .update();
      fixture.database.transact(
          "notify",
          connection -> {
            new RequestNotifier(Optional::empty, fixture::now)
                .enqueue(
                    connection, RequestNotice.DUE, new MessagePosition(room, 1), assignees, null);
            return true;
          });

      fixture.run(Duration.ofDays(1));
      assertThat(fixture.service.sent).isEmpty();
      fixture.change(
          room, 1, users.get(2), new Change.RespondToRequest(MessageRequest.Status.DONE, null));
      fixture.run(Duration.ofDays(2));

      assertThat(fixture.service.sent)
          .filteredOn(sent -> sent.cause() instanceof PushNotification.Cause.Reminder)
          .singleElement()
          .satisfies(
              sent -> {
                assertThat(sent.userId()).isEqualTo(users.get(1));
                assertThat(sent.title()).isEqualTo("Task due");
                assertThat(sent.body()).endsWith("buy milk");
              });
    }
  }
}
