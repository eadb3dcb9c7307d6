package io.kodama.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.model.Draft;
import io.kodama.model.RoomId;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests edits, deletions, reactions and pins. */
class MessageChangesIT {

  private final ApiFixture api = ApiFixture.shared();
  private final List<ApiUser> users = api.createUsers(3);
  private final ApiUser ann = users.get(0);
  private final ApiUser bob = users.get(1);
  private final ApiUser stranger = users.get(2);
  private RoomId room = new RoomId(1);

  @BeforeEach
  void sendThreeMessages() {
    room = api.createGroup(ann, bob);
    ApiFixture.sendMessages(bob, room, 3);
  }

  private String messagePath(int seq) {
    return "/rooms/" + room + "/messages/" + seq;
  }

  private static String reactionPath(String text) {
    return "/reactions/" + URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private static Map<String, Object> text(String content) {
    return Map.of("content", content);
  }

  @Test
  void shouldLetOnlyAuthorEditMessage() {
    TestResponse edited = bob.patch(messagePath(2), text("zwei 🌲"));

    assertThat(edited.status()).isEqualTo(200);
    assertThat(edited.text("content")).isEqualTo("zwei 🌲");
    assertThat(edited.text("rev")).isEqualTo("1");
    assertThat(edited.json().has("edited_at")).isTrue();
    assertThat(ann.get(messagePath(2)).json()).isEqualTo(edited.json());
    assertThat(ann.patch(messagePath(2), text("ann's")).status()).isEqualTo(403);
    assertThat(stranger.patch(messagePath(2), text("x")).status()).isEqualTo(404);
    assertThat(bob.patch(messagePath(4), text("x")).status()).isEqualTo(404);
    assertThat(bob.patch(messagePath(2), text("")).status()).isEqualTo(422);
    assertThat(bob.patch(messagePath(2), Map.of()).status()).isEqualTo(422);
    assertThat(bob.patch(messagePath(2), text("x".repeat(4001))).status()).isEqualTo(413);
  }

  @Test
  void shouldApplyLengthLimitOfMessageTypeToEdit() {
    bob.post(
        "/rooms/" + room + "/messages",
        Map.of("client_id", UUID.randomUUID(), "content", "{}", "message_type", "document"));

    assertThat(bob.patch(messagePath(4), text("x".repeat(32_768))).status()).isEqualTo(200);
    assertThat(bob.patch(messagePath(4), text("x".repeat(32_769))).status()).isEqualTo(413);
    assertThat(bob.patch(messagePath(4), text(" ")).status()).isEqualTo(200);
    assertThat(bob.patch(messagePath(3), text(" ")).status()).isEqualTo(422);
  }

  @Test
  void shouldEnforceEditWindow() {
    ApiUser admin = api.admin();
    admin.patch("/admin/settings", Map.of("edit_window_s", 3600));
    try {
      assertThat(bob.patch(messagePath(1), text("in time")).status()).isEqualTo(200);
      api.messages.append(
          List.of(
              new Draft(
                  room,
                  bob.userId(),
                  UUID.randomUUID(),
                  "text",
                  "yesterday",
                  ApiFixture.now().minusSeconds(4000),
                  null)));
      assertThat(bob.patch(messagePath(4), text("too late")).status()).isEqualTo(403);
      assertThat(bob.delete(messagePath(4)).status()).isEqualTo(204);
    } finally {
      admin.patch("/admin/settings", Map.of("edit_window_s", 0));
    }
  }

  @Test
  void shouldReturnCurrentStateWhenEditConflicts() {
    bob.patch(messagePath(1), text("eins"));

    TestResponse late = bob.patch(messagePath(1), Map.of("content", "uno", "rev", 0));

    assertThat(late.status()).isEqualTo(409);
    assertThat(late.code()).isEqualTo("changed");
    assertThat(late.json().at("/message/content").textValue()).isEqualTo("eins");
  }

  @Test
  void shouldDeleteMessageForAllMembers() {
    ann.put(messagePath(3) + reactionPath("👍"), Map.of());

    assertThat(ann.get("/rooms/" + room).text("unread")).isEqualTo("3");
    assertThat(ann.delete(messagePath(3)).status()).as("ann owns the room").isEqualTo(204);
    assertThat(ann.delete(messagePath(3)).status()).isEqualTo(204);

    JsonNode deleted = bob.get(messagePath(3)).json();
    assertThat(deleted.get("message_type").textValue()).isEqualTo("deleted");
    assertThat(deleted.get("content").textValue()).isEqualTo("—");
    assertThat(deleted.has("reactions")).isFalse();
    assertThat(bob.patch(messagePath(3), text("x")).code()).isEqualTo("deleted");
    assertThat(bob.put(messagePath(3) + reactionPath("👍"), Map.of()).status()).isEqualTo(409);
    assertThat(bob.delete(messagePath(3) + reactionPath("👍")).status()).isEqualTo(204);
    assertThat(ann.get("/rooms/" + room).text("unread")).isEqualTo("2");
    assertThat(ann.get("/rooms").json().at("/rooms/0/unread").longValue()).isEqualTo(2);
    assertThat(bob.delete(messagePath(2)).status()).isEqualTo(204);
  }

  @Test
  void shouldMarkOwnReactionsForEachReader() {
    assertThat(ann.put(messagePath(1) + reactionPath("\u2764"), Map.of()).status()).isEqualTo(204);
    bob.put(messagePath(1) + reactionPath("\u2764\uFE0F"), Map.of());
    bob.put(messagePath(1) + reactionPath("了解"), Map.of());

    JsonNode reactions = ann.get(messagePath(1)).json().get("reactions");
    assertThat(reactions.findValuesAsText("reaction")).containsExactly("\u2764\uFE0F", "了解");
    assertThat(reactions.findValuesAsText("count")).containsExactly("2", "1");
    assertThat(reactions.findValuesAsText("mine")).containsExactly("true", "false");
    assertThat(reactions.at("/0/user_ids"))
        .extracting(JsonNode::textValue)
        .containsExactly(bob.id(), ann.id());
    JsonNode page = bob.get("/rooms/" + room + "/messages").json();
    assertThat(page.at("/messages/0/reactions/1/mine").booleanValue()).isTrue();
    assertThat(page.get("rev").longValue()).isEqualTo(3);
    TestResponse who = ann.get(messagePath(1) + "/reactions?reaction=%E2%9D%A4&limit=1");
    assertThat(who.json().at("/reactions/0/user_ids/0").textValue()).isEqualTo(bob.id());
    assertThat(
            ann.get(
                    messagePath(1)
                        + "/reactions?reaction=%E2%9D%A4&cursor="
                        + who.text("next_cursor"))
                .json()
                .at("/reactions/0/user_ids/0")
                .textValue())
        .isEqualTo(ann.id());
    assertThat(ann.put(messagePath(1) + reactionPath("two words"), Map.of()).status())
        .isEqualTo(422);
  }

  @Test
  void shouldLetMembersPinInGroupsAndOnlyAdminsInChannels() {
    assertThat(bob.put(messagePath(1) + "/pin", Map.of()).status()).isEqualTo(204);
    ann.put(messagePath(3) + "/pin", Map.of());

    assertThat(ann.get("/rooms/" + room + "/pins").fieldValues("messages", "seq"))
        .containsExactly("3", "1");
    ann.delete(messagePath(3) + "/pin");
    assertThat(ann.get("/rooms/" + room + "/pins").fieldValues("messages", "seq"))
        .containsExactly("1");

    String channel =
        ann.post("/rooms", Map.of("room_type", "channel", "name", "tea")).text("room_id");
    bob.post("/rooms/" + channel + "/join");
    ApiFixture.sendMessages(bob, RoomId.parse(channel).orElseThrow(), 1);
    String pin = "/rooms/" + channel + "/messages/1/pin";
    assertThat(bob.put(pin, Map.of()).status()).isEqualTo(403);
    assertThat(ann.put(pin, Map.of()).status()).isEqualTo(204);
  }

  @Test
  void shouldListChangesAfterRevision() {
    bob.patch(messagePath(1), text("eins"));
    bob.patch(messagePath(2), text("zwei"));
    bob.delete(messagePath(1));

    TestResponse all = ann.get("/rooms/" + room + "/changes?after_rev=0");
    assertThat(all.fieldValues("messages", "seq")).containsExactly("2", "1");
    assertThat(all.text("rev")).isEqualTo("3");
    TestResponse later = ann.get("/rooms/" + room + "/changes?after_rev=0&min_seq=2");
    assertThat(later.fieldValues("messages", "content")).containsExactly("zwei");
    assertThat(ann.get("/rooms/" + room + "/changes?after_rev=4").code()).isEqualTo("unknown_rev");
    assertThat(ann.get("/rooms/" + room + "/changes").status()).isEqualTo(422);
    assertThat(ann.get("/rooms/" + room).text("last_rev")).isEqualTo("3");
    assertThat(api.deliveries.signalsOf(room)).contains(new RoomSignal.MessagesChanged(room, 3));
  }

  @Test
  void shouldReadAroundAMessage() {
    ApiFixture.sendMessages(ann, room, 7);

    TestResponse middle = bob.get("/rooms/" + room + "/messages?around_seq=5&limit=4");
    assertThat(middle.fieldValues("messages", "seq")).containsExactly("3", "4", "5", "6");
    assertThat(middle.text("has_before")).isEqualTo("true");
    assertThat(middle.text("has_after")).isEqualTo("true");
    TestResponse start = bob.get("/rooms/" + room + "/messages?around_seq=1&limit=4");
    assertThat(start.fieldValues("messages", "seq")).containsExactly("1", "2");
    assertThat(start.text("has_before")).isEqualTo("false");
    TestResponse end = bob.get("/rooms/" + room + "/messages?around_seq=10&limit=4");
    assertThat(end.fieldValues("messages", "seq")).containsExactly("8", "9", "10");
    assertThat(end.text("has_after")).isEqualTo("false");
    assertThat(bob.get("/rooms/" + room + "/messages?around_seq=11").status()).isEqualTo(404);
    assertThat(bob.get("/rooms/" + room + "/messages?around_seq=0").status()).isEqualTo(404);
    assertThat(bob.get("/rooms/" + room + "/messages?around_seq=5&after_seq=1").status())
        .isEqualTo(422);
  }

  @Test
  void shouldLimitPageTo256KiB() {
    IntStream.range(0, 30)
        .forEach(
            i ->
                ann.post(
                    "/rooms/" + room + "/messages",
                    Map.of("client_id", UUID.randomUUID(), "content", "満".repeat(4000))));

    TestResponse newest = bob.get("/rooms/" + room + "/messages?limit=200");

    assertThat(newest.body().getBytes(StandardCharsets.UTF_8).length).isBetween(200_000, 262_144);
    assertThat(newest.text("has_more")).isEqualTo("true");
    assertThat(newest.fieldValues("messages", "seq").getLast()).isEqualTo("33");
  }

  @Test
  void shouldCountConcurrentReactionsExactlyOnce() throws InterruptedException, ExecutionException {
    List<ApiUser> crowd = api.createUsers(40);
    crowd.forEach(
        person -> ann.put("/rooms/" + room + "/members/" + person.id(), Map.of("role", "member")));
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<TestResponse>> responses =
          crowd.stream()
              .map(
                  person ->
                      threads.submit(
                          () -> person.put(messagePath(1) + reactionPath("👍"), Map.of())))
              .toList();
      for (Future<TestResponse> response : responses) {
        assertThat(response.get().status()).isEqualTo(204);
      }
    }

    assertThat(ann.get(messagePath(1)).json().at("/reactions/0/count").longValue()).isEqualTo(40);
    assertThat(ann.get("/rooms/" + room).text("last_rev")).isEqualTo("40");
  }
}
