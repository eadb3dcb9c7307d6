package io.kodama.feature.slack;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.AuditScenario;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import java.util.List;
import java.util.Map;

/** Calls the audited operations of this feature. */
final class SlackAuditScenario extends AuditScenario {

  @Override
  protected void run() {
    SlackBot bot = new SlackBot(api.createBot("read", "write", "rooms", "users"));
    String channel =
        bot.ok("conversations.create", "name", api.newUsername(), "is_private", true)
            .at("/channel/id")
            .asText();
    String users = SlackIds.user(ann.userId()) + "," + SlackIds.user(ben.userId());
    bot.ok("conversations.rename", "channel", channel, "name", api.newUsername());
    bot.ok("conversations.setPurpose", "channel", channel, "purpose", "one");
    bot.ok("conversations.setTopic", "channel", channel, "topic", "two");
    bot.ok("conversations.archive", "channel", channel);
    bot.ok("conversations.unarchive", "channel", channel);
    bot.ok("conversations.invite", "channel", channel, "users", users);
    bot.ok("conversations.kick", "channel", channel, "user", SlackIds.user(ben.userId()));
    bot.ok("conversations.leave", "channel", channel);
    bot.ok("conversations.open", "users", users);
    bot.ok(
        "conversations.join",
        "channel",
        SlackIds.channel(api.createChannel(api.newUsername(), ann), RoomType.CHANNEL));
    bot.ok("apps.connections.open");
    runShortcut(bot.user());
    admin.delete("/admin/bots/" + bot.user().id());
  }

  private void runShortcut(ApiUser bot) {
    Object shortcut = Map.of("type", "message", "callback_id", "file", "name", "File");
    admin.patch(
        "/admin/bots/" + bot.id(), Map.of("features", Map.of("shortcuts", List.of(shortcut))));
    RoomId closed = api.createGroup(ann);
    ApiFixture.sendMessages(ann, closed, 1);
    ann.post(
        "/bots/" + bot.id() + "/shortcuts",
        Map.of("callback_id", "file", "room_id", closed.toString(), "seq", 1));
  }
}
