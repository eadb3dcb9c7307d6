package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.feature.moderation.BlockStore;
import io.kodama.feature.notifications.push.PushNotification;
import io.kodama.feature.notifications.store.PendingNotificationStore;
import io.kodama.model.DraftBuilder;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BlockedAuthorsIT {
  @Test
  void shouldNotNotifyOfOrCountMessagesOfBlockedUser() {
    try (NotifierFixture fixture =
        NotifierFixture.manual(Duration.ofMillis(500), Duration.ofSeconds(1))) {
      List<UserId> users = fixture.createUsers(3);
      UserId author = users.get(0);
      UserId blocker = users.get(1);
      UserId witness = users.get(2);
      RoomId room = fixture.room(RoomType.GROUP, users);
      new BlockStore(fixture.database).set(blocker, author, true, Actor.OPERATOR, fixture.now());

      fixture.send(room, author, "hello");
      fixture.runUntil(() -> !fixture.service.sent.isEmpty());
      fixture.edit(room, 1, author, "hello @all");
      fixture.runUntil(() -> fixture.service.sent.size() >= 2);

      assertThat(fixture.service.sent).extracting(PushNotification::userId).containsOnly(witness);
      assertThat(
              new PendingNotificationStore(fixture.database)
                  .countUnread(users, fixture.now(), Instant.EPOCH))
          .containsOnlyKeys(witness);
    }
  }

  @Test
  void shouldNotifyOfAndCountNoticesInTheNameOfBlockedUser() {
    try (NotifierFixture fixture =
        NotifierFixture.manual(Duration.ofMillis(500), Duration.ofSeconds(1))) {
      List<UserId> users = fixture.createUsers(2);
      UserId author = users.get(0);
      UserId blocker = users.get(1);
      RoomId room = fixture.room(RoomType.GROUP, users);
      new BlockStore(fixture.database).set(blocker, author, true, Actor.OPERATOR, fixture.now());
      fixture.database.useNoticeTypes(List.of("shop.paid"));

      fixture.send(room, author, "hello");
      fixture.messages.append(
          List.of(
              new DraftBuilder(room, author, "Paid", fixture.now())
                  .messageType("shop.paid")
                  .build()));
      fixture.runUntil(() -> !fixture.service.sent.isEmpty());

      assertThat(fixture.service.sent).extracting(PushNotification::userId).containsOnly(blocker);
      assertThat(
              new PendingNotificationStore(fixture.database)
                  .countUnread(users, fixture.now(), Instant.EPOCH))
          .isEqualTo(Map.of(blocker, Map.of(room, 1)));
    }
  }
}
