package io.kodama.feature.compliance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.MessageExtras;
import io.kodama.model.Poll;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests personal data export and legal holds. */
class DataExportIT {

  private static final String HOSTILE = "\"],\n=cmd|'/C calc'!A0 <script>../../x\u2028{";

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.registerUser();
  private final ApiUser ben = api.registerUser();
  private final RoomId room = api.createGroup(ann, ben);

  private void appendMessages(ApiUser person, String... texts) {
    api.messages.append(
        List.of(texts).stream()
            .map(text -> new DraftBuilder(room, person.userId(), text, ApiFixture.now()).build())
            .toList());
  }

  private static List<String> fieldValues(JsonNode list, String field) {
    return list.findValuesAsText(field);
  }

  @Test
  void shouldExportAllOwnDataAndNoneOfOthers() {
    ann.patch("/users/me", Map.of("display_name", "=1+1", "reading", "アン"));
    appendMessages(ann, "mine", HOSTILE, "deleted");
    appendMessages(ben, "not mine");
    ann.delete("/rooms/" + room + "/messages/3");
    ann.put("/rooms/" + room + "/messages/4/reactions/👍", "");
    String saved = ann.get("/rooms/" + room + "/messages/4").text("message_id");
    ann.put("/saved/" + saved, "");

    DownloadedArchive archive = DownloadedArchive.download(ann, "/users/me/archive");

    assertThat(archive.json("account.json").at("/person/display_name").textValue())
        .isEqualTo("=1+1");
    assertThat(archive.json("sign-ins.json").get("sign_ins")).hasSize(1);
    assertThat(fieldValues(archive.json("rooms.json"), "room_id")).containsExactly(room.toString());
    assertThat(fieldValues(archive.json("messages.json"), "content"))
        .containsExactly("mine", HOSTILE);
    assertThat(fieldValues(archive.json("reactions.json"), "reaction")).containsExactly("👍");
    assertThat(fieldValues(archive.json("saved.json"), "content")).containsExactly("not mine");
  }

  @Test
  void shouldHideAnonymousVotesAndResultsInFormerRooms() {
    for (boolean anonymous : List.of(false, true)) {
      Poll poll = Poll.of(List.of("Yes", "No"), false, anonymous);
      Draft draft = new DraftBuilder(room, ben.userId(), "Go?", ApiFixture.now()).build();
      api.messages.append(List.of(draft.asImported(MessageExtras.NONE.withPoll(poll))));
    }
    for (int seq = 1; seq <= 2; seq++) {
      String path = "/rooms/" + room + "/messages/" + seq + "/vote";
      assertThat(ann.put(path, Map.of("options", List.of(1))).status()).isEqualTo(204);
    }

    JsonNode votes =
        DownloadedArchive.download(api.admin(), "/admin/users/" + ann.id() + "/archive")
            .json("responses.json");
    assertThat(fieldValues(votes, "seq")).containsExactly("1");
    JsonNode asMember = DownloadedArchive.download(ben, "/users/me/archive").json("messages.json");
    assertThat(fieldValues(asMember, "count")).containsExactly("0", "1", "0", "1");

    ann.delete("/rooms/" + room + "/members/" + ben.id());

    JsonNode asFormer = DownloadedArchive.download(ben, "/users/me/archive").json("messages.json");
    assertThat(fieldValues(asFormer, "count")).containsExactly("0", "0", "0", "0");
    assertThat(asFormer.toString()).doesNotContain(ann.id());
  }

  @Test
  void shouldExportAllMessagesAcrossChunks() {
    appendMessages(ann, IntStream.range(0, 2_000).mapToObj(i -> "m" + i).toArray(String[]::new));
    appendMessages(ben, "not mine");
    appendMessages(ann, "last");

    JsonNode messages = DownloadedArchive.download(ann, "/users/me/archive").json("messages.json");

    assertThat(messages).hasSize(2_001);
    assertThat(messages.get(2_000).get("content").textValue()).isEqualTo("last");
  }

