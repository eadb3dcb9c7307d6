package io.kodama.feature.integrations.outgoing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.Marketplace;
import io.kodama.core.rules.BackendSettings.Receiver;
import io.kodama.core.store.Actor;
import io.kodama.feature.integrations.outgoing.OutgoingWebhookStore.BackendDelay;
import io.kodama.model.RoomId;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.StandardWebhook;
import io.kodama.platform.outbound.TestWebhookReceiver;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests the webhook for all managed rooms. The test drives the clock and the jobs. */
class BackendWebhookIT {
  private static final String HOOK = "/events";

  private final ApiFixture api = ApiFixture.shared();
  private final Marketplace shop = new Marketplace(api);
  private final ApiUser buyer = shop.createUser();
  private final String order = api.newUsername();
  private final RoomId room = shop.createRoom(order, buyer);
  private volatile Instant now = ApiFixture.now();

  @AutoClose private final TestWebhookReceiver receiver = new TestWebhookReceiver();
  private final OutgoingWebhookStore webhooks =
      new OutgoingWebhookStore(
          api.database, new Receiver(receiver.url(HOOK), StandardWebhook.newSecret()));
  private final ManagedRoomWatcher watcher = new ManagedRoomWatcher(webhooks, () -> now);

  @AutoClose
  private final OutgoingWebhookDispatcher dispatcher =
      new OutgoingWebhookDispatcher(
          new OutgoingWebhookDispatcher.Ports(
              webhooks, api.messages, api.stores().changes(), api.metrics),
          new BoundedHttpClient(ApiFixture.TIMEOUT),
          ApiFixture.LOOPBACK,
          () -> now);

  private final ScheduledJob job =
      TestJobs.manual(() -> now).process(OutgoingWebhookDispatcher.JOB, api.database, dispatcher);

  private void send(RoomId in, String text) {
    assertThat(buyer.post("/rooms/" + in + "/messages", ApiFixture.newMessage(text)).status())
        .isEqualTo(202);
  }

  /** Returns all events of this test's user so far. */
  private List<JsonNode> deliver() {
    watcher.runOnce();
    TestJobs.run(job);
    return receiver.requests(HOOK).stream()
        .map(TestWebhookReceiver.Request::body)
        .filter(event -> event.at("/data/user_id").asText().equals(buyer.id()))
        .toList();
  }

  private List<String> deliverTexts() {
    return deliver().stream().map(event -> event.at("/data/content").asText()).toList();
  }

  private void execute(String sql) {
    api.database.autocommit(
        "prepare a checkpoint",
        connection -> {
          try (var statement = connection.createStatement()) {
            return statement.execute(sql);
          }
        });
  }

  private boolean isParked() {
    return api.database.autocommit(
        "read a checkpoint",
        connection -> {
          try (var statement = connection.createStatement();
              var rows =
                  statement.executeQuery(
                      "SELECT FROM listeners WHERE due_at = 'infinity' AND room_id = " + room)) {
            return rows.next();
          }
        });
  }

  @Test
  void shouldDeliverReplacedDataAsAChange() {
    send(room, "Tuesday");
    deliver();

    shop.callAs(
        buyer, "PATCH", "/rooms/" + room + "/messages/1", Map.of("data", Map.of("booked", true)));

    JsonNode event = deliver().getLast();
    assertThat(List.of("/type", "/room_external_id", "/data/data/booked"))
        .map(path -> event.at(path).asText())
        .containsExactly("message.changed", order, "true");
  }

  @Test
  void shouldDeliverOnlyManagedRoomsWithTheirExternalIds() {
    send(api.createGroup(api.createUser(), buyer), "private");
    send(room, "one");

    assertThat(deliver())
        .singleElement()
        .satisfies(
            event ->
                assertThat(
                        List.of("/type", "/room_external_id", "/user_external_id", "/data/content"))
                    .map(path -> event.at(path).asText())
                    .containsExactly("message.created", order, "id-" + buyer.username(), "one"));
    assertThat(buyer.get("/rooms/" + room + "/integrations").json().path("outgoing_webhooks"))
        .isEmpty();
  }

  @Test
  void shouldParkAnIdleRoomAndWakeItForMessagesAndChanges() {
    send(room, "one");
    deliver();
    assertThat(isParked()).isTrue();

    send(room, "two");
    deliver();
    buyer.patch("/rooms/" + room + "/messages/1", Map.of("content", "edited"));

    assertThat(deliverTexts()).containsExactly("one", "two", "edited");
    assertThat(isParked()).isTrue();
  }

