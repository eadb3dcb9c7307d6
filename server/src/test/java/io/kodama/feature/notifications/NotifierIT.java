package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.room.RoomWishes;
import io.kodama.core.store.RoomStore.ReadMark;
import io.kodama.feature.notifications.push.Notification;
import io.kodama.feature.notifications.store.DeviceStore.Payload;
import io.kodama.feature.notifications.store.DeviceStore.QuietHours;
import io.kodama.feature.notifications.store.DeviceStore.Wishes;
import io.kodama.feature.notifications.store.NoticeStore;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.Notify;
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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests who is notified of which messages. Devices have half a second to confirm delivery, and two
 * notifications for a room are a second apart. The absence of a notification is verified with a
 * later message that is notified. The tests advance the clock and run the notifier.
 */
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

  private static List<Notification> told(UserId user) {
    return fixture.service.asked.stream().filter(n -> n.userId().equals(user)).toList();
  }

  /** Waits until the user has the given number of notifications, and returns the last. */
  private static Notification awaitTold(UserId user, int times) {
    fixture.runUntil(() -> told(user).size() >= times);
    return told(user).getLast();
  }

  /** Waits until all messages sent to the room so far are decided, sent and settled. */
  private static void awaitQuiet(RoomId room, UserId writer, UserId witness) {
    int before = told(witness).size();
    fixture.say(room, writer, "@" + name(witness) + " are you there?");
    awaitTold(witness, before + 1);
  }

  private static String name(UserId user) {
    return fixture.users.find(user).orElseThrow().username();
  }

  @Test
  void shouldTellWhomAMessageDidNotReachAndNotWhoWroteIt() {
    List<UserId> people = fixture.people(2);
    RoomId room = fixture.room(RoomType.GROUP, people);

    fixture.say(room, people.get(0), "the cherries bloom");

    Notification notification = awaitTold(people.get(1), 1);
    assertThat(notification.roomId()).isEqualTo(room);
    assertThat(notification.title()).isEqualTo("Hanami");
    assertThat(notification.body()).isEqualTo("User " + people.get(0) + ": the cherries bloom");
    assertThat(notification.urgent()).isFalse();
    assertThat(notification.lifetime()).isBetween(Duration.ofHours(23), Duration.ofDays(1));
    assertThat(told(people.get(0))).isEmpty();
  }

  @Test
  void shouldTellAtOnceAndOnceWhoHasNoLiveDevice() {
    // Devices have three seconds, and the pause ends long before that.
    NotifierFixture other = NotifierFixture.manual(Duration.ofSeconds(3), Duration.ofMillis(100));
    try (other) {
      List<UserId> people = other.people(3);
      UserId live = people.get(1);
      UserId away = people.get(2);
      other.leave(List.of(away));

      other.say(other.room(RoomType.GROUP, people), people.get(0), "who is there?");

      other.runUntil(() -> !other.service.asked.isEmpty());
      assertThat(other.service.asked).extracting(Notification::userId).containsExactly(away);
      other.runUntil(() -> other.service.asked.size() > 1);
      // Any other notification decided in the same batch would be sent before this one.
      other.say(other.room(RoomType.DIRECT, List.of(live, away)), live, "I am");
      other.runUntil(() -> other.service.asked.size() > 2);
      assertThat(other.service.asked)
          .extracting(Notification::userId)
          .containsExactly(away, live, away);
      assertThat(other.service.asked.getLast().body()).isEqualTo("I am");
    }
  }

  @Test
  void shouldNotTellOfWhatWasDeletedMeanwhile() {
    // Devices have three seconds to show a message themselves.
    NotifierFixture other = NotifierFixture.manual(Duration.ofSeconds(3), Duration.ofMillis(100));
    try (other) {
      List<UserId> people = other.people(2);
      RoomId room = other.room(RoomType.GROUP, people);
      other.say(room, people.get(0), "for all", "a secret");
      other.delete(room, 2, people.get(0));

      other.runUntil(() -> !other.service.asked.isEmpty());
      assertThat(other.service.asked.getFirst().body()).endsWith("for all");
      assertThat(other.service.asked.getFirst().count()).isEqualTo(1);
    }
  }

  @Test
  void shouldTellOfAllRoomsWhereOneNotificationIsKept() {
    List<UserId> people = fixture.people(3);
    UserId writer = people.get(0);
    UserId reader = people.get(1);
    UserId shower = people.get(2);
    fixture.subscribe(shower, Payload.DATA);
    RoomId muted = fixture.room(RoomType.GROUP, people);
    fixture.devices.setRoomWishes(muted, reader, new RoomWishes(Notify.NONE, null));
    fixture.say(muted, writer, "not for everybody");
    fixture.say(fixture.room(RoomType.GROUP, people), writer, "one");
    awaitTold(reader, 1);
    awaitTold(shower, 2);

    RoomId room = fixture.room(RoomType.GROUP, people);
    fixture.say(room, reader, "mine");
    fixture.say(room, writer, "two", "three");

    assertThat(told(reader).getFirst().total()).isNull();
    assertThat(awaitTold(reader, 2).total()).isEqualTo("3 new messages in 2 rooms");
    assertThat(awaitTold(shower, 3).total()).isNull();
    assertThat(fixture.service.devices)
        .filteredOn(device -> device.address().equals("token-" + shower))
        .isNotEmpty()
        .allMatch(device -> device.payload() == Payload.DATA);
  }

  @Test
  void shouldTellOfSeveralMessagesAtOnceAndOfEachOnce() {
    List<UserId> people = fixture.people(2);
    RoomId room = fixture.room(RoomType.DIRECT, people);
    fixture.say(room, people.get(0), "one", "two");

    Notification first = awaitTold(people.get(1), 1);
    assertThat(first.count()).isEqualTo(2);
    assertThat(first.body()).isEqualTo("2 new messages, two");
    assertThat(first.urgent()).isTrue();

    fixture.say(room, people.get(0), "three");
    Notification second = awaitTold(people.get(1), 2);
    assertThat(second.count()).isEqualTo(3);
    assertThat(second.topic()).isEqualTo(first.topic());
    assertThat(told(people.get(1))).hasSize(2);
  }

  @Test
  void shouldNotTellWhoHasItOnSomeDeviceOrHasReadIt() {
    List<UserId> people = fixture.people(4);
    RoomId room = fixture.room(RoomType.GROUP, people);
    fixture.receipts.delivered(room, people.get(1), 1);
    fixture.say(room, people.get(0), "hello");
    fixture.rooms.advanceReads(List.of(new ReadMark(room, people.get(2), 1)));
    fixture.rooms.markUnread(new ReadMark(room, people.get(2), 1));

    awaitTold(people.get(3), 1);
    awaitQuiet(room, people.get(0), people.get(3));

    assertThat(told(people.get(1))).hasSize(1).allMatch(n -> n.seq() == 2);
    assertThat(told(people.get(2))).hasSize(1).allMatch(n -> n.seq() == 2 && n.count() == 1);
  }

  @Test
  void shouldTellOfAnswersWhoeverFollowsTheThreadAndNobodyOfQuietMessages() {
    List<UserId> people = fixture.people(3);
    UserId writer = people.get(0);
    UserId follower = people.get(1);
    UserId other = people.get(2);
    RoomId room = fixture.room(RoomType.GROUP, people);
    people.forEach(p -> fixture.devices.setWishes(p, new Wishes(Notify.MENTIONS, null)));
    Placement answer = new Placement(null, 1L, false, false);
    fixture.say(room, writer, "who brings tea?");
    fixture.say(room, follower, "I do", answer);
    fixture.say(room, writer, "@all 21.5 °C", new Placement(null, null, false, true));
    fixture.say(room, writer, "thank you", answer);

    Notification told = awaitTold(follower, 1);
    assertThat(told.body()).endsWith("thank you");
    assertThat(told.count()).isEqualTo(1);
    fixture.say(room, writer, "@all come");
    assertThat(awaitTold(other, 1).body()).endsWith("@all come");
    assertThat(told(other)).hasSize(1);
  }

  @Test
  void shouldTellOnceWhomAnEditNames() {
    List<UserId> people = fixture.people(3);
    UserId writer = people.get(0);
    UserId named = people.get(1);
    RoomId room = fixture.room(RoomType.GROUP, people);
    fixture.say(room, writer, "can you look?");
    awaitTold(named, 1);
    awaitTold(people.get(2), 1);
    fixture.rooms.advanceReads(List.of(new ReadMark(room, named, 1)));

    fixture.edit(room, 1, writer, "@" + name(named) + " can you look?");
    assertThat(awaitTold(named, 2).body()).endsWith("can you look?");
    assertThat(told(named).getLast().urgent()).isTrue();
    fixture.edit(room, 1, writer, "@" + name(named) + " can you look, please?");
    awaitQuiet(room, writer, people.get(2));

    assertThat(awaitTold(named, 3).seq()).as("of the last message, not of the edit").isEqualTo(2);
    assertThat(told(people.get(2))).hasSize(2);
  }

  @Test
  void shouldLookOnceMoreBeforeItTells() {
    List<UserId> people = fixture.people(3);
    RoomId room = fixture.room(RoomType.GROUP, people);
    fixture.service.answers.clear();
    fixture.say(room, people.get(0), "first");
    awaitTold(people.get(1), 1);
    // Decided half a second later, and held back by the one-second pause.
    fixture.say(room, people.get(0), "second");
    fixture.rooms.advanceReads(List.of(new ReadMark(room, people.get(1), 2)));

    assertThat(awaitTold(people.get(2), 2).seq()).isEqualTo(2);
    awaitQuiet(room, people.get(0), people.get(2));
    assertThat(told(people.get(1))).noneMatch(n -> n.seq() == 2);
  }

  @Test
  void shouldTellOnlyWhatIsWanted() {
    List<UserId> people = fixture.people(5);
    RoomId room = fixture.room(RoomType.GROUP, people);
    UserId writer = people.get(0);
    fixture.devices.setWishes(people.get(1), new Wishes(Notify.MENTIONS, null));
    fixture.devices.setRoomWishes(room, people.get(2), new RoomWishes(Notify.NONE, null));
    fixture.devices.setRoomWishes(
        room, people.get(3), new RoomWishes(null, fixture.now().plusSeconds(3600)));

    fixture.say(room, writer, "hello all");
    awaitTold(people.get(4), 1);
    fixture.say(room, writer, "@" + name(people.get(1)) + " look");
    awaitTold(people.get(4), 2);
    awaitQuiet(room, writer, people.get(4));

    assertThat(told(people.get(1))).hasSize(1).allMatch(n -> n.urgent() && n.count() == 1);
    assertThat(told(people.get(2))).isEmpty();
    assertThat(told(people.get(3))).isEmpty();
  }

  @Test
  void shouldKnowWhomAMessageNames() {
    List<UserId> people = fixture.people(3);
    RoomId room = fixture.room(RoomType.GROUP, people.subList(0, 2));
    String ann = name(people.get(1));
    String foreign = name(people.get(2));

    assertThat(named(room, people.get(0), "お昼は@" + ann + "さんと、@" + foreign)).containsExactly(ann);
    assertThat(named(room, people.get(0), "＠ＡＬＬ, @" + ann)).containsExactlyInAnyOrder("all", ann);
    assertThat(named(room, people.get(0), "x@" + ann)).isEmpty();
    assertThat(named(room, people.get(0), "`@all` https://x.test/@" + ann)).isEmpty();
  }

  @Test
  void shouldShowMentionsWithDisplayNames() {
    List<UserId> people = fixture.people(2);
    UserId named = people.get(1);
    String displayName = fixture.users.find(named).orElseThrow().displayName();
    RoomId room = fixture.room(RoomType.DIRECT, people);

    fixture.say(room, people.get(0), "🌲 @%1$s `@%1$s`".formatted(name(named)));

    assertThat(displayName).isNotEqualTo(name(named));
    assertThat(awaitTold(named, 1).body())
        .isEqualTo("🌲 @%s `@%s`".formatted(displayName, name(named)));
  }

  private static Set<String> named(RoomId room, UserId writer, String text) {
    MessageId id = new MessageId(1);
    Message message =
        new Message(room, 1, id, writer, UUID.randomUUID(), "text", text, fixture.now());
    Named named = Named.in(List.of(message), new NoticeStore(fixture.database));
    return named.names().getOrDefault(id, Set.of());
  }

  @Test
  void shouldWaitForTheEndOfQuietHours() {
    List<UserId> people = fixture.people(2);
    RoomId room = fixture.room(RoomType.DIRECT, people);
    Instant now = fixture.now();

    LocalTime end =
        now.plusSeconds(4).truncatedTo(ChronoUnit.SECONDS).atZone(ZoneOffset.UTC).toLocalTime();
    fixture.devices.setWishes(
        people.get(1),
        new Wishes(Notify.ALL, new QuietHours(end.minusHours(1), end, ZoneOffset.UTC)));

    fixture.say(room, people.get(0), "psst");
    awaitTold(people.get(1), 1);

    assertThat(fixture.now()).isAfter(now.plusSeconds(3));
    assertThat(told(people.get(1))).hasSize(1);
  }

  @Test
  void shouldTellWhatWasWrittenWhileNobodyNotified() {
    try (NotifierFixture other =
        NotifierFixture.started(Duration.ofMillis(1), Duration.ofSeconds(1))) {
      List<UserId> people = other.people(2);
      RoomId room = other.room(RoomType.DIRECT, people);

      other.stop();
      other.say(room, people.get(0), "is anybody there?");
      other.startAgain();

      await().until(() -> !other.service.asked.isEmpty());
      assertThat(other.service.asked.getFirst().userId()).isEqualTo(people.get(1));
      assertThat(other.service.asked.getFirst().count()).isEqualTo(1);
    }
  }

  @Test
  void shouldDelayNotificationsOnlyForConnectedUsers() {
    List<UserId> people = fixture.people(3);
    fixture.leave(List.of(people.get(2)));
    fixture.say(fixture.room(RoomType.GROUP, people), people.get(0), "hello");

    fixture.run(Duration.ZERO);
    assertThat(told(people.get(2))).hasSize(1);
    fixture.run(Duration.ofMillis(499));
    assertThat(told(people.get(1))).isEmpty();
    fixture.run(Duration.ofMillis(1));
    assertThat(told(people.get(1))).hasSize(1);
  }

  @Test
  void shouldDecideOncePerRecipientAcrossManyRooms() {
    try (NotifierFixture other =
        NotifierFixture.manual(Duration.ofSeconds(5), Duration.ofSeconds(10))) {
      List<UserId> people = other.people(51);
      other.leave(people);
      // More recipients than the decider reads in one page.
      for (int i = 0; i < 50; i++) {
        other.say(other.room(RoomType.GROUP, people), people.getFirst(), "hello");
      }

      other.run(Duration.ZERO);

      assertThat(other.metrics.scrape())
          .contains("kodama_push_notifications_total{hop=\"decided\",kind=\"fcm\"} 2500.0");
    }
  }

  @Test
  void shouldAskAgainWhenTheServiceSaysLaterAndForgetWhoIsGone() {
    NotifierFixture other = NotifierFixture.manual(Duration.ofMillis(100), Duration.ofSeconds(1));
    try (other) {
      List<UserId> people = other.people(2);
      RoomId room = other.room(RoomType.DIRECT, people);
      other.service.answers.add(new PushOutcome.Later("busy", Duration.ofMillis(10)));
      other.service.answers.add(new PushOutcome.Gone("unregistered"));

      other.say(room, people.get(0), "hello");

      other.runUntil(() -> other.service.asked.size() == 2);
      other.runUntil(() -> other.devices.devices(people.get(1)).isEmpty());
      assertThat(other.metrics.scrape())
          .contains("kodama_push_notifications_total{hop=\"postponed\",kind=\"fcm\"} 1.0")
          .contains("kodama_push_notifications_total{hop=\"gone\",kind=\"fcm\"} 1.0")
          .contains("kodama_push_notifications_total{hop=\"sent\",kind=\"fcm\"} 2.0");
    }
  }

  @Test
  void shouldKeepWhoAskedAgainSinceAndWhomAWrongSettingMakesUnknown() {
    NotifierFixture other = NotifierFixture.manual(Duration.ofMillis(100), Duration.ofSeconds(1));
    try (other) {
      List<UserId> people = other.people(2);
      RoomId room = other.room(RoomType.DIRECT, people);
      Instant before = other.now().minusSeconds(3600);
      other.service.answers.add(new PushOutcome.Gone("unregistered", before));
      other.service.answers.add(new PushOutcome.Foreign("bad token", "look at the settings"));

      other.say(room, people.get(0), "hello");

      other.runUntil(
          () -> other.metrics.scrape().contains("_total{hop=\"misconfigured\",kind=\"fcm\"} 1.0"));
      assertThat(other.service.asked).hasSize(2);
      assertThat(other.devices.devices(people.get(1))).hasSize(1);
    }
  }

  @Test
  void shouldTellEveryMemberOfALargeRoomOnce() {
    List<UserId> people = fixture.people(2_500);
    RoomId room = fixture.room(RoomType.GROUP, people);

    fixture.say(room, people.getFirst(), "everybody");

    fixture.runUntil(
        () -> fixture.service.asked.stream().filter(n -> n.roomId().equals(room)).count() >= 2_499);
    assertThat(fixture.service.asked.stream().filter(n -> n.roomId().equals(room)))
        .extracting(Notification::userId)
        .doesNotHaveDuplicates()
        .hasSize(2_499)
        .doesNotContain(people.getFirst());
  }
}