  @Test
  void shouldAuditExportByAdministrator() {
    appendMessages(ann, "mine");

    DownloadedArchive archive =
        DownloadedArchive.download(api.admin(), "/admin/users/" + ann.id() + "/archive");

    assertThat(fieldValues(archive.json("messages.json"), "content")).containsExactly("mine");
    assertThat(api.admin().get("/admin/audit?action=data_exported").json().get("entries"))
        .extracting(entry -> entry.get("target").textValue())
        .contains(ann.id());
  }

  private String createHold(Map<String, String> of) {
    return api.admin().post("/admin/holds", of).text("hold_id");
  }

  @Test
  void shouldPreserveHeldMessagesAfterEditsAndDeletions() {
    appendMessages(ann, "edited", "deleted", "left as it is", "removed with its writer");
    String ofRoom = createHold(Map.of("room_id", room.toString(), "reason", "Case 1"));
    String ofAnn = createHold(Map.of("user_id", ann.id(), "reason", "Case 2"));
    ann.patch("/rooms/" + room + "/messages/1", Map.of("content", "written anew"));
    ann.delete("/rooms/" + room + "/messages/2");

    assertThat(ann.get("/rooms/" + room + "/messages/2").text("message_type")).isEqualTo("deleted");
    for (String hold : List.of(ofRoom, ofAnn)) {
      DownloadedArchive archive =
          DownloadedArchive.download(api.admin(), "/admin/holds/" + hold + "/archive");
      assertThat(fieldValues(archive.json("earlier.json"), "content"))
          .containsExactly("edited", "deleted");
      assertThat(fieldValues(archive.json("messages.json"), "content"))
          .containsExactly("written anew", "left as it is", "removed with its writer");
    }

    api.admin().delete("/admin/users/" + ann.id() + "?messages=delete");

    DownloadedArchive after =
        DownloadedArchive.download(api.admin(), "/admin/holds/" + ofRoom + "/archive");
    assertThat(after.json("messages.json")).isEmpty();
    assertThat(fieldValues(after.json("earlier.json"), "content"))
        .containsExactlyInAnyOrder(
            "edited", "deleted", "written anew", "left as it is", "removed with its writer");
    assertThat(fieldValues(after.json("people.json"), "username")).contains(ann.username());

    ben.delete("/rooms/" + room);
    api.admin().delete("/admin/holds/" + ofRoom);

    assertThat(
            DownloadedArchive.download(api.admin(), "/admin/holds/" + ofAnn + "/archive")
                .json("earlier.json"))
        .hasSize(5);
    assertThat(api.admin().get("/admin/holds/" + ofRoom + "/archive").status()).isEqualTo(404);
    assertThat(fieldValues(api.admin().get("/admin/holds").json(), "hold_id"))
        .contains(ofAnn)
        .doesNotContain(ofRoom);
    assertThat(api.admin().delete("/admin/holds/" + ofAnn).status()).isEqualTo(204);
  }

  /** Uploads a file and attaches it to a message in the room. */
  private String attachFile(ApiUser sender, String name) {
    String id =
        sender.post("/rooms/" + room + "/files?name=" + name, "bytes of " + name).text("file_id");
    UUID clientId = UUID.randomUUID();
    sender.post(
        "/rooms/" + room + "/messages",
        Map.of("client_id", clientId.toString(), "file_ids", List.of(id)));
    await()
        .until(
            () ->
                fieldValues(sender.get("/rooms/" + room + "/files").json().get("files"), "name")
                    .contains(name));
    return id;
  }

  @Test
  void shouldGiveFilesPortableNames() {
    String id = attachFile(ann, "a:b.");

    assertThat(DownloadedArchive.download(ann, "/users/me/archive").files())
        .containsKey("files/" + id + " a_b_");
  }

