package io.kodama.feature.slack.interactions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.store.Right;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.feature.integrations.interactions.EphemeralAddress;
import io.kodama.feature.integrations.interactions.EphemeralMessageService;
import io.kodama.feature.integrations.interactions.EphemeralMessageService.Content;
import io.kodama.feature.linkpreviews.BlockImages;
import io.kodama.feature.linkpreviews.ImageOwner;
import io.kodama.feature.slack.api.SlackChannels;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.api.SlackMethod;
import io.kodama.feature.slack.api.SlackMethods;
import io.kodama.feature.slack.api.SlackRequest;
import io.kodama.feature.slack.api.SlackTs;
import io.kodama.feature.slack.messages.SlackAudience;
import io.kodama.feature.slack.messages.SlackContent;
import io.kodama.feature.slack.messages.SlackContentParser;
import io.kodama.feature.slack.messages.SlackMessageService;
import io.kodama.model.Button;
import io.kodama.model.Message;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.slack.SlackButton;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Sends Slack messages as ephemeral messages, and serves {@code chat.postEphemeral}. */
record SlackEphemeralMessages(
    EphemeralMessageService service,
    SlackMessageService messages,
    SlackContentParser parser,
    SlackChannels channels,
    InstantSource clock)
    implements SlackMethods {

  @Override
  public List<SlackMethod> methods() {
    return List.of(
        SlackMethod.of("chat.postEphemeral", Right.WRITE, this::postEphemeral)
            .notAudited(Exemption.CONVERSATION));
  }

  private ObjectNode postEphemeral(SlackRequest request) {
    ObjectNode message =
        SlackContentParser.messageOf(request).put("thread_ts", request.text("thread_ts"));
    UserId user = request.user("user");
    Membership bot = channels.requireAuthor(request, request.requiredText("channel"));
    return SlackJson.ok().put("message_ts", ts(send(bot.userId(), bot.room(), user, message)));
  }

  EphemeralAddress send(UserId bot, Room room, UserId user, JsonNode message) {

    Content content = parse(bot, room.roomId(), user, message);
    Message root = messages.findThreadRoot(room, message.path("thread_ts").asText(""));
    try {
      return service.send(bot, room, user, root == null ? null : root.seq(), content);
    } catch (ApiException e) {
      throw e.code() == Code.NOT_FOUND
          ? new SlackException("user_not_in_channel")
          : SlackException.translateRule(e);
    }
  }

  void replace(UserId bot, Room room, EphemeralAddress address, JsonNode message) {
    service.replace(bot, room, address, parse(bot, room.roomId(), address.recipientId(), message));
  }

  void remove(UserId bot, EphemeralAddress address) {
    service.remove(bot, address);
  }

  Content parse(UserId bot, RoomId room, UserId reader, JsonNode message) {
    SlackContent content = parser.parse(new SlackAudience(bot, room, reader), message);
    var owner =
        new ImageOwner.EphemeralMessage(
            room, reader, clock.instant().plus(ImageOwner.EphemeralMessage.LIFETIME));
    MessageControls controls = MessageControls.parse(content.source());
    List<String> shown = content.buttons().stream().map(Button::id).toList();
    Map<String, String> actions =
        SlackButton.findAll(controls.source()).stream()
            .filter(button -> shown.contains(button.id()))
            .collect(Collectors.toMap(SlackButton::id, button -> ButtonAction.of(button).encode()));
    return new Content(
        content.markdown(),
        content.buttons(),
        actions,
        content.source(),
        new BlockImages(parser.stores().database()).bind(content.blocks(), owner),
        content.blocks() == null ? null : controls.encode());
  }

  /** Returns the message's {@code ts}. As in Slack, no method accepts it. */
  static String ts(EphemeralAddress address) {
    return new SlackTs(address.timestamp().getEpochSecond(), Math.floorMod(address.id(), 1_000_000))
        .toString();
  }
}
