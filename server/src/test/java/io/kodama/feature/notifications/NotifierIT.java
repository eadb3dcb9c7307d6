package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.room.RoomNotificationSettings;
import io.kodama.core.store.Actor;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.store.RoomStore.ReadMarker;
import io.kodama.feature.groups.GroupStore;
import io.kodama.feature.notifications.push.PushNotification;
import io.kodama.feature.notifications.store.DeviceStore.NotificationPreferences;
import io.kodama.feature.notifications.store.DeviceStore.Payload;
import io.kodama.feature.notifications.store.DeviceStore.QuietHours;
import io.kodama.feature.notifications.store.PendingNotificationStore;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.NotificationLevel;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.outbound.PushOutcome;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests who is notified of which messages. Devices have half a second to confirm delivery, and two
 * notifications for a room are a second apart. The absence of a notification is verified with a
 * later message that is notified. The tests advance the clock and run the notifier.
 */
@Tag("system")
class NotifierIT {

  private static NotifierFixture fixture;

  @BeforeAll
  static void open() {
    fixture = NotifierFixture.manual(Duration.ofMillis(500), Duration.ofSeconds(1));
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  private static List<PushNotification> notificationsOf(UserId user) {
    return fixture.service.sent.stream().filter(n -> n.userId().equals(user)).toList();
  }

  /** Waits until the user has the given number of notifications, and returns the last. */
  private static PushNotification awaitNotifications(UserId user, int times) {
    fixture.runUntil(() -> notificationsOf(user).size() >= times);
    return notificationsOf(user).getLast();
  }

  /** Waits until all messages sent to the room so far are decided, sent and settled. */
  private static void awaitSettled(RoomId room, UserId writer, UserId witness) {
    int before = notificationsOf(witness).size();
    fixture.send(room, writer, "@" + name(witness) + " are you there?");
    awaitNotifications(witness, before + 1);
  }

  private static String name(UserId user) {
    return fixture.users.find(user).orElseThrow().username();
  }

  @Test
  void shouldNotifyRecipientButNotAuthor() {
    List<UserId> users = fixture.createUsers(2);
    RoomId room = fixture.room(RoomType.GROUP, users);

    fixture.send(room, users.get(0), "the cherries bloom");

    PushNotification notification = awaitNotifications(users.get(1), 1);
    assertThat(notification.roomId()).isEqualTo(room);
    assertThat(notification.title()).isEqualTo("Hanami");
    assertThat(notification.body()).isEqualTo("User " + users.get(0) + ": the cherries bloom");
    assertThat(notification.urgent()).isFalse();
    assertThat(notification.lifetime()).isBetween(Duration.ofHours(23), Duration.ofDays(1));
    assertThat(notificationsOf(users.get(0))).isEmpty();
  }

  @Test
  void shouldNotifyAllRoomsWhoseMessagesExceedTheReadBudget() {
    List<UserId> users = fixture.createUsers(2);
    List<RoomId> rooms =
        Stream.generate(() -> fixture.room(RoomType.GROUP, users)).limit(3).toList();
    String large = "a" + "\1".repeat(32_000);

    rooms.forEach(room -> fixture.send(room, users.get(0), large, large, large, "last"));

    awaitNotifications(users.get(1), rooms.size());
    assertThat(notificationsOf(users.get(1)))
        .extracting(PushNotification::roomId)
        .containsExactlyInAnyOrderElementsOf(rooms);
  }

  @Test
  void shouldNotifyOfflineUserImmediatelyAndOnce() {
    // Devices have three seconds, and the pause ends long before that.
    NotifierFixture other = NotifierFixture.manual(Duration.ofSeconds(3), Duration.ofMillis(100));
    try (other) {
      List<UserId> users = other.createUsers(3);
      UserId live = users.get(1);
      UserId offline = users.get(2);
      other.disconnect(List.of(offline));

      other.send(other.room(RoomType.GROUP, users), users.get(0), "who is there?");

      other.runUntil(() -> !other.service.sent.isEmpty());
      assertThat(other.service.sent).extracting(PushNotification::userId).containsExactly(offline);
      other.runUntil(() -> other.service.sent.size() > 1);
      // Any other notification decided in the same batch would be sent before this one.
      other.send(other.room(RoomType.DIRECT, List.of(live, offline)), live, "I am");
      other.runUntil(() -> other.service.sent.size() > 2);
      assertThat(other.service.sent)
          .extracting(PushNotification::userId)
          .containsExactly(offline, live, offline);
      assertThat(other.service.sent.getLast().body()).isEqualTo("I am");
    }
  }

  @Test
  void shouldNotNotifyOfDeletedMessage() {
    // Devices have three seconds to show a message themselves.
    NotifierFixture other = NotifierFixture.manual(Duration.ofSeconds(3), Duration.ofMillis(100));
    try (other) {
      List<UserId> users = other.createUsers(2);
      RoomId room = other.room(RoomType.GROUP, users);
      other.send(room, users.get(0), "for all", "a secret");
      other.delete(room, 2, users.get(0));

      other.runUntil(() -> !other.service.sent.isEmpty());
      assertThat(other.service.sent.getFirst().body()).endsWith("for all");
      assertThat(other.service.sent.getFirst().count()).isEqualTo(1);
    }
  }

  @Test
  void shouldSummarizeAllRoomsWhenServiceKeepsOneNotification() {
    List<UserId> users = fixture.createUsers(3);
    UserId writer = users.get(0);
    UserId reader = users.get(1);
    UserId dataClient = users.get(2);
    fixture.subscribe(dataClient, Payload.DATA);
    RoomId muted = fixture.room(RoomType.GROUP, users);
    fixture.devices.setRoomPreferences(
        muted, reader, new RoomNotificationSettings(NotificationLevel.NONE, null));
    fixture.send(muted, writer, "not for everybody");
    fixture.send(fixture.room(RoomType.GROUP, users), writer, "one");
    awaitNotifications(reader, 1);
    awaitNotifications(dataClient, 2);

    RoomId room = fixture.room(RoomType.GROUP, users);
    fixture.send(room, reader, "mine");
    fixture.send(room, writer, "two", "three");

    assertThat(notificationsOf(reader).getFirst().total()).isNull();
    assertThat(awaitNotifications(reader, 2).total()).isEqualTo("3 new messages in 2 rooms");
    assertThat(awaitNotifications(dataClient, 3).total()).isNull();
    assertThat(fixture.service.devices)
        .filteredOn(device -> device.address().equals("token-" + dataClient))
        .isNotEmpty()
        .allMatch(device -> device.payload() == Payload.DATA);
  }

  @ParameterizedTest
  @CsvSource({"DIRECT, 2, 2", "GROUP, 3, 2", "GROUP, 101, 1"})
  void shouldNotifyOfDirectMessagesAtTheMentionsLevel(RoomType type, int size, int count) {
    List<UserId> users = fixture.createUsers(size);
    RoomId room = new RoomId(fixture.ids.incrementAndGet());
    fixture.rooms.create(new NewRoom(room, type, null, users.getFirst(), users, fixture.now()));
    users.forEach(
        user ->
            fixture.devices.setPreferences(
                user, new NotificationPreferences(NotificationLevel.MENTIONS, null)));

    fixture.send(room, users.get(0), "@" + name(users.get(1)), "Can you open the door?");

    PushNotification sent = awaitNotifications(users.get(1), 1);
    assertThat(sent.count()).isEqualTo(count);
    assertThat(sent.urgent()).isTrue();
  }

  @Test
  void shouldBatchMessagesAndNotifyOfEachOnce() {
    List<UserId> users = fixture.createUsers(2);
    RoomId room = fixture.room(RoomType.DIRECT, users);
    fixture.send(room, users.get(0), "one", "two");

    PushNotification first = awaitNotifications(users.get(1), 1);
    assertThat(first.count()).isEqualTo(2);
    assertThat(first.body()).isEqualTo("2 new messages, two");
    assertThat(first.urgent()).isTrue();

    fixture.send(room, users.get(0), "three");
    PushNotification second = awaitNotifications(users.get(1), 2);
    assertThat(second.count()).isEqualTo(3);
    assertThat(second.topic()).isEqualTo(first.topic());
    assertThat(notificationsOf(users.get(1))).hasSize(2);
  }

  @Test
  void shouldNotNotifyWhenMessageWasDeliveredOrRead() {
    List<UserId> users = fixture.createUsers(4);
    RoomId room = fixture.room(RoomType.GROUP, users);
    fixture.receipts.delivered(room, users.get(1), 1);
    fixture.send(room, users.get(0), "hello");
    fixture.rooms.advanceReadMarkers(List.of(new ReadMarker(room, users.get(2), 1)));
    fixture.rooms.markUnread(new ReadMarker(room, users.get(2), 1));

    awaitNotifications(users.get(3), 1);
    awaitSettled(room, users.get(0), users.get(3));

    assertThat(notificationsOf(users.get(1))).hasSize(1).allMatch(n -> n.seq() == 2);
    assertThat(notificationsOf(users.get(2)))
        .hasSize(1)
        .allMatch(n -> n.seq() == 2 && n.count() == 1);
  }

  @Test
  void shouldNotifyThreadFollowersAndSkipQuietMessages() {
    List<UserId> users = fixture.createUsers(3);
    UserId writer = users.get(0);
    UserId follower = users.get(1);
    UserId other = users.get(2);
    RoomId room = fixture.room(RoomType.GROUP, users);
    users.forEach(
        p ->
            fixture.devices.setPreferences(
                p, new NotificationPreferences(NotificationLevel.MENTIONS, null)));
    Placement reply = new Placement(null, 1L, false, false);
    fixture.send(room, writer, "who brings tea?");
    fixture.send(room, follower, "I do", reply);
    fixture.send(room, writer, "@all 21.5 °C", new Placement(null, null, false, true));
    fixture.send(room, writer, "thank you", reply);

    PushNotification told = awaitNotifications(follower, 1);
    assertThat(told.body()).endsWith("thank you");
    assertThat(told.count()).isEqualTo(1);
    fixture.send(room, writer, "@all come");
    assertThat(awaitNotifications(other, 1).body()).endsWith("@all come");
    assertThat(notificationsOf(other)).hasSize(1);
  }

  @Test
  void shouldNotifyOnlyMembersOfMentionedGroup() {
    List<UserId> users = fixture.createUsers(3);
    UserId member = users.get(1);
    UserId other = users.get(2);
    RoomId room = fixture.room(RoomType.GROUP, users);
    users.forEach(
        user ->
            fixture.devices.setPreferences(
                user, new NotificationPreferences(NotificationLevel.MENTIONS, null)));
    String handle = name(other) + "-team"; // starts with a member's name
    new GroupStore(fixture.database)
        .change(
            Actor.OPERATOR,
            fixture.now(),
            writer ->
                writer.addMembers(
                    writer.createLocal(1, handle, "Team").orElseThrow(), List.of(member)));

    fixture.send(room, users.getFirst(), "@" + handle);

    assertThat(awaitNotifications(member, 1).body()).endsWith("@" + handle);
    fixture.send(room, users.getFirst(), "@all come");
    assertThat(awaitNotifications(other, 1).body()).endsWith("@all come");
    assertThat(notificationsOf(other)).hasSize(1);
  }

  @Test
  void shouldNameTheEditorWhoMentionsTheAuthorOfANote() {
    List<UserId> users = fixture.createUsers(3);
    UserId author = users.get(0);
    UserId editor = users.get(1);
    RoomId room = fixture.room(RoomType.GROUP, users);
    fixture.send(room, author, "Agenda");
    awaitNotifications(editor, 1);
    awaitNotifications(users.get(2), 1);
    fixture.change(room, 1, author, new Change.ShareAsNote());

    fixture.change(room, 1, editor, new Change.Edit("@" + name(author) + " Agenda", 1L));
    fixture.change(room, 1, users.get(2), new Change.Edit("@" + name(author) + " Minutes", 2L));

    assertThat(awaitNotifications(author, 1).body()).startsWith("User " + editor + ":");
    awaitSettled(room, author, users.get(2));
    assertThat(notificationsOf(author)).hasSize(1);
  }

  @Test
  void shouldNotifyUserMentionedByEditOnce() {
    List<UserId> users = fixture.createUsers(3);
    UserId writer = users.get(0);
    UserId mentioned = users.get(1);
    RoomId room = fixture.room(RoomType.GROUP, users);
    fixture.send(room, writer, "can you look?");
    awaitNotifications(mentioned, 1);
    awaitNotifications(users.get(2), 1);
    fixture.rooms.advanceReadMarkers(List.of(new ReadMarker(room, mentioned, 1)));

    fixture.edit(room, 1, writer, "@" + name(mentioned) + " can you look?");
    assertThat(awaitNotifications(mentioned, 2).body()).endsWith("can you look?");
    assertThat(notificationsOf(mentioned).getLast().urgent()).isTrue();
    fixture.edit(room, 1, writer, "@" + name(mentioned) + " can you look, please?");
    awaitSettled(room, writer, users.get(2));

    assertThat(awaitNotifications(mentioned, 3).seq())
        .as("of the last message, not of the edit")
        .isEqualTo(2);
    assertThat(notificationsOf(users.get(2))).hasSize(2);
  }

  @Test
  void shouldRecheckReadStateBeforeSending() {
    List<UserId> users = fixture.createUsers(3);
    RoomId room = fixture.room(RoomType.GROUP, users);
    fixture.service.outcomes.clear();
    fixture.send(room, users.get(0), "first");
    awaitNotifications(users.get(1), 1);
    // Decided half a second later, and held back by the one-second pause.
    fixture.send(room, users.get(0), "second");
    fixture.rooms.advanceReadMarkers(List.of(new ReadMarker(room, users.get(1), 2)));

    assertThat(awaitNotifications(users.get(2), 2).seq()).isEqualTo(2);
    awaitSettled(room, users.get(0), users.get(2));
    assertThat(notificationsOf(users.get(1))).noneMatch(n -> n.seq() == 2);
  }

  @Test
  void shouldRespectNotificationSettings() {
    List<UserId> users = fixture.createUsers(5);
    RoomId room = fixture.room(RoomType.GROUP, users);
    UserId writer = users.get(0);
    fixture.devices.setPreferences(
        users.get(1), new NotificationPreferences(NotificationLevel.MENTIONS, null));
    fixture.devices.setRoomPreferences(
        room, users.get(2), new RoomNotificationSettings(NotificationLevel.NONE, null));
    fixture.devices.setRoomPreferences(
        room, users.get(3), new RoomNotificationSettings(null, fixture.now().plusSeconds(3600)));

    fixture.send(room, writer, "hello all");
    awaitNotifications(users.get(4), 1);
    fixture.send(room, writer, "@" + name(users.get(1)) + " look");
    awaitNotifications(users.get(4), 2);
    awaitSettled(room, writer, users.get(4));

    assertThat(notificationsOf(users.get(1)))
        .hasSize(1)
        .allMatch(n -> n.urgent() && n.count() == 1);
    assertThat(notificationsOf(users.get(2))).isEmpty();
    assertThat(notificationsOf(users.get(3))).isEmpty();
  }

  @Test
  void shouldResolveMentionedMembers() {
    List<UserId> users = fixture.createUsers(3);
    RoomId room = fixture.room(RoomType.GROUP, users.subList(0, 2));
    String ann = name(users.get(1));
    String foreign = name(users.get(2));

    assertThat(mentionedNames(room, users.get(0), "お昼は@" + ann + "さんと、@" + foreign))
        .containsExactly(ann);
    assertThat(mentionedNames(room, users.get(0), "＠ＡＬＬ, @" + ann))
        .containsExactlyInAnyOrder("all", ann);
    assertThat(mentionedNames(room, users.get(0), "x@" + ann)).isEmpty();
    assertThat(mentionedNames(room, users.get(0), "`@all` https://x.test/@" + ann)).isEmpty();
  }

  @Test
  void shouldShowMentionsWithDisplayNames() {
    List<UserId> users = fixture.createUsers(2);
    UserId mentioned = users.get(1);
    String displayName = fixture.users.find(mentioned).orElseThrow().displayName();
    RoomId room = fixture.room(RoomType.DIRECT, users);

    fixture.send(room, users.get(0), "🌲 @%1$s `@%1$s`".formatted(name(mentioned)));

    assertThat(displayName).isNotEqualTo(name(mentioned));
    assertThat(awaitNotifications(mentioned, 1).body())
        .isEqualTo("🌲 @%s @%s".formatted(displayName, name(mentioned)));
  }

  private static Set<String> mentionedNames(RoomId room, UserId writer, String text) {
    MessageId id = new MessageId(1);
    Message message =
        new Message(room, 1, id, writer, UUID.randomUUID(), "text", text, fixture.now());
    ResolvedMentions mentioned =
        ResolvedMentions.in(List.of(message), new PendingNotificationStore(fixture.database));
    return mentioned.names().getOrDefault(id, Set.of());
  }

  @Test
  void shouldWaitForTheEndOfQuietHours() {
    List<UserId> users = fixture.createUsers(2);
    RoomId room = fixture.room(RoomType.DIRECT, users);
    Instant now = fixture.now();

    LocalTime end =
        now.plusSeconds(4).truncatedTo(ChronoUnit.SECONDS).atZone(ZoneOffset.UTC).toLocalTime();
    fixture.devices.setPreferences(
        users.get(1),
        new NotificationPreferences(
            NotificationLevel.ALL,
            new QuietHours(end.minusHours(1), end, ZoneOffset.UTC, Set.of())));

    fixture.send(room, users.get(0), "psst");
    awaitNotifications(users.get(1), 1);

    assertThat(fixture.now()).isAfter(now.plusSeconds(3));
    assertThat(notificationsOf(users.get(1))).hasSize(1);
  }

  @Test
  void shouldNotifyOfMessagesSentWhileNotifierWasStopped() {
    try (NotifierFixture other =
        NotifierFixture.started(Duration.ofMillis(1), Duration.ofSeconds(1))) {
      List<UserId> users = other.createUsers(2);
      RoomId room = other.room(RoomType.DIRECT, users);

      other.stop();
      other.send(room, users.get(0), "is anybody there?");
      other.restart();

      await().until(() -> !other.service.sent.isEmpty());
      assertThat(other.service.sent.getFirst().userId()).isEqualTo(users.get(1));
      assertThat(other.service.sent.getFirst().count()).isEqualTo(1);
    }
  }

  @Test
  void shouldDelayNotificationsOnlyForConnectedUsers() {
    List<UserId> users = fixture.createUsers(3);
    fixture.disconnect(List.of(users.get(2)));
    fixture.send(fixture.room(RoomType.GROUP, users), users.get(0), "hello");

    fixture.run(Duration.ZERO);
    assertThat(notificationsOf(users.get(2))).hasSize(1);
    fixture.run(Duration.ofMillis(499));
    assertThat(notificationsOf(users.get(1))).isEmpty();
    fixture.run(Duration.ofMillis(1));
    assertThat(notificationsOf(users.get(1))).hasSize(1);
  }

  @Test
  void shouldDecideOncePerRecipientAcrossManyRooms() {
    try (NotifierFixture other =
        NotifierFixture.manual(Duration.ofSeconds(5), Duration.ofSeconds(10))) {
      List<UserId> users = other.createUsers(51);
      other.disconnect(users);
      // More recipients than the decider reads in one page.
      for (int i = 0; i < 50; i++) {
        other.send(other.room(RoomType.GROUP, users), users.getFirst(), "hello");
      }

      other.run(Duration.ZERO);

      assertThat(other.metrics.scrape())
          .contains("kodama_push_notifications_total{hop=\"decided\",kind=\"fcm\"} 2500.0");
    }
  }

  @Test
  void shouldRetryWhenPostponedAndRemoveUnregisteredDevice() {
    NotifierFixture other = NotifierFixture.manual(Duration.ofMillis(100), Duration.ofSeconds(1));
    try (other) {
      List<UserId> users = other.createUsers(2);
      RoomId room = other.room(RoomType.DIRECT, users);
      other.service.outcomes.add(new PushOutcome.RetryLater("busy", Duration.ofMillis(10)));
      other.service.outcomes.add(new PushOutcome.Gone("unregistered"));

      other.send(room, users.get(0), "hello");

      other.runUntil(() -> other.service.sent.size() == 2);
      other.runUntil(() -> other.devices.list(users.get(1)).isEmpty());
      assertThat(other.metrics.scrape())
          .contains("kodama_push_notifications_total{hop=\"postponed\",kind=\"fcm\"} 1.0")
          .contains("kodama_push_notifications_total{hop=\"gone\",kind=\"fcm\"} 1.0")
          .contains("kodama_push_notifications_total{hop=\"sent\",kind=\"fcm\"} 2.0");
    }
  }

  @Test
  void shouldKeepDeviceThatResubscribedOrIsMisconfigured() {
    NotifierFixture other = NotifierFixture.manual(Duration.ofMillis(100), Duration.ofSeconds(1));
    try (other) {
      List<UserId> users = other.createUsers(2);
      RoomId room = other.room(RoomType.DIRECT, users);
      Instant before = other.now().minusSeconds(3600);
      other.service.outcomes.add(new PushOutcome.Gone("unregistered", before));
      other.service.outcomes.add(
          new PushOutcome.AddressMismatch("bad token", "look at the settings"));

      other.send(room, users.get(0), "hello");

      other.runUntil(
          () -> other.metrics.scrape().contains("_total{hop=\"misconfigured\",kind=\"fcm\"} 1.0"));
      assertThat(other.service.sent).hasSize(2);
      assertThat(other.devices.list(users.get(1))).hasSize(1);
    }
  }

  @Test
  void shouldNotifyEveryMemberOfLargeRoomOnce() {
    List<UserId> users = fixture.createUsers(2_500);
    RoomId room = fixture.room(RoomType.GROUP, users);

    fixture.send(room, users.getFirst(), "everybody");

    fixture.runUntil(
        () -> fixture.service.sent.stream().filter(n -> n.roomId().equals(room)).count() >= 2_499);
    assertThat(fixture.service.sent.stream().filter(n -> n.roomId().equals(room)))
        .extracting(PushNotification::userId)
        .doesNotHaveDuplicates()
        .hasSize(2_499)
        .doesNotContain(users.getFirst());
  }
}