  @Test
  void shouldExportFilesAndPreserveThemUnderHold() {
    String id = attachFile(ann, "kept.txt");
    DownloadedArchive own = DownloadedArchive.download(ann, "/users/me/archive");
    assertThat(own.files().get("files/" + id + " kept.txt"))
        .asString()
        .isEqualTo("bytes of kept.txt");

    String hold = createHold(Map.of("room_id", room.toString(), "reason", "Case 3"));
    long seq = ann.get("/rooms/" + room + "/files").json().at("/files/0/seq").longValue();
    ann.delete("/rooms/" + room + "/messages/" + seq);

    assertThat(ann.get("/files/" + id).status()).isEqualTo(404);
    DownloadedArchive held =
        DownloadedArchive.download(api.admin(), "/admin/holds/" + hold + "/archive");
    assertThat(held.files().get("files/" + id + " kept.txt"))
        .asString()
        .isEqualTo("bytes of kept.txt");
    assertThat(fieldValues(held.json("deleted-files.json"), "name")).containsExactly("kept.txt");
    api.admin().delete("/admin/holds/" + hold);
  }

  @Test
  void shouldRejectInvalidHold() {
    String id = ann.id();
    assertThat(api.admin().post("/admin/holds", Map.of("reason", "x")).status()).isEqualTo(422);
    assertThat(
            api.admin()
                .post(
                    "/admin/holds",
                    Map.of("reason", "x", "user_id", id, "room_id", room.toString()))
                .status())
        .isEqualTo(422);
    assertThat(api.admin().post("/admin/holds", Map.of("reason", " ", "user_id", id)).status())
        .isEqualTo(422);
    assertThat(api.admin().post("/admin/holds", Map.of("reason", "x", "user_id", "9")).status())
        .isEqualTo(404);
  }

  @Test
  void shouldExcludeChangesMadeAfterMemberLeft() {
    String at = "/rooms/" + room;
    ann.patch(at, Map.of("name", "before"));
    appendMessages(ben, "mine");
    ben.patch(at + "/messages/1", Map.of("content", "mine, edited"));
    ben.post(at + "/leave");
    ann.patch(at, Map.of("name", "secret"));
    ann.patch(at, Map.of("name", "more secret"));
    ann.put(at + "/messages/1/reactions/secret", "");
    ann.put(at + "/messages/1/pin", "");
    ann.post(
        at + "/messages", Map.of("client_id", UUID.randomUUID(), "content", "x", "thread_seq", 1));
    await().until(() -> ann.get(at + "/messages/1").json().has("replies"));

    DownloadedArchive archive = DownloadedArchive.download(ben, "/users/me/archive");

    assertThat(fieldValues(archive.json("rooms.json"), "name")).containsExactly("before");
    JsonNode message = archive.json("messages.json").get(0);
    assertThat(message.get("content").textValue()).isEqualTo("mine, edited");
    assertThat(message.fieldNames())
        .toIterable()
        .contains("edited_at")
        .doesNotContain("reactions", "replies", "pinned_at");
    assertThat(
            fieldValues(
                DownloadedArchive.download(ann, "/users/me/archive").json("rooms.json"), "name"))
        .containsExactly("more secret");

    ann.put(at + "/members/" + ben.id(), Map.of("role", "member"));
    ben.post(at + "/leave");
    ann.patch(at, Map.of("name", "newest"));
    assertThat(
            fieldValues(
                DownloadedArchive.download(ben, "/users/me/archive").json("rooms.json"), "name"))
        .containsExactly("more secret");
  }

  @Test
  void shouldListTokensAndSettingsWithoutSecrets() {
    String token = ann.post("/auth/assistants", Map.of("name", "My assistant")).text("token");
    ann.put("/rooms/" + room + "/notifications", Map.of("level", "none"));

    DownloadedArchive archive = DownloadedArchive.download(ann, "/users/me/archive");
    assertThat(archive.json("sign-ins.json").toString())
        .contains("My assistant", "two_factor", "quiet_hours")
        .doesNotContain(token);
    assertThat(archive.json("activity.json").at("/room_settings/0/level").asText())
        .isEqualTo("none");
  }
}
