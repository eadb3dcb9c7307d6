package io.kodama.feature.moderation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.TestResponse;
import io.kodama.feature.slack.SlackBot;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.RoomId;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the rules for actions other than sending, through REST, webhooks and the Slack API. */
class RoomPolicyIT extends ModerationScenario {
  private static final Map<String, String> MEMBER = Map.of("role", "member");

  private final SlackBot bot = SlackBot.create(api, "read", "write", "rooms");
  private final RoomId groupId = api.createGroup(owner, ann, bot.user());
  private final String group = "/rooms/" + groupId;
  private final String channel = SlackIds.channel(api.rooms.find(groupId).orElseThrow());

  private void blockWords(String... words) {
    expect(200, api.admin().patch("/admin/settings", Map.of("blocked_words", words)));
  }

  @AfterEach
  void unblockWords() {
    blockWords();
  }

  @Test
  void shouldKeepABlockedUserOutOfTheBlockersRoomList() {
    ben.put("/blocks/" + owner.id(), Map.of());
    ben.put("/blocks/" + bot.user().id(), Map.of());

    for (String type : List.of("direct", "group", "channel")) {
      expect(403, owner.post("/rooms", Map.of("room_type", type, "member_ids", List.of(ben.id()))));
    }
    for (String role : List.of("member", "admin", "owner")) {
      expect(403, owner.put(group + "/members/" + ben.id(), Map.of("role", role)));
    }
    String blocker = SlackIds.user(ben.userId());
    assertThat(bot.error("conversations.invite", "channel", channel, "users", blocker))
        .isEqualTo("cant_invite");
    assertRestricted("conversations.open", "users", blocker + "," + SlackIds.user(ann.userId()));
    assertThat(ben.get("/rooms").fieldValues("rooms", "room_id"))
        .containsExactly(roomId.toString());

    expect(204, owner.put(room + "/members/" + ben.id(), Map.of("role", "admin")));
    expect(
        201, ben.post("/rooms", Map.of("room_type", "group", "member_ids", List.of(owner.id()))));
  }

  @Test
  void shouldRejectBlockedWordsInEveryVisibleText() {
    send(ann, group, "Hello");
    String url = owner.post(group + "/webhooks", Map.of("name", "CI")).text("url");
    blockWords("plonk");
    Map<String, Object> buttons = new HashMap<>(ApiFixture.newMessage("Choose"));
    buttons.putAll(
        Map.of("user_id", ann.id(), "buttons", List.of(Map.of("id", "a", "label", "plonk"))));

    assertThat(
            List.of(
                owner.patch(group, Map.of("topic", "plonk", "slow_mode_s", 5)),
                owner.patch(group, Map.of("name", "plonk", "archived", false)),
                owner.post("/rooms", Map.of("room_type", "channel", "name", "plonk")),
                owner.post(group + "/webhooks", Map.of("name", "plonk")),
                ann.put(group + "/messages/1/reactions/plonk", ""),
                ann.post(group + "/files?name=plonk.txt", "text"),
                bot.user().post(group + "/messages", buttons),
                bot.user().post(group + "/ephemeral-messages", buttons),
                api.client.call(
                    null,
                    "POST",
                    url.substring(url.indexOf("/webhooks/")),
                    Map.of("text", "a", "username", "plonk"))))
        .extracting(TestResponse::code)
        .containsOnly("blocked_word");
    assertThat(owner.get(group).json().has("slow_mode_s")).isFalse();
  }

