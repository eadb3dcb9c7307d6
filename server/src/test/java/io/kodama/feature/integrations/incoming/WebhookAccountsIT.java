package io.kodama.feature.integrations.incoming;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.store.MessageChangeRules;
import io.kodama.model.RoomId;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the bot accounts under which incoming webhooks post. */
class WebhookAccountsIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser root = api.admin();
  private final ApiUser ann = api.createUser();
  private final RoomId room = api.createGroup(ann);
  private final String path = "/rooms/" + room;
  private final String name = "sender" + room;

  private String webhook(RoomId in) {
    return URI.create(ann.post("/rooms/" + in + "/webhooks", Map.of("name", name)).text("url"))
        .getPath();
  }

  private int post(String webhook, String username, String text) {
    return api.client
        .exchange("POST", webhook, Map.of("text", text, "username", username), Map.of())
        .status();
  }

  private JsonNode accounts() {
    return root.get("/admin/users?limit=200&query=" + name).json().get("users");
  }

  private String account() {
    assertThat(post(webhook(room), name, "hi")).isEqualTo(200);
    return accounts().at("/0/user_id").asText();
  }

  private List<String> ownerless() {
    return root.get("/admin/rooms?state=ownerless").fieldValues("rooms", "room_id");
  }

  @Test
  void shouldLetAnyNumberOfWebhooksShareAName() {
    for (RoomId in : List.of(room, api.createGroup(ann))) {
      for (int i = 0; i < 26; i++) {
        assertThat(post(webhook(in), name, "hi")).isEqualTo(200);
      }
    }

    assertThat(accounts()).hasSize(52);
  }

  @Test
  void shouldNotReserveUsernameForWebhook() {
    String id = account();

    assertThat(ann.get("/users/" + id).text("username")).isEqualTo(name + "-" + id);
    assertThat(ann.get("/users/" + id).text("display_name")).isEqualTo(name);
    assertThat(api.users.findCredentials(name)).isEmpty();
  }

  @Test
  void shouldAcceptNamesThatAreNotValidUsernames() {
    String webhook = webhook(room);

    for (String odd : List.of("!!!", "🚀", "長".repeat(200), "ﷺ".repeat(64), "\u3164", "a\nb")) {
      assertThat(post(webhook, odd, "hi")).as(odd).isEqualTo(200);
    }
  }

  @Test
  void shouldBoundTheAccountsOfOneWebhookUnderConcurrentRequests() throws Exception {
    String webhook = webhook(room);
    List<Callable<Integer>> posts =
        IntStream.range(0, 40)
            .<Callable<Integer>>mapToObj(i -> () -> post(webhook, name + "x" + i, "hi"))
            .toList();

    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Integer> status : threads.invokeAll(posts)) {
        assertThat(status.get()).isEqualTo(200);
      }
    }

    assertThat(accounts()).as("20 sender names and the webhook's own").hasSize(21);
  }

  @Test
  void shouldNotCreateAccountForRejectedMessage() {
    String webhook = webhook(room);
    RoomId large =
        api.createGroup(
            ann, api.createUsers(MessageChangeRules.MAX_MENTIONED_USERS).toArray(ApiUser[]::new));

    assertThat(post(webhook(large), name, "<!channel> hi")).isEqualTo(403);
    assertThat(post(webhook, name, "a\0b")).isEqualTo(422);
    ann.patch(path, Map.of("archived", true));
    assertThat(post(webhook, name, "hi")).isEqualTo(403);

    assertThat(accounts()).isEmpty();
    assertThat(ann.get(path + "/members").json().get("members")).hasSize(1);
  }

  @Test
  void shouldReplaceAnAccountThatWasDeleted() {
    String webhook = webhook(room);
    post(webhook, name, "one");
    assertThat(root.delete("/admin/users/" + accounts().at("/0/user_id").asText()).status())
        .isEqualTo(204);

    assertThat(post(webhook, name, "two")).isEqualTo(200);
  }

  @Test
  void shouldPassOwnershipToHumanWhoJoinedLater() {
    account();
    ApiUser bob = api.createUser();
    ann.put(path + "/members/" + bob.id(), Map.of("role", "member"));

    ann.post(path + "/leave");

    assertThat(bob.get(path).text("role")).isEqualTo("owner");
  }

  @Test
  void shouldLeaveARoomWithOnlyBotsOwnerless() {
    String bot = account();
    String adminPath = "/admin/rooms/" + room;

    ann.post(path + "/leave");

    assertThat(ownerless()).contains(room.toString());
    assertThat(root.get(adminPath + "/successors?query=" + name).json().get("users")).isEmpty();
    assertThat(root.patch(adminPath, Map.of("owner_id", bot)).status()).isEqualTo(403);
    assertThat(root.patch(adminPath, Map.of("owner_id", ann.id())).status()).isEqualTo(200);
    assertThat(root.get(adminPath + "/successors").json().get("users")).isEmpty();
  }

  @Test
  void shouldNotGiveANewRoomToABot() {
    Map<String, Object> request =
        Map.of("room_type", "group", "name", "Help", "member_ids", List.of(account(), ann.id()));

    TestResponse created = root.post("/admin/rooms", Map.of("rooms", List.of(request)));

    assertThat(ownerless()).contains(created.json().at("/rooms/0/room_id").asText());
  }
}
