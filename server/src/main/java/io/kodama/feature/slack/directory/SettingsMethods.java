package io.kodama.feature.slack.directory;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.audit.Action;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rules.RoomAction;
import io.kodama.feature.integrations.bots.BotGrant;
import io.kodama.feature.rooms.RoomAdminService;
import io.kodama.feature.slack.api.SlackChannels;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.api.SlackMethod;
import io.kodama.feature.slack.api.SlackMethods;
import io.kodama.feature.slack.api.SlackRequest;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Objects;

/** Renames, describes and archives rooms. */
record SettingsMethods(
    SlackChannels channels, ConversationStore store, BotRooms botRooms, RoomAdminService admin)
    implements SlackMethods {
  @Override
  public List<SlackMethod> methods() {
    return List.of(
        SlackMethod.of("conversations.rename", BotGrant.ROOMS, this::rename)
            .audited(Action.ROOM_CHANGED),
        SlackMethod.of("conversations.setTopic", BotGrant.ROOMS, this::setTopic)
            .audited(Action.ROOM_CHANGED),
        SlackMethod.of("conversations.setPurpose", BotGrant.ROOMS, this::setPurpose)
            .audited(Action.ROOM_CHANGED),
        SlackMethod.of(
                "conversations.archive", BotGrant.ROOMS, request -> setArchived(request, true))
            .audited(Action.ROOM_ARCHIVED),
        SlackMethod.of(
                "conversations.unarchive", BotGrant.ROOMS, request -> setArchived(request, false))
            .audited(Action.ROOM_RESTORED));
  }

  private ObjectNode rename(SlackRequest request) {
    Room room = requireDescribable(request, "name");
    admin.rename(room.roomId(), botRooms.requireFreeName(request, room.name()), request.userId());
    return store.require(request.userId(), room.roomId()).toResponse(request);
  }

  private ObjectNode setTopic(SlackRequest request) {
    String topic = Objects.requireNonNullElse(request.text("topic"), "");
    RoomId room = channels.requireManaged(request, new RoomAction.SetTopic(topic)).roomId();
    admin.setTopic(room, description(request, "topic"));
    return store.require(request.userId(), room).toResponse(request);
  }

  /** Kodama shows only a topic, so the purpose serves as the topic until another one is set. */
  private ObjectNode setPurpose(SlackRequest request) {
    Room room = requireDescribable(request, "purpose");
    RoomId id = room.roomId();
    String purpose = description(request, "purpose");
    if (room.topic().isEmpty()
        || room.topic().equals(store.require(request.userId(), id).purpose())) {
      admin.setTopic(id, purpose);
    }
    store.setPurpose(id, purpose);
    return store.require(request.userId(), id).toResponse(request);
  }

  private Room requireDescribable(SlackRequest request, String argument) {
    String text = Objects.requireNonNullElse(request.text(argument), "");
    return channels.requireManaged(request, new RoomAction.Describe(text));
  }

  private static String description(SlackRequest request, String name) {
    if (!request.has(name)) {
      throw SlackException.invalidArguments(name + " is required");
    }
    String text = Objects.requireNonNullElse(request.text(name), "");
    if (text.codePointCount(0, text.length()) > Room.MAX_TOPIC_LENGTH) {
      throw new SlackException(
          "too_long", "%s must have at most %d characters".formatted(name, Room.MAX_TOPIC_LENGTH));
    }
    return RequestFields.topic(text);
  }

  private ObjectNode setArchived(SlackRequest request, boolean archived) {
    Room room = channels.requireManaged(request, new RoomAction.Archive());
    if (room.archived() == archived) {
      throw new SlackException(archived ? "already_archived" : "not_archived");
    }
    admin.setArchived(room.roomId(), archived, request.actor());
    return SlackJson.ok();
  }
}
