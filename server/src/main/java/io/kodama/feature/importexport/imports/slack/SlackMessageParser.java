package io.kodama.feature.importexport.imports.slack;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.feature.importexport.imports.ImportReport;
import io.kodama.feature.importexport.imports.ImportSource.Sink;
import io.kodama.feature.importexport.imports.MentionPlaceholders;
import io.kodama.feature.importexport.imports.SkipReason;
import io.kodama.feature.importexport.imports.SourceFile;
import io.kodama.feature.importexport.imports.SourceMessage;
import io.kodama.feature.importexport.imports.SourceMessage.SourceReaction;
import io.kodama.platform.slack.SlackMentionResolver;
import io.kodama.platform.slack.SlackMessageConverter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Converts the records of a day file to messages. Not thread-safe. */
final class SlackMessageParser {

  /** Subtypes of system notices. Messages of any other subtype are imported with their text. */
  private static final Set<String> SYSTEM =
      Set.of(
          "channel_join",
          "channel_leave",
          "channel_topic",
          "channel_purpose",
          "channel_name",
          "channel_archive",
          "channel_unarchive",
          "channel_convert_to_private",
          "channel_convert_to_public",
          "channel_posting_permissions",
          "channel_canvas_updated",
          "group_join",
          "group_leave",
          "group_topic",
          "group_purpose",
          "group_name",
          "group_archive",
          "group_unarchive",
          "bot_add",
          "bot_remove",
          "bot_enable",
          "bot_disable",
          "pinned_item",
          "unpinned_item",
          "reminder_add",
          "sh_room_created",
          "sh_room_shared",
          "huddle_thread",
          "joiner_notification",
          "joiner_notification_for_inviter",
          "app_conversation_join",
          "message_changed",
          "message_replied",
          "ekm_access_denied");

  private static final Set<String> DELETED = Set.of("tombstone", "message_deleted");
  private static final long MICROS = 1_000_000;
  private static final Pattern TS = Pattern.compile("\\d{1,12}(?:\\.\\d{1,19})?");

  /** For each message. Slack lists only the first users of a reaction, but counts all. */
  private static final int MAX_UNLISTED_REACTIONS = 1_000;

  private final SlackUsers slackUsers;
  private final SlackRooms rooms;
  private final SlackMentionResolver names;
  private final Function<String, Optional<String>> uploads;
  private final Sink sink;

  /**
   * @param uploads returns the path of a file in the export by its ID
   */
  SlackMessageParser(
      SlackUsers slackUsers,
      SlackRooms rooms,
      Function<String, Optional<String>> uploads,
      Sink sink) {
    this.slackUsers = slackUsers;
    this.rooms = rooms;
    this.names = new SlackExportMentionResolver(slackUsers, rooms, true);
    this.uploads = uploads;
    this.sink = sink;
  }

  void read(String room, JsonNode message, String file) throws IOException {
    slackUsers.noteBotName(message);
    String kind = message.path("subtype").asText("");
    String ts = SlackFields.name(message.path("ts"));
    Optional<Long> time = micros(ts);
    String location = file + (ts.isEmpty() ? "" : ", ts " + ts);
    if (DELETED.contains(kind)) {
      sink.skipped(SkipReason.DELETED, location);
    } else if (SYSTEM.contains(kind)) {
      sink.skipped(SkipReason.SYSTEM, location);
    } else if (time.isEmpty()) {
      sink.skipped(SkipReason.NO_TIME, location);
    } else {
      String text = SlackMessageConverter.toMarkdown(clean(message), names);
      List<SourceFile> files = files(message);
      if (text.isBlank() && files.isEmpty()) {
        sink.skipped(SkipReason.EMPTY, location);
        return;
      }
      String thread = SlackFields.name(message.path("thread_ts"), message.path("ts"));
      boolean isReply = !thread.equals(ts);
      sink.message(
          new SourceMessage(
              "slack:" + room,
              slackUsers.author(message),
              time.get() / 1000,
              isReply ? Math.max(time.get(), micros(thread).orElse(0L)) : time.get(),
              ts,
              isReply ? thread : null,
              kind.equals("thread_broadcast") || kind.equals("reply_broadcast"),
              text,
              micros(message.path("edited").path("ts").asText("")).orElse(0L) / 1000,
              !message.path("pinned_to").isEmpty() || rooms.isPinned(room, ts),
              reactions(message, location),
              files));
    }
  }

  /**
   * Cleans all strings before mention placeholders are inserted, because exported text can contain
   * any character.
   */
  private static JsonNode clean(JsonNode node) {
    switch (node) {
      case com.fasterxml.jackson.databind.node.ObjectNode object ->
          object
              .properties()
              .forEach(
                  field -> {
                    JsonNode value = field.getValue();
                    field.setValue(
                        value.isTextual()
                            ? object.textNode(MentionPlaceholders.clean(value.textValue()))
                            : clean(value));
                  });
      case com.fasterxml.jackson.databind.node.ArrayNode list ->
          list.forEach(SlackMessageParser::clean);
      default -> {}
    }
    return node;
  }

  private List<SourceReaction> reactions(JsonNode message, String location) {
    List<SourceReaction> reactions = new ArrayList<>();
    int unlisted = 0;
    for (JsonNode reaction : message.path("reactions")) {
      String name = SlackFields.name(reaction.path("name"));
      JsonNode users = reaction.path("users");
      for (JsonNode user : users) {
        reactions.add(new SourceReaction(name, SlackUsers.id(SlackFields.name(user))));
      }
      int count = reaction.path("count").asInt();
      for (int i = users.size(); i < count && unlisted < MAX_UNLISTED_REACTIONS; i++, unlisted++) {
        String what = location + ": the user of a :" + name + ": reaction";
        sink.skipped(ImportReport.Kind.REACTIONS, SkipReason.NOBODY, what);
      }
    }
    return reactions;
  }

  /** Returns the files of a message and of the messages that it forwards, each once. */
  private List<SourceFile> files(JsonNode message) {
    List<JsonNode> all = new ArrayList<>();
    message.path("files").forEach(all::add);
    if (message.hasNonNull("file") && all.isEmpty()) { // the format used until 2018
      all.add(message.path("file"));
    }
    for (JsonNode attachment : message.path("attachments")) {
      if (SlackMessageConverter.isForward(attachment)) {
        attachment.path("files").forEach(all::add);
      }
    }
    List<SourceFile> files = new ArrayList<>();
    Set<String> ids = new HashSet<>();
    for (JsonNode file : all) {
      String id = SlackFields.name(file.path("id"));
      if (id.isEmpty() || ids.add(id)) {
        String url = file.path("url_private_download").asText(file.path("url_private").asText(""));
        files.add(
            new SourceFile(
                file.path("name").asText(file.path("title").asText(id)),
                uploads.apply(id).orElse(null),
                url.isEmpty() ? null : url));
      }
    }
    return files;
  }

  /** Parses a Slack timestamp, which is decimal seconds and also serves as the message id. */
  private static Optional<Long> micros(String ts) {
    if (ts.isEmpty() || !TS.matcher(ts).matches()) {
      return Optional.empty();
    }
    int point = ts.indexOf('.');
    if (point < 0) {
      return Optional.of(Long.parseLong(ts) * MICROS);
    }
    long fraction = Long.parseLong(ts.substring(point + 1) + "00000", 0, 6, 10);
    return Optional.of(Long.parseLong(ts, 0, point, 10) * MICROS + fraction);
  }
}
