package io.kodama.feature.integrations.incoming;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.Person;
import io.kodama.app.api.Reply;
import io.kodama.core.store.ChangeRules;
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
  private final Person root = api.admin();
  private final Person ann = api.person();
  private final RoomId room = api.group(ann);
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
    return root.get("/admin/rooms?state=ownerless").each("rooms", "room_id");
  }

  @Test
  void shouldLetAnyNumberOfWebhooksShareAName() {
    for (RoomId in : List.of(room, api.group(ann))) {
      for (int i = 0; i < 26; i++) {
        assertThat(post(webhook(in), name, "hi")).isEqualTo(200);
      }
    }

    assertThat(accounts()).hasSize(52);
  }

  @Test
  void shouldLeaveTheUsernameToPeople() {
    String id = account();

    assertThat(ann.get("/users/" + id).text("username")).isEqualTo(name + "-" + id);
    assertThat(ann.get("/users/" + id).text("display_name")).isEqualTo(name);
    assertThat(api.users.credentials(name)).isEmpty();
  }

  @Test
  void shouldAcceptNamesThatMakeNoUsername() {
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
  void shouldCreateNoAccountForARefusedMessage() {
    String webhook = webhook(room);
    RoomId large = api.group(ann, api.people(ChangeRules.MAX_NAMED).toArray(Person[]::new));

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
  void shouldPassARoomToAPersonWhoJoinedLater() {
    account();
    Person bob = api.person();
    ann.put(path + "/members/" + bob.id(), Map.of("role", "member"));

    ann.post(path + "/leave");

    assertThat(bob.get(path).text("role")).isEqualTo("owner");
  }

  @Test
  void shouldLeaveARoomWithOnlyBotsOwnerless() {
    String bot = account();
    String kept = "/admin/rooms/" + room;

    ann.post(path + "/leave");

    assertThat(ownerless()).contains(room.toString());
    assertThat(root.get(kept + "/successors?query=" + name).json().get("users")).isEmpty();
    assertThat(root.patch(kept, Map.of("owner_id", bot)).status()).isEqualTo(403);
    assertThat(root.patch(kept, Map.of("owner_id", ann.id())).status()).isEqualTo(200);
    assertThat(root.get(kept + "/successors").json().get("users")).isEmpty();
  }

  @Test
  void shouldNotGiveANewRoomToABot() {
    Map<String, Object> wanted =
        Map.of("room_type", "group", "name", "Help", "member_ids", List.of(account(), ann.id()));

    Reply made = root.post("/admin/rooms", Map.of("rooms", List.of(wanted)));

    assertThat(ownerless()).contains(made.json().at("/rooms/0/room_id").asText());
  }
}
