package io.kodama.feature.slack;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExtraRightsIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final SlackBot bot = SlackBot.create(api, "read", "write");
  private final String name = api.newUsername();
  private final RoomId room = api.createChannel(name, ann);
  private final String channel = idOf(room);
  private final String path = "/rooms/" + room;

  private String idOf(RoomId id) {
    return SlackIds.channel(api.rooms.find(id).orElseThrow());
  }

  private void grant(String... rights) {
    assertThat(
            api.admin()
                .patch("/admin/bots/" + bot.user().id(), Map.of("extra_rights", List.of(rights)))
                .status())
        .isEqualTo(200);
  }

  private String post(String to) {
    return bot.ok("chat.postMessage", "channel", to, "text", "<!channel> Lunch?")
        .path("ts")
        .asText();
  }

  private String postError(String to) {
    return bot.error("chat.postMessage", "channel", to, "text", "Lunch?");
  }

  @Test
  void shouldPostUpdateAndDeleteWithoutJoiningOrReading() {
    assertThat(postError(channel)).isEqualTo("not_in_channel");
    grant("post_public");
    String ts = post("#" + name);
    ann.put(path + "/messages/1/reactions/%F0%9F%8E%89", Map.of());
    bot.ok("chat.postMessage", "channel", channel, "thread_ts", ts, "text", "Reply");

    assertThat(bot.ok("chat.update", "channel", channel, "ts", ts, "text", "Dinner?").toString())
        .doesNotContain("reactions", "reply_count");
    assertThat(ann.get(path + "/messages").body()).contains("Dinner?");
    assertThat(ann.get(path + "/members").body()).doesNotContain(bot.user().id());
    assertThat(bot.error("conversations.history", "channel", channel)).isEqualTo("not_in_channel");
    assertThat(bot.user().get(path + "/messages").status()).isEqualTo(404);
    assertThat(bot.user().post(path + "/messages", ApiFixture.newMessage("x")).status())
        .isEqualTo(404);
    bot.ok("chat.delete", "channel", channel, "ts", ts);
    grant();
    assertThat(postError(channel)).isEqualTo("not_in_channel");
  }

  @Test
  void shouldPostAfterLeavingAndJoinAfterPosting() {
    grant("post_public", "join_channels");
    post(channel);
    bot.ok("conversations.join", "channel", channel);
    assertThat(ann.get(path).json().path("members_count").asInt()).isEqualTo(2);
    bot.ok("conversations.leave", "channel", channel);
    post(channel);
  }

  @Test
  void shouldApplyTheRoomsRulesToAnOutsider() {
    grant("post_public");
    assertThat(postError(idOf(api.createGroup(ann)))).isEqualTo("channel_not_found");
    api.createChannel(name, ann);
    assertThat(postError(name)).isEqualTo("channel_not_found");
    ann.patch(path, Map.of("slow_mode_s", 3_600));
    post(channel);
    assertThat(bot.call("chat.postMessage", "channel", channel, "text", "x").status())
        .isEqualTo(429);
    ann.patch(path, Map.of("posts_from", "admins"));
    assertThat(postError(channel)).isEqualTo("restricted_action");
    ann.put(path + "/bans/" + bot.user().id(), Map.of());
    assertThat(postError(channel)).isEqualTo("not_in_channel");
    ann.delete(path + "/bans/" + bot.user().id());
    ann.patch(path, Map.of("archived", true));
    assertThat(postError(channel)).isEqualTo("is_archived");
  }

  @Test
  void shouldGrantNoMoreThanEachRightAndReportItsScopes() {
    String user = SlackIds.user(ann.userId());
    api.updateUser(ann, "email", name + "@private.example");
    assertThat(postError(user)).isEqualTo("missing_scope");
    grant("start_direct", "list_users", "list_channels");
    api.admin().patch("/admin/bots/" + bot.user().id(), Map.of("rights", List.of("write")));

    post(user);
    bot.ok("users.list", "limit", 1);
    bot.ok("conversations.info", "channel", channel);
    assertThat(bot.ok("users.info", "user", user).toString()).doesNotContain("private.example");
    assertThat(bot.error("conversations.join", "channel", channel)).isEqualTo("missing_scope");
    assertThat(
            bot.call("auth.test").headers().firstValue("X-OAuth-Scopes").orElseThrow().split(","))
        .contains("chat:write", "im:write", "users:read")
        .doesNotContain("users:read.email", "im:history", "chat:write.public");
  }
}