  @Test
  void shouldRejectBlockedWordsInTheSlackApi() {
    blockWords("plonk");
    String blocks =
        """
        [{"type": "actions", "elements": [{"type": "button", "text": {"text": "Go"}, "value": "plonk", "confirm": {"title": {"text": "TITLE"}}}]}]""";

    assertRestricted(
        "chat.postMessage", "channel", channel, "blocks", blocks.replace("TITLE", "plonk"));
    assertRestricted("chat.postMessage", "channel", channel, "text", "a", "username", "plonk");
    assertRestricted("conversations.setPurpose", "channel", channel, "purpose", "plonk");
    assertRestricted("conversations.create", "name", "plonk");
    assertRestricted("files.getUploadURLExternal", "filename", "plonk.txt", "length", 1);
    bot.ok(
        "chat.postMessage",
        "channel",
        channel,
        "blocks",
        blocks.replace("TITLE", "Sure?"),
        "metadata",
        Map.of("text", "plonk"));
  }

  @Test
  void shouldFreezeAnArchivedRoomButAllowRevokingAccess() {
    Map<String, Object> archive = Map.of("archived", true, "name", "old", "slow_mode_s", 5);
    expect(200, owner.patch(group, archive));
    expect(200, owner.patch(group, archive));

    expect(403, owner.patch(group, Map.of("topic", "new")));
    expect(403, owner.patch(group, Map.of("name", "new")));
    expect(403, owner.patch(group, Map.of("posts_from", "admins")));
    expect(403, owner.put(group + "/members/" + ben.id(), MEMBER));
    expect(403, owner.post("/invites", Map.of("room_ids", List.of(groupId.toString()))));
    expect(403, owner.post(group + "/webhooks", Map.of("name", "CI")));
    expect(204, owner.delete(group + "/members/" + ann.id()));
    expect(200, owner.patch(group, Map.of("archived", false, "topic", "new")));
  }

  @Test
  void shouldNotLetAMemberAnnounceByPinning() {
    send(ann, group, "Earlier");
    owner.patch(group, Map.of("posts_from", "admins"));
    send(owner, group, "News");
    Map<String, Object> reply = new HashMap<>(ApiFixture.newMessage("Reply"));
    reply.put("thread_seq", 2);
    expect(202, bot.user().post(group + "/messages", reply));

    expect(403, ann.put(group + "/messages/1/pin", ""));
    expect(204, ann.put(group + "/messages/2/pin", ""));
    expect(403, ann.put(group + "/messages/3/pin", ""));
    expect(204, owner.put(group + "/messages/3/pin", ""));
    expect(403, ann.delete(group + "/messages/3/pin"));
  }

  @Test
  void shouldNotLetAMemberAnnounceByEditing() {
    send(ann, room, "@" + owner.username());
    owner.patch(room, Map.of("posts_from", "admins"));

    String content = "@all @here @%s @%s".formatted(ben.username(), owner.username());
    TestResponse edited = expect(200, ann.patch(room + "/messages/1", Map.of("content", content)));

    assertThat(edited.text("content")).isEqualTo(content);
    assertThat(api.messages.readRange(roomId, 1, 1, 1).getFirst().extras().groupMentions())
        .isEmpty();
    assertThat(ben.get("/mentions").fieldValues("messages", "seq")).isEmpty();
    assertThat(owner.get("/mentions").fieldValues("messages", "seq")).containsExactly("1");
  }

  private void assertRestricted(String method, Object... arguments) {
    assertThat(bot.error(method, arguments)).as(method).isEqualTo("restricted_action");
  }

  @Test
  void shouldReturnTheEndOfTheSlowModeWaitWithTheRoom() {
    owner.patch(group, Map.of("slow_mode_s", 600));
    send(owner, group, "Hello");
    assertThat(List.of(owner, ann))
        .noneMatch(user -> user.get(group).json().has("slow_mode_until"));

    send(ann, group, "Hello");

    Instant sent = Instant.parse(ann.get(group + "/messages/2").text("timestamp"));
    assertThat(ann.get("/rooms").json().findValuesAsText("slow_mode_until"))
        .map(Instant::parse)
        .containsExactly(sent.plusSeconds(600));
    owner.patch(group, Map.of("slow_mode_s", 0));
    assertThat(ann.get(group).json().has("slow_mode_until")).isFalse();
  }
}
