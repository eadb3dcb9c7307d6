package io.kodama.feature.notes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.store.MessageChangeRules;
import io.kodama.model.RoomId;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NotesIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ApiUser ben = api.createUser();
  private final ApiUser cat = api.createUser();
  private final RoomId room = api.createGroup(ann, ben, cat);
  private final String roomPath = "/rooms/" + room;
  private final String note = roomPath + "/messages/1";

  private static Map<String, Object> message(String content, Map<String, Object> fields) {
    Map<String, Object> body = new HashMap<>(ApiFixture.newMessage(content));
    body.putAll(fields);
    return body;
  }

  private void sendNote(String content) {
    ann.post(roomPath + "/messages", message(content, Map.of("note", true)));
    await().until(() -> ann.get(note).status() == 200);
  }

  private TestResponse edit(ApiUser editor, String content) {
    long rev = ann.get(note).json().path("rev").asLong();
    return editor.patch(note, Map.of("content", content, "rev", rev));
  }

  @Test
  void shouldShareAMessageAndListItsVersionsWithTheirEditors() {
    ApiFixture.sendMessages(ann, room, 1);
    String first = ann.get(note).text("content");
    assertThat(edit(ben, "Minutes").status()).isEqualTo(403);
    assertThat(ann.get(note + "/versions").fieldValues("versions", "rev")).isEmpty();

    assertThat(ann.put(note + "/note", Map.of()).json().has("note")).isTrue();
    assertThat(edit(ben, "Minutes").json().at("/note/editor_id").asText()).isEqualTo(ben.id());
    edit(cat, "# Minutes");

    TestResponse page = cat.get(note + "/versions?limit=2");
    assertThat(page.fieldValues("versions", "content")).containsExactly("# Minutes", "Minutes");
    assertThat(page.fieldValues("versions", "editor_id")).containsExactly(cat.id(), ben.id());
    TestResponse rest = cat.get(note + "/versions?cursor=" + page.text("next_cursor"));
    assertThat(rest.fieldValues("versions", "content")).containsExactly(first);
    assertThat(rest.fieldValues("versions", "editor_id")).containsExactly(ann.id());
  }

  @Test
  void shouldNameTheFieldOfAnInvalidNoteOrEdit() {
    sendNote("Agenda");
    String messages = roomPath + "/messages";
    Map<String, Object> forward = Map.of("room_id", room.toString(), "seq", 1);

    assertThat(
            ann.post(messages, message("x", Map.of("note", true, "message_type", "order"))).body())
        .contains("note requires the message_type text");
    assertThat(ann.post(messages, message("x", Map.of("note", true, "forward", forward))).status())
        .isEqualTo(422);
    assertThat(ben.patch(note, Map.of("content", "x")).body()).contains("rev is required");
    assertThat(edit(ben, " ").body()).contains("content must contain");
    assertThat(edit(ben, "あ".repeat(11_000)).body()).contains("content of a note", "32768 bytes");

    edit(cat, "Minutes");
    TestResponse conflict = ben.patch(note, Map.of("content", "x", "rev", 0));
    assertThat(conflict.status()).isEqualTo(409);
    assertThat(conflict.json().at("/message/content").asText()).isEqualTo("Minutes");
  }

  @Test
  void shouldApplyTheRoomsRulesToEditors() {
    sendNote("Agenda");
    ApiUser guest = api.createGuest();
    ann.put(roomPath + "/members/" + guest.id(), Map.of("role", "member"));
    assertThat(edit(guest, "By a guest").status()).isEqualTo(200);

    ann.patch(roomPath, Map.of("posts_from", "admins"));
    assertThat(edit(ben, "x").body()).contains("Only members who may post");
    assertThat(edit(ann, "By the owner").status()).isEqualTo(200);

    ann.patch(roomPath, Map.of("archived", true));
    assertThat(edit(ann, "x").body()).contains("archived");
  }

  @Test
  void shouldSearchAndForwardTheWholeEditedText() {
    sendNote("Agenda");
    String text = "filler ".repeat(4_000) + "zqxlastword";
    edit(ben, text);

    await().until(() -> cat.get("/search?q=zqxlastword").body().contains(room.toString()));
    Map<String, Object> forward = Map.of("room_id", room.toString(), "seq", 1);
    cat.post(roomPath + "/messages", message("", Map.of("forward", forward)));
    await().until(() -> cat.get(roomPath + "/messages/2").status() == 200);
    JsonNode copy = cat.get(roomPath + "/messages/2").json();
    assertThat(copy.at("/forwarded/content").asText()).isEqualTo(text);
    assertThat(copy.has("note")).isFalse();
  }

  @Test
  void shouldAttributeNewMentionsToTheEditor() {
    sendNote("Agenda");
    ApiUser newcomer = api.createUser();
    ann.put(roomPath + "/members/" + newcomer.id(), Map.of("role", "member"));

    edit(ben, "Agenda for @all");

    assertThat(ann.get("/mentions").fieldValues("messages", "seq")).containsExactly("1");
    assertThat(newcomer.get("/mentions").fieldValues("messages", "seq")).containsExactly("1");
    assertThat(ben.get("/mentions").fieldValues("messages", "seq")).isEmpty();
  }

  @Test
  void shouldLetMembersKeepButNotAddAMentionOfALargeRoom() {
    ApiUser[] members =
        api.createUsers(MessageChangeRules.MAX_MENTIONED_USERS + 1).toArray(ApiUser[]::new);
    String messages = "/rooms/" + api.createGroup(ann, members) + "/messages";
    ann.post(messages, message("@all: agenda", Map.of("note", true)));
    ann.post(messages, message("Agenda", Map.of("note", true)));
    Map<String, Object> edit = Map.of("content", "@all: minutes", "rev", 0);

    assertThat(members[0].patch(messages + "/1", edit).json().path("mentions")).hasSize(1);
    assertThat(members[0].patch(messages + "/2", edit).text("reason")).isEqualTo("mention_limit");
  }

  @Test
  void shouldResolveGroupMentionsOfAnEditor() {
    sendNote("Agenda");
    String handle = api.newUsername();
    String group =
        api.admin()
            .post("/admin/groups", Map.of("handle", handle, "name", handle))
            .text("group_id");
    api.admin().put("/admin/groups/" + group + "/members/" + ann.id(), Map.of());

    edit(ben, "Agenda for @" + handle);

    assertThat(ann.get("/mentions").fieldValues("messages", "seq")).containsExactly("1");
  }
}
