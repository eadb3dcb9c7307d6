package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.releases.PlainApiClient.Response;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The part of a {@link ReleaseScenario} with an application's backend: managed users, a managed
 * room, application data, and an undelivered event of the backend's webhook.
 */
record BackendScenario(ReleaseScenario scene, ExternalServices services, ArchiveDatabase database) {

  private static final String KEY = "manage key";
  private static final String BUYER = "managed user";
  private static final String ROOM = "managed room";
  private static final String RECEIVER = "/backend";
  private static final String SECRET = "whsec_bm90IGEgcmVhbCBiYWNrZW5kIHNlY3JldA==";
  private static final String RESERVED_TYPE = "shop.paid";
  private static final String UNDELIVERED = "while the backend was offline";
  private static final Map<String, ?> ORDER =
      Map.of(
          "room_type",
          "group",
          "managed",
          true,
          "name",
          "Order 4711",
          "external_id",
          "order-4711",
          "member_external_ids",
          List.of("shop|17", "shop|42"),
          "data",
          Map.of("state", "paid", "lineItems", List.of("花瓶")));

  static Map<String, String> settings(ExternalServices services) {
    return Map.of(
        "backend.webhook-url", services.receiver(RECEIVER),
        "backend.secret", SECRET,
        "backend.message-types", RESERVED_TYPE);
  }

  void run() {
    Map<String, ?> users =
        Map.of("users", List.of(managedUser("shop|17", "Buyer"), managedUser("shop|42", "Shop")));
    String seller =
        scene.call(KEY, "POST", "/admin/users", users).body().at("/users/1/user_id").asText();
    scene.store(BUYER, issueBuyerToken(scene.calls(), scene.token(KEY)));
    String room = createOrder(scene.calls(), scene.token(KEY));
    scene.store(ROOM, room);
    messages(room, seller);
    String path = "/rooms/" + room;
    scene.view(BUYER, "/users/me", "/scheduled", path, path + "/members", path + "/messages");
  }

  private static Map<String, ?> managedUser(String externalId, String name) {
    return Map.of(
        "external_id",
        externalId,
        "display_name",
        name,
        "managed",
        true,
        "data",
        Map.of("rating", 4.8));
  }

  private static String issueBuyerToken(PlainApiClient calls, String key) {
    return calls
        .call("POST", "/admin/tokens", key, Map.of("external_ids", List.of("shop|17")))
        .requireSuccess()
        .requiredAt("/tokens/0/access_token")
        .asText();
  }

  /** Returns the room's ID. A repeated call finds the room by its external ID. */
  private static String createOrder(PlainApiClient calls, String key) {
    return calls
        .call("POST", "/admin/rooms", key, Map.of("rooms", List.of(ORDER)))
        .requireSuccess()
        .requiredAt("/rooms/0/room_id")
        .asText();
  }

  private void messages(String room, String seller) {
    Map<String, ?> receipt =
        Map.of(
            "client_id",
            UUID.randomUUID(),
            "content",
            "Payment received",
            "message_type",
            RESERVED_TYPE,
            "data",
            Map.of("cents", 4200));
    scene.callFor(seller, "POST", "/rooms/" + room + "/messages", receipt);
    services.awaitSigned(RECEIVER, SECRET, "Payment received");
    MessagingScenario.schedule(
        scene, BUYER, room, Map.of("content", "Any news?", "data", Map.of("reminder", 1)));
    services.fail(RECEIVER);
    scene.post(BUYER, room, Map.of("content", UNDELIVERED, "data", Map.of("offer", 3900)));
    database.awaitRow("listeners WHERE made_by = 0 AND attempts > 0");
  }

  /** Call it after {@link PendingWorkScenario#verify}, which sends the scheduled messages. */
  static void verify(UpgradedServer server) {
    String room = "/rooms/" + server.stored(ROOM);
    server.services().awaitSigned(RECEIVER, SECRET, UNDELIVERED);
    server.services().awaitSigned(RECEIVER, SECRET, "order-4711");
    await()
        .atMost(ExternalServices.TIMEOUT)
        .until(() -> server.get(BUYER, room + "/messages").findPath("reminder").asInt() == 1);

    assertThat(createOrder(server.calls(), server.token(KEY))).isEqualTo(server.stored(ROOM));
    String token = issueBuyerToken(server.calls(), server.token(KEY));
    JsonNode buyer = server.calls().get("/users/me", token).requireSuccess();
    assertThat(buyer.get("user_id")).isEqualTo(server.get(BUYER, "/users/me").get("user_id"));

    Response rename = server.call(BUYER, "PATCH", "/users/me", Map.of("display_name", "Shop"));
    assertThat(rename.body().path("reason").asText()).isEqualTo("managed");
    assertThat(server.call(BUYER, "POST", room + "/leave", null).status()).isEqualTo(403);
  }
}
