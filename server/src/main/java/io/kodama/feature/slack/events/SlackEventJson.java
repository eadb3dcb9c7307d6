package io.kodama.feature.slack.events;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomStore;
import io.kodama.feature.slack.api.SlackChannels;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.api.SlackTimestamps;
import io.kodama.feature.slack.api.SlackTs;
import io.kodama.feature.slack.api.SlackUsers;
import io.kodama.feature.slack.events.BotEvent.Kind;
import io.kodama.feature.slack.messages.SlackMessageJson;
import io.kodama.model.Message;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.Json;
import io.kodama.platform.slack.EmojiNames;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Writes events in the format of Slack's Events API. Reads the current state; thread-safe. */
record SlackEventJson(
    MessageStore messages,
    SlackMessageJson messageJson,
    SlackUsers users,
    BiConsumer<UserId, ObjectNode> completer) {

  /** The actor of a change that no user made, as in Slack. */
  private static final String SYSTEM_USER = "USLACKBOT";

  /** Returns the {@code event_callback}, or empty if the event no longer applies. */
  Optional<String> toPayload(BotEvent event, UserId bot, Optional<Room> room) {
    if (event.kind() == Kind.PREPARED) {
      ObjectNode prepared = prepared(event);
      completer.accept(bot, prepared);
      return Optional.of(callback(event, bot, prepared).toString());
    }
    if (event.kind() == Kind.CHANNEL_CREATED) {
      return channelCreated(event).map(json -> callback(event, bot, json).toString());
    }
    if (event.kind() == Kind.ROOM_CHANGED) {
      return roomChanged(event, bot).map(json -> callback(event, bot, json).toString());
    }
    Optional<ObjectNode> body =
        event.kind() == Kind.USER_CHANGED
            ? userChange(event, bot)
            : room.flatMap(
                in ->
                    event.seq() == 0
                        ? Optional.of(roomEvent(event, in))
                        : messageEvent(event, bot, in));
    return body.map(json -> callback(event, bot, json).toString());
  }

  /** Whether another user mentions the bot by name. */
  static boolean mentions(Message message, UserId bot) {
    return !message.userId().equals(bot)
        && message.mentions().stream().anyMatch(mention -> bot.equals(mention.userId()));
  }

  private static ObjectNode callback(BotEvent event, UserId bot, ObjectNode body) {
    ObjectNode callback =
        SlackJson.object()
            .put("type", "event_callback")
            .put("token", "")
            .put("team_id", SlackIds.TEAM)
            .put("api_app_id", SlackIds.app(bot))
            .put("event_id", "Ev%010X".formatted(event.id()))
            .put("event_time", event.happenedAt().getEpochSecond())
            .put("is_ext_shared_channel", false);
    callback
        .putArray("authorizations")
        .addObject()
        .putNull("enterprise_id")
        .put("team_id", SlackIds.TEAM)
        .put("user_id", SlackIds.user(bot))
        .put("is_bot", true)
        .put("is_enterprise_install", false);
    return callback.set("event", body);
  }

  private Optional<ObjectNode> userChange(BotEvent event, UserId bot) {
    boolean isNew = event.detail().equals("joined");
    return Optional.ofNullable(event.userId())
        .flatMap(id -> users.find(bot, id, true, messageJson.baseUrl()))
        .filter(user -> !isNew || !user.path("deleted").asBoolean())
        .map(
            user ->
                start(isNew ? "team_join" : "user_change", event)
                    .put("cache_ts", event.happenedAt().getEpochSecond())
                    .set("user", user));
  }

  private static ObjectNode prepared(BotEvent event) {
    try {
      return Json.JSON.readValue(event.detail(), ObjectNode.class).put("event_ts", ts(event));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ObjectNode roomEvent(BotEvent event, Room room) {
    return switch (event.kind()) {
      case JOINED -> {
        ObjectNode json = membership("member_joined_channel", event, room);
        yield event.detail().isEmpty()
            ? json
            : json.put("inviter", SlackIds.user(new UserId(Long.parseLong(event.detail()))));
      }
      case LEFT -> membership("member_left_channel", event, room);
      case RENAMED ->
          channelEvent(
              room.type() == RoomType.CHANNEL ? "channel_rename" : "group_rename", event, room);
      case THREAD_STARTED ->
          threadStarted(
              event, Objects.requireNonNull(event.userId()), room, SlackTs.ofGreeting(room));
      case OPENED ->
          start("app_home_opened", event)
              .put("channel", SlackIds.channel(room))
              .put("tab", "messages");
      default -> throw new IllegalArgumentException("Not an event of a room: " + event.kind());
    };
  }

  private static ObjectNode membership(String type, BotEvent event, Room room) {
    return start(type, event)
        .put("channel", SlackIds.channel(room))
        .put("channel_type", room.type() == RoomType.CHANNEL ? "C" : "G")
        .put("team", SlackIds.TEAM);
  }

  private Optional<ObjectNode> channelCreated(BotEvent event) {
    return messageJson
        .stores()
        .rooms()
        .find(new RoomId(Long.parseLong(event.detail())))
        .filter(room -> room.type() == RoomType.CHANNEL)
        .map(
            room -> {
              ObjectNode json = channelEvent("channel_created", event, room);
              json.withObjectProperty("channel")
                  .put("creator", event.userId() == null ? "" : SlackIds.user(event.userId()));
              return json;
            });
  }

  /** A rename has the current name, so it is sent only if the bot can still see the room. */
  private Optional<ObjectNode> roomChanged(BotEvent event, UserId bot) {
    String[] parts = event.detail().split(" ", 2);
    String type = parts[0];
    RoomId id = new RoomId(Long.parseLong(parts[1]));
    if (!type.endsWith("_rename")) {
      return Optional.of(
          lifecycle(type, event).put("channel", SlackIds.channel(id, RoomType.CHANNEL)));
    }
    RoomStore rooms = messageJson.stores().rooms();
    return rooms
        .find(id)
        .filter(
            room -> room.type() == RoomType.CHANNEL || rooms.findMembership(id, bot).isPresent())
        .map(room -> channelEvent(type, event, room));
  }

  private static ObjectNode lifecycle(String type, BotEvent event) {
    ObjectNode json = start(type, event);
    String actor = actor(event);
    json.remove("user");
    return switch (type) {
      case "channel_deleted" -> json;
      case "channel_left", "group_left" -> json.put("actor_id", actor);
      case "group_deleted" ->
          json.put("actor_id", actor).put("date_deleted", event.happenedAt().getEpochSecond());
      case "group_archive" -> json.put("user", actor).put("is_moved", 0);
      case "group_unarchive" -> json.put("user", actor).put("actor_id", actor);
      default -> json.put("user", actor);
    };
  }

  private static String actor(BotEvent event) {
    return event.userId() == null ? SYSTEM_USER : SlackIds.user(event.userId());
  }

  private static ObjectNode channelEvent(String type, BotEvent event, Room room) {
    ObjectNode json = start(type, event);
    String name = SlackChannels.nameOf(room);
    json.set("channel", SlackChannels.toJson(room).put("name", name).put("name_normalized", name));
    return json.without("user");
  }

  private Optional<ObjectNode> messageEvent(BotEvent event, UserId bot, Room room) {
    return messages.readRange(room.roomId(), event.seq(), event.seq(), 1).stream()
        .findFirst()
        .filter(message -> !message.isDeleted() || event.kind() == Kind.DELETED)
        .filter(
            message ->
                event.kind() != Kind.MENTION
                    || (room.type() != RoomType.DIRECT && mentions(message, bot)))
        .map(message -> messageEvent(event, message, room));
  }

  private ObjectNode messageEvent(BotEvent event, Message message, Room room) {
    return switch (event.kind()) {
      case MESSAGE -> {
        ObjectNode json = posted(message, room).put("channel_type", channelType(room));
        addThreadRoot(json, message);
        yield event.startsAssistantThread() ? json.put("thread_ts", ts(message)) : json;
      }
      case THREAD_STARTED -> threadStarted(event, message.userId(), room, ts(message));
      case MENTION -> posted(message, room).put("type", "app_mention").without("subtype");
      case EDITED ->
          change("message_changed", event, message, room).set("message", nested(message, room));
      case DELETED ->
          change("message_deleted", event, message, room).put("deleted_ts", ts(message));
      case REACTION_ADDED -> reaction("reaction_added", event, message, room);
      case REACTION_REMOVED -> reaction("reaction_removed", event, message, room);
      case PINNED -> pin("pin_added", event, message, room);
      case UNPINNED -> pin("pin_removed", event, message, room);
      default -> throw new IllegalArgumentException("Not an event of a message: " + event.kind());
    };
  }

  private static ObjectNode threadStarted(BotEvent event, UserId user, Room room, String ts) {
    ObjectNode json = start("assistant_thread_started", event);
    json.putObject("assistant_thread")
        .put("user_id", SlackIds.user(user))
        .put("channel_id", SlackIds.channel(room))
        .put("thread_ts", ts)
        .putObject("context");
    return json.without("user");
  }

  private ObjectNode posted(Message message, Room room) {
    ObjectNode json =
        messageJson
            .toJson(message)
            .put("channel", SlackIds.channel(room))
            .put("event_ts", ts(message));
    if (!message.allFiles().isEmpty()) {
      json.put("subtype", "file_share");
    }
    // A message that got replies before its delivery must not look like a reply itself.
    return message.placement().threadSeq() == null ? json.without("thread_ts") : json;
  }

  private void addThreadRoot(ObjectNode json, Message message) {
    Long root = message.placement().threadSeq();
    if (root != null && message.placement().inRoom()) {
      json.put("client_msg_id", message.clientId().toString());
      messages
          .readRange(message.roomId(), root, root, 1)
          .forEach(found -> json.set("root", messageJson.toJson(found)));
    }
  }

  /** Slack's types describe a message inside an event as an event itself. */
  private ObjectNode nested(Message message, Room room) {
    ObjectNode json = messageJson.toJson(message);
    return json.put("channel", SlackIds.channel(room))
        .put("channel_type", channelType(room))
        .set("event_ts", json.get("ts"));
  }

  /** The previous text is not stored, so {@code previous_message} only identifies the message. */
  private ObjectNode change(String subtype, BotEvent event, Message message, Room room) {
    return start("message", event)
        .put("subtype", subtype)
        .put("hidden", true)
        .put("channel", SlackIds.channel(room))
        .put("channel_type", channelType(room))
        .put("ts", ts(event))
        .set(
            "previous_message",
            nested(message, room)
                .retain(
                    "type",
                    "user",
                    "bot_id",
                    "ts",
                    "thread_ts",
                    "channel",
                    "channel_type",
                    "event_ts")
                .put("text", ""));
  }

  private ObjectNode reaction(String type, BotEvent event, Message message, Room room) {
    return start(type, event)
        .put("reaction", EmojiNames.toSlackName(event.detail()))
        .put("item_user", SlackIds.user(message.userId()))
        .set("item", item(room).put("ts", ts(message)));
  }

  /** The count is the current one. It is a string in Slack's types. */
  private ObjectNode pin(String type, BotEvent event, Message message, Room room) {
    int count = messageJson.stores().changes().listPinned(room.roomId()).size();
    long time = event.happenedAt().getEpochSecond();
    ObjectNode json =
        start(type, event)
            .put("user", actor(event))
            .put("channel_id", SlackIds.channel(room))
            .put("item_user", SlackIds.user(message.userId()))
            .put("pin_count", String.valueOf(count))
            .put("has_pins", count > 0);
    json.putObject("pinned_info")
        .put("channel", SlackIds.channel(room))
        .put("pinned_by", actor(event))
        .put("pinned_ts", time);
    return json.set(
        "item",
        item(room)
            .put("created", time)
            .put("created_by", actor(event))
            .set(
                "message",
                messageJson.toJson(message).put("permalink", messageJson.permalink(message))));
  }

  private static ObjectNode item(Room room) {
    return SlackJson.object().put("type", "message").put("channel", SlackIds.channel(room));
  }

  private static ObjectNode start(String type, BotEvent event) {
    ObjectNode json = SlackJson.object().put("type", type).put("event_ts", ts(event));
    return event.userId() == null ? json : json.put("user", SlackIds.user(event.userId()));
  }

  private static String channelType(Room room) {
    return switch (room.type()) {
      case DIRECT -> "im";
      case GROUP -> room.isGroupMessage() ? "mpim" : "group";
      case CHANNEL -> "channel";
    };
  }

  private String ts(Message message) {
    return new SlackTimestamps(messageJson.stores()).of(message);
  }

  private static String ts(BotEvent event) {
    Instant time = event.happenedAt();
    return String.format(
        Locale.ROOT, "%d.%06d", time.getEpochSecond(), time.get(ChronoField.MICRO_OF_SECOND));
  }
}
