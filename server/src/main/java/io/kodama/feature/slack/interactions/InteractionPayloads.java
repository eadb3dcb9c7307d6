package io.kodama.feature.slack.interactions;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.integrations.interactions.Interaction;
import io.kodama.feature.slack.api.SlackChannels;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.api.SlackTs;
import io.kodama.model.Room;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Builds the payload that a bot receives for one interaction. */
record InteractionPayloads(Interaction interaction, UserId bot, String responseUrl, Instant now) {

  ObjectNode command(String name, String text) {
    return common()
        .put("team_id", SlackIds.TEAM)
        .put("team_domain", domain())
        .put("channel_id", SlackIds.channel(interaction.room()))
        .put("channel_name", channelName())
        .put("user_id", SlackIds.user(interaction.user().userId()))
        .put("user_name", interaction.user().username())
        .put("command", "/" + name)
        .put("text", text)
        .put("is_enterprise_install", "false");
  }

  /**
   * Returns {@code block_actions}, or {@code interactive_message} for a legacy attachment.
   *
   * @param message null for an ephemeral message
   */
  ObjectNode action(
      ButtonAction action, String ts, @Nullable String threadTs, @Nullable ObjectNode message) {
    String channel = SlackIds.channel(interaction.room());
    String actionTs =
        new SlackTs(now.getEpochSecond(), now.get(ChronoField.MICRO_OF_SECOND)).toString();
    User user = interaction.user();
    ObjectNode payload = common().put("is_enterprise_install", false);
    payload.putObject("team").put("id", SlackIds.TEAM).put("domain", domain());
    payload.putObject("channel").put("id", channel).put("name", channelName());
    payload
        .putObject("user")
        .put("id", SlackIds.user(user.userId()))
        .put("username", user.username())
        .put("name", user.username())
        .put("team_id", SlackIds.TEAM);
    ObjectNode element = action.element().deepCopy();
    payload.putArray("actions").add(element);
    if (message != null) {
      payload.set(action.isLegacy() ? "original_message" : "message", message);
    }
    if (action.isLegacy()) {
      return payload
          .put("type", "interactive_message")
          .put("callback_id", action.blockId())
          .put("message_ts", ts)
          .put("action_ts", actionTs);
    }
    element.put("block_id", action.blockId()).put("action_ts", actionTs);
    ObjectNode container = payload.putObject("container").put("type", "message");
    container.put("message_ts", ts).put("channel_id", channel).put("is_ephemeral", message == null);
    if (threadTs != null) {
      container.put("thread_ts", threadTs);
    }
    payload.putObject("state").putObject("values");
    return payload.put("type", "block_actions");
  }

  /** The {@code trigger_id} is unique but opens nothing, because modals are not supported. */
  private ObjectNode common() {
    return SlackJson.object()
        .put("token", "") // Slack's deprecated verification token
        .put("api_app_id", SlackIds.app(bot))
        .put("response_url", responseUrl)
        .put("trigger_id", UUID.randomUUID().toString());
  }

  private String channelName() {
    Room room = interaction.room();
    return room.type() == RoomType.DIRECT ? "directmessage" : SlackChannels.nameOf(room);
  }

  private String domain() {
    return SlackIds.teamDomain(interaction.baseUrl());
  }
}
