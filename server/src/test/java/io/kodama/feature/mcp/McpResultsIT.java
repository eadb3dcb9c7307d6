package io.kodama.feature.mcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.feature.attachments.TestVoiceMessages;
import io.kodama.feature.attachments.Transcript;
import io.kodama.feature.attachments.TranscriptStore;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.platform.runtime.Json;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

/** The names, permalinks and documents that the MCP tools return. */
class McpResultsIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = createUser("Ann");
  private final ApiUser ben = createUser("Ben");
  private final String roomName = api.newUsername();
  private final RoomId room = api.createChannel(roomName, ann, ben);
  private final Map<ApiUser, String> tokens = new HashMap<>();

  private ApiUser createUser(String name) {
    ApiUser user = api.createUser();
    user.patch("/users/me", Map.of("display_name", name));
    return user;
  }

  private JsonNode call(ApiUser user, String tool, Map<String, Object> arguments)
      throws IOException {
    String token =
        tokens.computeIfAbsent(
            user, _ -> user.post("/auth/assistants", Map.of("name", "Desk")).text("token"));
    Map<String, Object> params = Map.of("name", tool, "arguments", arguments);
    Map<String, Object> body =
        Map.of("jsonrpc", "2.0", "id", 1, "method", "tools/call", "params", params);
    JsonNode result = api.client.call(token, "POST", "/mcp", body).json().required("result");
    JsonNode value = Json.JSON.readTree(result.at("/content/0/text").asText());
    assertThat(result.path("isError").asBoolean()).isEqualTo(value.has("code"));
    return value;
  }

  private void send(ApiUser user, long seq, Map<String, Object> fields) {
    Map<String, Object> message = new HashMap<>(ApiFixture.newMessage("text"));
    message.putAll(fields);
    assertThat(user.post("/rooms/" + room + "/messages", message).status()).isEqualTo(202);
    await().until(() -> user.get("/rooms/" + room + "/messages/" + seq).status() == 200);
  }

  @Test
  void shouldNameAndLinkMessages() throws IOException {
    send(ben, 1, Map.of("content", "@" + ann.username()));
    send(ben, 2, Map.of("thread_seq", 1));

    JsonNode page = call(ann, "read_messages", Map.of("room_id", room.toString()));

    assertThat(page.at("/messages/0/author/display_name").asText()).isEqualTo("Ben");
    assertThat(page.at("/messages/0/room_name").asText()).isEqualTo(roomName);
    assertThat(page.at("/messages/0/permalink").asText())
        .startsWith("http")
        .endsWith("/r/" + room + "/1");
    assertThat(page.at("/messages/1/permalink").asText()).endsWith("/r/" + room + "/thread/1/2");
    assertThat(page.at("/users/" + ann.id() + "/username").asText()).isEqualTo(ann.username());
  }

  @Test
  void shouldAddOnlyTranscriptsThatTheUserMayRead() throws IOException {
    FileId shared = TestVoiceMessages.send(ben, room);
    FileId hidden = TestVoiceMessages.send(ben, api.createGroup(ben));
    TranscriptStore transcripts = new TranscriptStore(api.database);
    transcripts.save(shared, new Transcript("See you at noon", "whisper.example"));
    transcripts.save(hidden, new Transcript("zqxhiddenk", "whisper.example"));
    Map<String, ?> file = Map.of("file_id", hidden.toString(), "content_type", "audio/wav");
    Map<String, ?> imitation = Map.of("room_id", room.toString(), "files", List.of(file));
    send(ann, 2, Map.of("data", Map.of("last_message", imitation)));

    JsonNode page = call(ann, "read_messages", Map.of("room_id", room.toString()));

    assertThat(page.at("/messages/0/files/0/transcript/text").asText())
        .isEqualTo("See you at noon");
    assertThat(page.at("/messages/0/files/0/transcript/made_by_model").asBoolean()).isTrue();
    assertThat(page.toString()).doesNotContain("zqxhiddenk");
  }

  @Test
  void shouldNameAndLinkRooms() throws IOException {
    send(ben, 1, Map.of());

    JsonNode direct = call(ann, "open_direct_conversation", Map.of("user_id", ben.id()));
    JsonNode page = call(ann, "list_conversations", Map.of("query", roomName, "cursor", ""));

    assertThat(direct.path("room_name").asText()).isEqualTo("Ben");
    assertThat(page.at("/rooms/0/permalink").asText()).endsWith("/r/" + room);
    assertThat(page.at("/rooms/0/last_message/author/display_name").asText()).isEqualTo("Ben");
  }

  @Test
  void shouldNameOnlyUsersThatAGuestMaySee() throws IOException {
    ApiUser guest = api.createGuest();
    RoomId group = api.createGroup(ann, ben, guest);
    ApiFixture.sendMessages(ann, group, 1);
    ben.put("/rooms/" + group + "/messages/1/reactions/%F0%9F%91%8D", Map.of());
    ben.delete("/rooms/" + group + "/members/" + ben.id());
    Map<String, Object> arguments = Map.of("room_id", group.toString());

    assertThat(call(ann, "read_messages", arguments).toString()).contains(ben.username());
    assertThat(call(guest, "read_messages", arguments).toString())
        .contains(ann.username())
        .doesNotContain(ben.username(), "Ben");
  }

  @Test
  void shouldSearchAndFetchDocuments() throws IOException {
    send(ann, 1, Map.of("content", "Lunch?"));
    send(ben, 2, Map.of("content", "Udon\nor soba", "thread_seq", 1));
    send(ben, 3, Map.of("content", "Unrelated"));

    JsonNode found =
        await()
            .until(
                () -> call(ann, "search", Map.of("query", "udon")).at("/results/0"),
                JsonNode::isObject);

    assertThat(found.path("title").asText()).startsWith(roomName + ": Ben, ");
    for (String id : List.of(found.path("id").asText(), found.path("url").asText(), room + "/1")) {
      assertThat(call(ann, "fetch", Map.of("id", id)).path("text").asText())
          .matches("Ann, \\S+: Lunch\\?\nBen, \\S+: Udon\n  or soba");
    }
    assertThat(call(ann, "fetch", Map.of("id", room + "/3")).path("text").asText())
        .contains("Lunch?", "Unrelated")
        .doesNotContain("Udon");
    assertThat(call(ann, "find_messages", Map.of("q", "udon")).at("/messages/0/permalink"))
        .isEqualTo(found.get("url"));
    assertThat(call(ann, "search", Map.of("query", "lunch udno")).at("/results/0"))
        .isEqualTo(found);
    assertThat(call(ann, "find_messages", Map.of("q", "udno")).at("/close_matches/0/permalink"))
        .isEqualTo(found.get("url"));
    assertThat(call(api.createGuest(), "fetch", Map.of("id", room + "/1")).path("code").asText())
        .isEqualTo("not_found");
  }

  private Map<String, Object> inRoom(Map<String, Object> arguments) {
    Map<String, Object> all = new HashMap<>(arguments);
    all.put("room_id", room.toString());
    return all;
  }

  @Test
  void shouldCreateListAndFinishTask() throws IOException {
    var task = Map.of("kind", "task", "assignee_ids", List.of(ben.id()), "due_date", "");
    call(ann, "send_message", inRoom(Map.of("content", "Book the room", "request", task)));
    await().until(() -> ben.get("/rooms/" + room + "/messages/1").status() == 200);

    JsonNode owed = call(ben, "list_requests", Map.of()).at("/owed/0");

    assertThat(owed.at("/author/display_name").asText()).isEqualTo("Ann");
    assertThat(owed.path("permalink").asText()).endsWith("/r/" + room + "/1");
    assertThat(call(ann, "list_requests", Map.of()).at("/awaited/0/room_name").asText())
        .isEqualTo(roomName);
    assertThat(call(ben, "fetch", Map.of("id", room + "/1")).path("text").asText())
        .endsWith("Request: task (status: open, due: none)");

    JsonNode done = call(ben, "set_task_status", inRoom(Map.of("seq", 1, "status", "done")));

    assertThat(done.at("/request/status").asText()).isEqualTo("done");
    assertThat(call(ben, "list_requests", Map.of()).required("owed")).isEmpty();
  }

  @Test
  void shouldNotDecideApproval() throws IOException {
    var approval = Map.of("kind", "approval", "assignee_ids", List.of(ben.id()));
    send(ann, 1, Map.of("content", "A laptop", "request", approval));

    for (String status : List.of("approved", "declined", "done")) {
      var arguments = inRoom(Map.of("seq", 1, "status", status, "content", "A laptop"));
      assertThat(call(ben, "set_task_status", arguments).path("code").asText())
          .isEqualTo("invalid");
    }

    assertThat(
            call(ben, "read_messages", inRoom(Map.of())).at("/messages/0/request/status").asText())
        .isEqualTo("open");
  }

  @Test
  void shouldEditOnlyTheCurrentRevisionOfNote() throws IOException {
    call(ann, "send_message", inRoom(Map.of("content", "# Agenda", "note", true)));
    send(ben, 2, Map.of("content", "Not a note"));
    String longest = "木".repeat(10_922);

    JsonNode edited =
        call(ben, "edit_note", inRoom(Map.of("seq", 1, "rev", 0, "content", longest)));
    JsonNode stale = call(ann, "edit_note", inRoom(Map.of("seq", 1, "rev", 0, "content", "Old")));
    JsonNode other = call(ben, "edit_note", inRoom(Map.of("seq", 2, "rev", 0, "content", "New")));

    assertThat(edited.at("/note/editor_id").asText()).isEqualTo(ben.id());
    assertThat(stale.path("code").asText()).isEqualTo("changed");
    assertThat(stale.at("/message/content").asText()).isEqualTo(longest);
    assertThat(other.path("detail").asText()).contains("shared note");
  }

  @Test
  void shouldCreateAndListRepeatingMessage() throws IOException {
    var repeat =
        Map.of(
            "kind", "working_days", "time", "09:30", "time_zone", "Asia/Tokyo", "days", List.of());

    JsonNode created =
        call(
            ann,
            "schedule_message",
            inRoom(Map.of("content", "Stand-up", "repeat", repeat, "send_at", "")));
    JsonNode listed = call(ann, "list_scheduled_messages", Map.of()).at("/scheduled/0");

    assertThat(created.path("send_at").asText()).endsWith("T00:30:00.000Z");
    assertThat(listed.at("/repeat/kind").asText()).isEqualTo("working_days");
    assertThat(listed.path("room_name").asText()).isEqualTo(roomName);
  }

  @Test
  void shouldNameEachInvalidArgumentOfEachTool() throws IOException {
    String token = ann.post("/auth/assistants", Map.of("name", "List")).text("token");
    Map<String, Object> list = Map.of("jsonrpc", "2.0", "id", 1, "method", "tools/list");
    JsonNode tools = api.client.call(token, "POST", "/mcp", list).json().at("/result/tools");
    SoftAssertions softly = new SoftAssertions();

    for (JsonNode tool : tools) {
      for (var property : tool.at("/inputSchema/properties").properties()) {
        List<Object> values =
            switch (property.getValue().get("type").asText()) {
              case "integer" -> List.of(List.of(1), "many", -1, 1.5);
              case "boolean", "object" -> List.of(List.of("a"), Map.of("a", 1), "a");
              default -> List.of(List.of("a"), Map.of("a", 1), true);
            };
        for (Object value : values) {
          Map<String, Object> arguments = new HashMap<>();
          for (JsonNode name : tool.at("/inputSchema/required")) {
            arguments.put(name.asText(), name.asText().equals("rev") ? 0 : room.toString());
          }
          arguments.put(property.getKey(), value);
          softly
              .assertThat(call(ann, tool.get("name").asText(), arguments).path("detail").asText())
              .as("%s with %s", tool.get("name"), arguments)
              .contains(property.getKey());
        }
      }
    }

    softly.assertThat(tools.size()).isPositive();
    softly.assertAll();
  }

  @Test
  void shouldReportInvalidArgumentsAsToolErrors() throws IOException {
    for (String tool :
        List.of("list_conversations", "open_direct_conversation", "search", "fetch")) {
      assertThat(call(ann, tool, Map.of("cursor", "x", "id", "x")).path("code").asText())
          .as(tool)
          .isEqualTo("invalid");
    }
  }
}
