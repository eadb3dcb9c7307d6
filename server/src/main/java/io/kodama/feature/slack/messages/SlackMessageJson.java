package io.kodama.feature.slack.messages;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.api.CoreStores;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.Viewer;
import io.kodama.feature.attachments.StagedFileStore;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.api.SlackTimestamps;
import io.kodama.feature.slack.api.SlackTs;
import io.kodama.feature.slack.api.UserDirectoryStore;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.Reaction;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.ThreadSummary;
import io.kodama.model.UserId;
import io.kodama.platform.slack.EmojiNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes Slack's message object, without {@code channel}. Thread-safe and blocking. The caller must
 * check that the bot is a member of the room.
 *
 * @param baseUrl the server's public URL, for the URLs of files
 */
public record SlackMessageJson(CoreStores stores, String baseUrl, Viewer bot) {

  /** What a message's JSON needs besides the message. */
  private record Related(
      UserDirectoryStore.@Nullable BotAuthor author,
      Function<Message, String> ts,
      @Nullable Message root,
      @Nullable Message latestReply,
      Map<FileId, StagedFileStore.FileOrigin> files) {}

  public ObjectNode toJson(Message message) {
    return toJson(List.of(message), SlackContentJson::of).getFirst();
  }

  /**
   * Converts messages, with one query for their authors, one per thread, and one each if they have
   * files, channel names or pins. Their content can be written but not inspected.
   */
  public List<ObjectNode> toJson(List<Message> messages) {
    return toJson(messages, SlackContentJson::unparsed);
  }

  private List<ObjectNode> toJson(
      List<Message> stored, BiFunction<Message, ChannelReferences, ObjectNode> content) {
    List<Message> messages = stored.stream().map(bot::restrict).toList();
    var bots =
        new UserDirectoryStore(stores.database())
            .findBots(messages.stream().map(Message::userId).distinct().toList());
    ChannelReferences channels =
        ChannelReferences.load(
            stores.database(),
            bot.userId(),
            messages.stream()
                .filter(message -> !bots.containsKey(message.userId()))
                .map(Message::content));
    var ts = new SlackTimestamps(stores).formatter();
    Map<RoomId, Optional<Room>> rooms = new HashMap<>();
    var files =
        new StagedFileStore(stores.database())
            .findOrigins(
                messages.stream()
                    .flatMap(message -> message.allFiles().stream())
                    .map(Attachment::fileId)
                    .toList());
    Map<MessagePosition, Message> known = new HashMap<>();
    messages.forEach(message -> known.put(MessagePosition.of(message), message));
    List<ObjectNode> result = new ArrayList<>();
    for (Message message : messages) {
      ThreadSummary replies = message.revision().replies();
      Related related =
          new Related(
              bots.get(message.userId()),
              ts,
              read(message.roomId(), message.placement().threadSeq(), known),
              read(message.roomId(), replies == null ? null : replies.lastSeq(), known),
              files);
      // A bot reads its text back as it was sent.
      ChannelReferences resolved = related.author() == null ? channels : ChannelReferences.NONE;
      ObjectNode json = write(message, content.apply(message, resolved), related);
      if (message.revision().pinnedAt() != null) {
        rooms
            .computeIfAbsent(message.roomId(), stores.rooms()::find)
            .ifPresent(room -> json.putArray("pinned_to").add(SlackIds.channel(room)));
      }
      result.add(json);
    }
    return result;
  }

  /**
   * Converts a message that a bot has just posted. Reads nothing outside an upgrade, so an outage
   * cannot fail it.
   */
  public ObjectNode toPostedJson(Message message, @Nullable Message threadRoot) {
    return write(
        message,
        SlackContentJson.of(message),
        new Related(
            new UserDirectoryStore.BotAuthor("", false),
            new SlackTimestamps(stores).formatter(),
            threadRoot,
            null,
            Map.of()));
  }

  /** Returns the URL of a message in the web app. */
  public String permalink(Message message) {
    Long thread = message.placement().threadSeq();
    return baseUrl
        + "/r/"
        + message.roomId()
        + (thread == null ? "" : "/thread/" + thread)
        + "/"
        + message.seq();
  }

  private @Nullable Message read(
      RoomId room, @Nullable Long seq, Map<MessagePosition, Message> known) {
    if (seq == null) {
      return null;
    }
    MessagePosition position = new MessagePosition(room, seq);
    if (!known.containsKey(position)) {
      stores
          .messages()
          .readRange(room, seq, seq, 1)
          .forEach(found -> known.put(position, MessageFields.METADATA.select(found)));
    }
    return known.get(position);
  }

  private ObjectNode write(Message message, ObjectNode content, Related related) {
    String user = SlackIds.user(message.userId());
    ObjectNode json =
        SlackJson.object()
            .put("type", "message")
            .put("user", user)
            .put("team", SlackIds.TEAM)
            .put("ts", related.ts().apply(message));
    json.setAll(content);
    if (related.author() != null) {
      json.put("bot_id", SlackIds.bot(message.userId()))
          .put("app_id", SlackIds.app(message.userId()));
    } else {
      json.put("client_msg_id", message.clientId().toString());
    }
    if (message.isDeleted()) {
      json.put("subtype", "tombstone").put("hidden", true);
    } else if (message.placement().inRoom()) {
      json.put("subtype", "thread_broadcast");
    } else if (related.author() != null && related.author().isWebhook()) {
      json.put("subtype", "bot_message").put("username", related.author().name());
    }
    Instant editedAt = message.revision().editedAt();
    if (editedAt != null) {
      json.putObject("edited")
          .put("user", SlackIds.user(message.writer()))
          .put("ts", new SlackTs(editedAt.getEpochSecond(), 0).toString());
    }
    writeThread(json, message, related);
    for (Reaction reaction : message.revision().reactions()) {
      ObjectNode item =
          json.withArrayProperty("reactions")
              .addObject()
              .put("name", EmojiNames.toSlackName(reaction.reaction()))
              .put("count", reaction.count());
      writeUsers(item.putArray("users"), reaction.userIds());
    }
    for (Attachment file : message.allFiles()) {
      var fallback =
          new StagedFileStore.FileOrigin(
              message.userId(), message.timestamp(), file.name(), message.roomId(), message.seq());
      json.withArrayProperty("files")
          .add(
              SlackFileJson.of(
                  file, related.files().getOrDefault(file.fileId(), fallback), baseUrl));
    }
    return json;
  }

  private static void writeThread(ObjectNode json, Message message, Related related) {
    Message root = related.root();
    if (root != null) {
      json.put("thread_ts", related.ts().apply(root))
          .put("parent_user_id", SlackIds.user(root.userId()));
    }
    ThreadSummary replies = message.revision().replies();
    if (replies != null) {
      json.put("thread_ts", related.ts().apply(message))
          .put("reply_count", replies.count())
          .put("reply_users_count", replies.userIds().size());
      writeUsers(json.putArray("reply_users"), replies.userIds());
    }
    if (related.latestReply() != null) {
      json.put("latest_reply", related.ts().apply(related.latestReply()));
    }
  }

  private static void writeUsers(ArrayNode json, List<UserId> newestFirst) {
    newestFirst.reversed().forEach(user -> json.add(SlackIds.user(user)));
  }
}
