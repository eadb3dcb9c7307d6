package io.kodama.feature.slack.interactions;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.api.SlackTs;
import io.kodama.model.UserId;
import io.kodama.platform.slack.SlackControl;
import java.time.Instant;
import java.time.temporal.ChronoField;
import org.jspecify.annotations.Nullable;

/** Builds the payload that a bot receives for one interaction. */
record InteractionPayloads(User user, UserId bot, String baseUrl, String triggerId, Instant now) {

  /** The room of an interaction, as the bot may see it. */
  record Channel(String id, String name, String responseUrl) {}

  /**
   * The message of a control.
   *
   * @param message null for an ephemeral message
   */
  record Container(String ts, @Nullable String threadTs, @Nullable ObjectNode message) {}

  static String ts(Instant time) {
    return new SlackTs(time.getEpochSecond(), time.get(ChronoField.MICRO_OF_SECOND)).toString();
  }

  ObjectNode command(Channel channel, String name, String text) {
    return common()
        .put("response_url", channel.responseUrl())
        .put("team_id", SlackIds.TEAM)
        .put("team_domain", SlackIds.teamDomain(baseUrl))
        .put("channel_id", channel.id())
        .put("channel_name", channel.name())
        .put("user_id", SlackIds.user(user.userId()))
        .put("user_name", user.username())
        .put("command", "/" + name)
        .put("text", text)
        .put("is_enterprise_install", "false");
  }

  /** Returns the fields that all payloads except commands have. */
  ObjectNode ofType(String type) {
    ObjectNode payload =
        common().put("type", type).put("is_enterprise_install", false).putNull("enterprise");
    payload.putObject("team").put("id", SlackIds.TEAM).put("domain", SlackIds.teamDomain(baseUrl));
    payload
        .putObject("user")
        .put("id", SlackIds.user(user.userId()))
        .put("username", user.username())
        .put("name", user.username())
        .put("team_id", SlackIds.TEAM);
    return payload;
  }

  ObjectNode globalShortcut(String callbackId) {
    return ofType("shortcut").put("callback_id", callbackId).put("action_ts", ts(now));
  }

  ObjectNode messageShortcut(Channel channel, String callbackId, ObjectNode message) {
    return inChannel("message_action", channel)
        .put("callback_id", callbackId)
        .put("action_ts", ts(now))
        .put("message_ts", message.path("ts").asText())
        .set("message", message);
  }

  /** Returns {@code block_actions}, or {@code interactive_message} for a legacy attachment. */
  ObjectNode action(
      Channel channel,
      Container container,
      SlackControl control,
      ObjectNode action,
      ObjectNode state) {
    ObjectNode payload =
        inChannel(control.isLegacy() ? "interactive_message" : "block_actions", channel);
    payload.putArray("actions").add(action);
    if (container.message() != null) {
      payload.set(control.isLegacy() ? "original_message" : "message", container.message());
    }
    int attachment = control.attachmentId();
    if (control.isLegacy()) {
      if (attachment > 0) {
        payload.put("attachment_id", Integer.toString(attachment));
      }
      return payload
          .put("callback_id", control.blockId())
          .put("message_ts", container.ts())
          .put("action_ts", ts(now))
          .put("is_app_unfurl", false);
    }
    ObjectNode json =
        payload
            .putObject("container")
            .put("type", "message")
            .put("message_ts", container.ts())
            .put("channel_id", channel.id())
            .put("is_ephemeral", container.message() == null);
    if (attachment > 0) {
      json.put("type", "message_attachment").put("attachment_id", attachment);
    }
    if (container.threadTs() != null) {
      json.put("thread_ts", container.threadTs());
    }
    return payload.set("state", state);
  }

  private ObjectNode inChannel(String type, Channel channel) {
    ObjectNode payload = ofType(type).put("response_url", channel.responseUrl());
    payload.putObject("channel").put("id", channel.id()).put("name", channel.name());
    return payload;
  }

  private ObjectNode common() {
    return SlackJson.object()
        .put("token", "") // Slack's deprecated verification token
        .put("api_app_id", SlackIds.app(bot))
        .put("trigger_id", triggerId);
  }
}
