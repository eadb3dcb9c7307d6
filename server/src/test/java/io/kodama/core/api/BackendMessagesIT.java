package io.kodama.core.api;

import static io.kodama.app.api.Marketplace.assertManaged;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.Marketplace;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.core.store.Right;
import io.kodama.model.RoomId;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the data of messages, and the message types that only the backend may send. */
class BackendMessagesIT {
  private static final String PAID = "shop.paid";
  private static final ValidatingApiClient SERVER =
      ApiFixture.shared().serveWith(options -> options.config.put("backend.message-types", PAID));

  private final ApiFixture api = ApiFixture.shared();
  private final Marketplace shop = new Marketplace(api);
  private final ApiUser buyer = shop.createUser().withClient(SERVER);
  private final ApiUser bot = api.createBot("read", "write").withClient(SERVER);
  private final RoomId room = shop.createRoom(api.newUsername(), buyer, bot);
  private final String messages = "/rooms/" + room + "/messages";

  private static Map<String, Object> message(Map<String, ?> fields) {
    Map<String, Object> message = new HashMap<>(ApiFixture.newMessage("Paid"));
    message.putAll(fields);
    return message;
  }

  @Test
  void shouldLetOnlyTheBackendSendItsTypes() {
    Map<String, Object> paid =
        message(
            Map.of(
                "message_type",
                PAID,
                "room_id",
                room.toString(),
                "send_at",
                ApiFixture.now().plusSeconds(86_400).toString()));
    String key = api.createApiKey(api.newUsername(), Right.READ, Right.WRITE);

    assertManaged(
        buyer.post(messages, paid),
        bot.post(messages, paid),
        buyer.post("/scheduled", paid),
        shop.callAs(key, buyer, "POST", messages, paid));
    assertThat(buyer.get(messages).json().path("messages")).isEmpty();
    assertThat(shop.callAs(buyer, "POST", messages, paid).status()).isEqualTo(202);
    assertThat(buyer.post(messages, message(Map.of("message_type", "shop.offer"))).status())
        .isEqualTo(202);
  }

  @Test
  void shouldKeepTheAuthorFromChangingOrCopyingAMessageOfTheBackend() {
    shop.callAs(buyer, "POST", messages, message(Map.of("message_type", PAID)));
    Map<String, String> edit = Map.of("content", "Refunded");

    assertManaged(buyer.patch(messages + "/1", edit), buyer.delete(messages + "/1"));
    assertThat(
            buyer
                .post(
                    messages,
                    message(Map.of("forward", Map.of("room_id", room.toString(), "seq", 1))))
                .status())
        .isEqualTo(422);
    assertThat(shop.callAs(buyer, "PATCH", messages + "/1", edit).text("content"))
        .isEqualTo("Refunded");
    assertThat(shop.callAs(buyer, "DELETE", messages + "/1", null).status()).isEqualTo(204);
  }

  @Test
  void shouldListItsTypesForClients() {
    assertThat(buyer.get("/users/me").json().path("backend_message_types"))
        .hasToString("[\"shop.paid\"]");
  }

  @Test
  void shouldLetTheBackendPostInAManagedAnnouncementRoom() {
    shop.callAs(buyer, "PATCH", "/rooms/" + room, Map.of("posts_from", "admins"));

    assertThat(buyer.post(messages, message(Map.of())).status()).isEqualTo(403);
    assertThat(shop.callAs(buyer, "POST", messages, message(Map.of())).status()).isEqualTo(202);
  }

  @Test
  void shouldKeepDataThroughAnEditButNotAForwardOrADeletion() {
    buyer.post(messages, message(Map.of("data", Map.of("total_Cents", 4200))));

    assertThat(buyer.patch(messages + "/1", Map.of("content", "New")).json().path("data"))
        .hasToString("{\"total_Cents\":4200}");
    assertManaged(
        buyer.patch(messages + "/1", Map.of("content", "New", "data", Map.of("total_Cents", 1))));
    assertThat(buyer.post(messages, message(Map.of("data", "text"))).text("detail"))
        .startsWith("data must be a JSON object");

    buyer.post(messages, message(Map.of("forward", Map.of("room_id", room.toString(), "seq", 1))));
    buyer.delete(messages + "/1");
    assertThat(buyer.get(messages).body()).contains("forwarded").doesNotContain("total_Cents");
  }
}