  @Test
  void shouldDeliverAMessageThatArrivesDuringADelivery() {
    send(room, "one");
    receiver.handle(
        HOOK,
        call -> {
          receiver.respondWith(HOOK, 204);
          send(room, "two");
          watcher.runOnce();
          call.sendResponseHeaders(204, -1);
        });
    deliver();

    assertThat(deliverTexts()).containsExactly("one", "two");
  }

  @Test
  void shouldRetryInOrderEvenAfterGone() {
    send(room, "one");
    send(room, "two");
    receiver.respondWith(HOOK, 410);
    assertThat(deliverTexts()).containsExactly("one");

    receiver.respondWith(HOOK, 204);
    now = now.plus(Duration.ofMinutes(1));
    assertThat(deliverTexts()).containsExactly("one", "one", "two");
  }

  @Test
  void shouldDeliverEveryMessageAfterAnOutageOfManyDays() {
    send(room, "one");
    send(room, "two");
    receiver.respondWith(HOOK, 503);
    deliver();
    execute("UPDATE listeners SET attempts = 1000 WHERE room_id = " + room);
    now = now.plus(Duration.ofDays(40));
    assertThat(deliverTexts()).containsExactly("one", "one");
    assertThat(webhooks.backendDelay().error()).startsWith("503");
    assertThat(webhooks.backendDelay().oldest()).isBefore(now.minus(Duration.ofDays(39)));

    receiver.respondWith(HOOK, 204);
    now = now.plus(Duration.ofHours(1));
    assertThat(deliverTexts()).containsExactly("one", "one", "one", "two");
    assertThat(webhooks.backendDelay()).isEqualTo(new BackendDelay(null, null));
  }

  @Test
  void shouldRetryABatchWhoseRunsKeptCrashing() {
    send(room, "one");
    watcher.runOnce();
    dispatcher
        .claim(now, now.plusSeconds(1), 1)
        .forEach(
            task -> {
              dispatcher.setAside(task);
              dispatcher.release(task);
            });
    assertThat(deliverTexts()).isEmpty();
    assertThat(webhooks.backendDelay().error()).isEqualTo("An internal error occurred.");

    now = now.plus(Duration.ofMinutes(1));
    assertThat(deliverTexts()).containsExactly("one");
  }

  @Test
  void shouldDeliverTheEventsThatThePreviousReleaseSkipped() {
    send(room, "one");
    deliver();
    execute("INSERT INTO untold VALUES (%s, 1, 0, now(), '503')".formatted(room));
    receiver.respondWith(HOOK, 503);
    new ManagedRoomWatcher(webhooks, () -> now).runOnce();
    assertThat(deliverTexts()).containsExactly("one", "one");

    receiver.respondWith(HOOK, 204);
    now = now.plus(Duration.ofMinutes(1));
    assertThat(deliverTexts()).containsExactly("one", "one", "one");
    assertThat(isParked()).isTrue();
  }

  @Test
  void shouldNotWaitForMessagesThatRetentionDeleted() {
    send(room, "one");
    receiver.respondWith(HOOK, 503);
    deliver();
    execute(
        """
        WITH gone AS (DELETE FROM messages WHERE room_id = %1$s)
        UPDATE rooms SET expired_seq = 1 WHERE room_id = %1$s"""
            .formatted(room));

    now = now.plus(Duration.ofMinutes(1));
    assertThat(deliverTexts()).containsExactly("one");
    assertThat(isParked()).isTrue();
  }

  /** The checkpoint has the ID of its room, which a room admin knows. */
  @Test
  void shouldNotLetARoomAdminDeleteOrTakeOverTheCheckpoint() {
    send(room, "one");
    deliver();
    ApiUser clerk = api.createUser();
    execute(
        "INSERT INTO room_members (room_id, user_id, role, joined_at) VALUES (%s, %s, 'admin', now())"
            .formatted(room, clerk.id()));

    assertThat(webhooks.confirm(room.value(), room, clerk.userId(), Actor.OPERATOR, now))
        .isEqualTo(OutgoingWebhookStore.ConfirmResult.NOT_FOUND);
    assertThat(webhooks.delete(room.value(), room, Actor.OPERATOR, now)).isFalse();

    send(room, "two");
    assertThat(deliverTexts()).containsExactly("one", "two");
  }

  @Test
  void shouldLeaseNothingWithoutTheSetting() {
    send(room, "one");
    watcher.runOnce();

    assertThat(
            new OutgoingWebhookStore(api.database, null)
                .leaseNext(now, now, new OutgoingWebhookStore.Exclusions(List.of(), List.of())))
        .satisfies(
            leased ->
                assertThat(leased.filter(OutgoingWebhookStore.LeasedWebhook::isBackend)).isEmpty());
    assertThat(deliverTexts()).containsExactly("one");
  }
}
