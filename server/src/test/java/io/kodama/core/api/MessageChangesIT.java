package io.kodama.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.model.DraftBuilder;
import io.kodama.model.RoomId;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests edits, deletions and the list of changes. */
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
              new DraftBuilder(room, bob.userId(), "yesterday", ApiFixture.now().minusSeconds(4000))
                  .build()));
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
}
