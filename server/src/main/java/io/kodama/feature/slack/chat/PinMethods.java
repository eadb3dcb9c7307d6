package io.kodama.feature.slack.chat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.BatchedList;
import io.kodama.core.rules.ActingAs;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.Right;
import io.kodama.feature.integrations.bots.BotGrant;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.api.SlackMethod;
import io.kodama.feature.slack.api.SlackMethods;
import io.kodama.feature.slack.api.SlackRequest;
import io.kodama.feature.slack.chat.ChatContext.Target;
import io.kodama.feature.slack.messages.SlackMessageJson;
import io.kodama.model.Message;
import io.kodama.model.Room;
import io.kodama.model.RoomType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;

/** Pins and unpins messages, and lists the pinned ones. */
public record PinMethods(ChatContext context) implements SlackMethods {

  @Override
  public List<SlackMethod> methods() {
    return List.of(
        SlackMethod.of("pins.add", Right.WRITE, request -> pin(request, true))
            .notAudited(Exemption.CONVERSATION),
        SlackMethod.of("pins.remove", Right.WRITE, request -> pin(request, false))
            .notAudited(Exemption.CONVERSATION),
        SlackMethod.of("pins.list", Right.READ, this::list));
  }

  private ObjectNode pin(SlackRequest request, boolean add) {
    Target target = context.requireTarget(request, "timestamp");
    boolean isPinned = target.message().revision().pinnedAt() != null;
    if (isPinned == add) {
      throw new SlackException(add ? "already_pinned" : "no_pin");
    }
    Room room = target.member().room();
    context
        .channels()
        .authorize(request, room, add ? new RoomAction.Pin(false) : new RoomAction.Unpin());
    if (room.type() == RoomType.CHANNEL) {
      // Pinning in a channel needs a room admin, which a bot never is.
      request.requireGrant(BotGrant.PIN);
    }
    try {
      context
          .api()
          .messageChanges()
          .submitAs(
              ActingAs.MANAGING_BOT, target.member(), target.message().seq(), new Change.Pin(add));
    } catch (ApiException problem) {
      throw problem.code() == ApiException.Code.INVALID
          ? new SlackException("too_many_pins", problem.detail())
          : problem;
    }
    return SlackJson.ok();
  }

  private ObjectNode list(SlackRequest request) {
    Room room = context.requireMember(request).room();
    var batches = context.core().stores().changes().readPinned(room.roomId(), MessageFields.ALL);
    SlackMessageJson json = context.json(request);
    return SlackJson.ok()
        .putPOJO("items", new BatchedList<>(batches, pinned -> toItems(room, pinned, json)));
  }

  private static List<ObjectNode> toItems(Room room, List<Message> pinned, SlackMessageJson json) {
    Iterator<ObjectNode> converted = json.toJson(pinned).iterator();
    List<ObjectNode> items = new ArrayList<>();
    for (Message message : pinned) {
      Instant pinnedAt =
          Objects.requireNonNullElse(message.revision().pinnedAt(), message.timestamp());
      items.add(
          SlackJson.object()
              .put("type", "message")
              .put("channel", SlackIds.channel(room))
              .put("created", pinnedAt.getEpochSecond())
              .set("message", converted.next().put("permalink", json.permalink(message))));
    }
    return items;
  }
}
