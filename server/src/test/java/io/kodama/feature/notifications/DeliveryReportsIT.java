package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.SettingsCatalog;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.deliveryreceipts.memory.MemoryDeliveryReceipts;
import io.kodama.feature.notifications.diagnostics.DeliveryReport;
import io.kodama.feature.notifications.diagnostics.DeliveryReports;
import io.kodama.feature.notifications.push.PushNotification;
import io.kodama.feature.notifications.push.PushSettings;
import io.kodama.feature.notifications.store.Badge;
import io.kodama.feature.notifications.store.BadgeCounts;
import io.kodama.feature.notifications.store.DeviceStore;
import io.kodama.feature.notifications.store.DirectPushStore;
import io.kodama.feature.notifications.store.MessageConsumer;
import io.kodama.feature.notifications.store.PendingNotificationStore;
import io.kodama.feature.notifications.store.PushLog;
import io.kodama.feature.notifications.store.PushResult;
import io.kodama.model.PushKind;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.outbound.PushOutcome;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that delivery reports, test notifications and badge counts match what happened. */
class DeliveryReportsIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ApiUser bob = api.createUser();
  private final RoomId room = api.createGroup(ann, bob);
  private final String roomSettings = "/rooms/" + room + "/notifications";
  private final RecordingPushService service = new RecordingPushService();
  private final MemoryDeliveryReceipts receipts = new MemoryDeliveryReceipts(System::nanoTime);
  private final Metrics metrics = new Metrics();
  private volatile Duration ahead = Duration.ZERO;
  private final InstantSource clock = () -> Instant.now().plus(ahead);
  private final PushNotifier notifier =
      new PushNotifier(
          new PushNotifier.Dependencies(
              new MessageConsumer(api.database, MessageConsumer.Purpose.PUSH),
              new PendingNotificationStore(api.database),
              new DeviceStore(api.database),
              api.users,
              api.messages,
              receipts,
              api.presence,
              new NotifierFixture.DirectQueue()),
          List.of(service),
          SettingsCatalog.sources().flags(Map.of("push.wait", "0s")).load().get(PushSettings.GROUP),
          clock,
          metrics);
  private final DeliveryReports reports =
      new DeliveryReports(
          api.database, api.messages, receipts, Duration.ofDays(1), Instant.EPOCH, clock);

  @BeforeEach
  void subscribe() {
    bob.put(
        "/devices/phone/push", Map.of("kind", "fcm", "subscription", Map.of("token", bob.id())));
    run(); // sends what other tests left
    service.sent.clear();
  }

  @AfterEach
  void close() {
    bob.delete("/devices/phone/push");
    notifier.close();
    metrics.close();
  }

  private void run() {
    ahead = ahead.plusMinutes(1);
    notifier.start(TestJobs.manual(clock)).forEach(TestJobs::run);
  }

  private String send(RoomId to, String content, Map<String, ?> fields) {
    Map<String, Object> body = new HashMap<>(ApiFixture.newMessage(content));
    body.putAll(fields);
    // Messages have millisecond times. An earlier change must not share the millisecond.
    long before = System.currentTimeMillis();
    await().pollInterval(Duration.ofMillis(1)).until(() -> System.currentTimeMillis() > before);
    String path = "/rooms/" + to + "/messages";
    assertThat(ann.post(path, body).status()).isEqualTo(202);
    return path + "/" + api.messages.findHeads(List.of(to)).get(to).seq();
  }

  private static Map<String, ?> quietForAnHour() {
    LocalTime now = LocalTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.MINUTES);
    return Map.of(
        "level",
        "all",
        "quiet_hours",
        Map.of(
            "from",
            now.minusHours(1).toString(),
            "to",
            now.plusHours(1).toString(),
            "time_zone",
            "UTC"));
  }

  private String notifyOf(String content, Map<String, ?> fields) {
    String message = send(room, content, fields);
    run();
    return message;
  }

  private String notifyOf(String content) {
    return notifyOf(content, Map.of());
  }

  private String status(String message) {
    return bob.get(message + "/delivery").text("status");
  }

  @Test
  void shouldNameTheRuleThatAppliedAtTheTime() {
    Map<String, String> expected = new LinkedHashMap<>();
    String root = notifyOf("root");
    expected.put(root, "sent");
    expected.put(notifyOf("a", Map.of("thread_seq", 1)), "thread_not_followed");
    api.client.call(bob.token(), "PUT", root + "/follow");
    expected.put(notifyOf("a", Map.of("thread_seq", 1)), "sent");
    bob.delete(root + "/follow");
    expected.put(notifyOf("a", Map.of("quiet", true)), "silent");
    bob.put(roomSettings, Map.of("muted_until", "2999-01-01T00:00:00Z"));
    expected.put(notifyOf("a"), "muted");
    bob.put(roomSettings, Map.of("level", "none"));
    expected.put(notifyOf("a"), "room_off");
    bob.put(roomSettings, Map.of());
    bob.put("/users/me/notifications", Map.of("level", "none"));
    expected.put(notifyOf("a"), "notifications_off");
    bob.put("/users/me/notifications", Map.of("level", "mentions"));
    expected.put(notifyOf("a"), "mentions_only");
    expected.put(notifyOf("@" + bob.username()), "sent");
    bob.put("/users/me/notifications", Map.of("level", "all"));
    api.client.call(bob.token(), "PUT", "/blocks/" + ann.id());
    expected.put(notifyOf("a"), "blocked");
    bob.delete("/blocks/" + ann.id());
    bob.delete("/devices/phone/push");
    expected.put(notifyOf("a"), "no_device");
    assertThat(service.sent).extracting(PushNotification::seq).containsExactly(1L, 3L, 9L);
    subscribe();
    expected.put(notifyOf("a"), "sent");
    DeliveryReports.prune(api.database, Instant.now());

    expected.forEach(
        (message, status) -> assertThat(status(message)).as(message).isEqualTo(status));
    assertThat(ann.get(root + "/delivery").text("status")).isEqualTo("own_message");
  }

  @Test
  void shouldReportResponsesToUserAndAdministrator() {
    String message = send(room, "secret", Map.of());
    assertThat(status(message)).isEqualTo("pending");
    service.outcomes.add(new PushOutcome.RetryLater("503 busy", null));
    run();

    TestResponse own = bob.get(message + "/delivery");
    assertThat(own.text("status")).isEqualTo("failed");
    assertThat(own.body()).contains("HTTP 503 busy", "retry_at").doesNotContain("secret");
    String list = "/admin/users/" + bob.id() + "/deliveries";
    assertThat(api.admin().get(list).json().get("deliveries")).containsExactly(own.json());
    assertThat(api.admin().get(list + "?seq=1&room_id=" + room).json().get("deliveries"))
        .containsExactly(own.json());
    assertThat(api.admin().get(list + "?seq=1").status()).isEqualTo(422);
    assertThat(api.createUser().get(message + "/delivery").status()).isEqualTo(404);
    assertThat(bob.get("/rooms/" + room + "/messages/" + Long.MAX_VALUE + "/delivery").status())
        .isEqualTo(404);
    run();
    assertThat(status(message)).isEqualTo("sent");

    service.outcomes.add(new PushOutcome.Gone("404"));
    assertThat(bob.get(notifyOf("b") + "/delivery").fieldValues("devices", "outcome"))
        .containsExactly("gone");
  }

  @Test
  void shouldReportQuietHours() {
    bob.put("/users/me/notifications", quietForAnHour());
    String first = notifyOf("a");
    String second = notifyOf("b");
    assertThat(List.of(status(first), status(second))).containsOnly("quiet_hours");

    bob.post("/rooms/" + room + "/read", Map.of("seq", 1));
    ahead = Duration.ofHours(2);
    run();

    assertThat(List.of(status(first), status(second))).containsExactly("cancelled", "sent");
  }

  @Test
  void shouldReportDeviceThatShowedMessageAndBoundTheLog() {
    receipts.delivered(room, bob.userId(), NotifierFixture.PHONE, 1);
    notifyOf("a");
    DeliveryReport report = reports.find(bob.userId(), room, 1).orElseThrow();
    assertThat(report.status()).isEqualTo("shown");
    assertThat(report.devices().getFirst().received()).isTrue();

    for (int i = 0; i <= PushLog.CAPACITY; i++) {
      notifyOf("b");
    }
    PushLog log = new PushLog(api.database);
    assertThat(log.list(bob.userId(), room).get(NotifierFixture.PHONE)).hasSize(PushLog.CAPACITY);
    assertThat(reports.find(bob.userId(), room, 1).orElseThrow().status()).isEqualTo("unknown");

    ahead = Duration.ofDays(4);
    DeliveryReports.prune(api.database, clock.instant());
    assertThat(log.list(bob.userId(), room)).isEmpty();
    assertThat(reports.find(bob.userId(), room, 2).orElseThrow().status()).isEqualTo("too_old");
  }

  @Test
  void shouldReturnResponseToTestNotification() {
    metrics.register(DirectPushSender.ATTEMPTS);
    service.outcomes.add(new PushOutcome.Gone("404 UNREGISTERED"));
    CompletableFuture<TestResponse> test =
        CompletableFuture.supplyAsync(() -> bob.post("/push/test"));
    await()
        .until(
            () -> {
              notifier.start(TestJobs.manual(clock)).forEach(TestJobs::run);
              return test.isDone();
            });

    assertThat(test.join().fieldValues("devices", "detail"))
        .as(test.join().body())
        .containsExactly("HTTP 404 UNREGISTERED");
    assertThat(metrics.scrape()).contains("kodama_push_direct_total{outcome=\"test_failed\"} 1.0");
    assertThat(bob.post("/push/test").json().get("devices")).isEmpty();
    assertThat(Stream.generate(() -> bob.post("/push/test").status()).limit(10)).contains(429);
    new DirectPushStore(api.database).prune(Instant.now().plus(Duration.ofMinutes(2)));
    assertThat(
            api.database
                .query(Sql.parse("SELECT FROM direct_pushes WHERE user_id = :id"))
                .set("id", bob.userId())
                .exists())
        .isFalse();
  }

  @Test
  void shouldHideResponseBodyOfUserSuppliedEndpoint() {
    assertThat(
            PushResult.of(PushKind.WEBPUSH, new PushOutcome.Rejected("400 internal data")).detail())
        .isEqualTo("HTTP 400");
  }

  @Test
  void shouldCountUnreadRoomsForBadge() {
    Supplier<Integer> badge = () -> badgeOfBob().unreadRooms();
    notifyOf("a", Map.of("quiet", true));
    assertThat(badge.get()).isZero();
    notifyOf("a");
    assertThat(badge.get()).isOne();
    bob.put(roomSettings, Map.of("level", "none"));
    assertThat(badge.get()).isZero();
    notifyOf("@all");
    assertThat(badge.get()).isOne();
  }

  @Test
  void shouldCountDirectRoomsMentionsAndThreadsForInbox() {
    RoomId direct = api.createDirectRoom(ann, bob);
    notifyOf("a");
    assertThat(badgeOfBob().inbox()).isZero();
    send(direct, "a", Map.of());
    assertThat(badgeOfBob().inbox()).isOne();
    bob.put("/rooms/" + room + "/messages/1/follow", "");
    notifyOf("reply", Map.of("thread_seq", 1));
    assertThat(badgeOfBob().inbox()).isEqualTo(2);
    notifyOf("@all", Map.of("thread_seq", 1));
    assertThat(badgeOfBob().inbox()).as("a thread counts once").isEqualTo(2);
    notifyOf("@all");
    notifyOf("@all");
    assertThat(badgeOfBob().inbox()).as("a room counts once").isEqualTo(3);
    bob.put("/rooms/" + direct + "/notifications", Map.of("level", "none"));
    assertThat(badgeOfBob().inbox()).isEqualTo(2);
  }

  private Badge badgeOfBob() {
    return new BadgeCounts(api.database).of(Set.of(bob.userId()), Instant.now()).get(bob.userId());
  }

  @Test
  void shouldReportAPauseAfterItHasEnded() {
    Instant until = Instant.now().plusSeconds(3_600).truncatedTo(ChronoUnit.MILLIS);
    bob.put("/users/me/notifications/pause", Map.of("until", until.toString()));
    String message = send(room, "during", Map.of());
    run();
    bob.delete("/users/me/notifications/pause");

    TestResponse report = bob.get(message + "/delivery");
    assertThat(report.text("status")).isEqualTo("notifications_off");
    assertThat(Instant.parse(report.text("paused_until"))).isEqualTo(until);
  }
}
