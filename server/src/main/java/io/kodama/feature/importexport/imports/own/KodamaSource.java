package io.kodama.feature.importexport.imports.own;

import static io.kodama.feature.importexport.imports.own.KodamaExportFields.id;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.feature.attachments.Transcript;
import io.kodama.feature.importexport.imports.ImportBundle;
import io.kodama.feature.importexport.imports.ImportLimitException;
import io.kodama.feature.importexport.imports.ImportReport;
import io.kodama.feature.importexport.imports.ImportSource;
import io.kodama.feature.importexport.imports.MentionPlaceholders;
import io.kodama.feature.importexport.imports.SkipReason;
import io.kodama.feature.importexport.imports.SourceExtras;
import io.kodama.feature.importexport.imports.SourceFile;
import io.kodama.feature.importexport.imports.SourceMessage;
import io.kodama.feature.importexport.imports.SourceMessage.KodamaFields;
import io.kodama.feature.importexport.imports.SourceMessage.SourceMention;
import io.kodama.feature.importexport.imports.SourceMessage.SourceReaction;
import io.kodama.feature.importexport.imports.SourceRoom;
import io.kodama.model.Button;
import io.kodama.model.EventPublishers;
import io.kodama.model.PostsFrom;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the JSON lines that {@code ./kodama export} writes. */
public record KodamaSource(ImportBundle bundle) implements ImportSource {

  private static final int VERSION = 1;
  private static final Pattern HEADER = Pattern.compile("\\s*\\{\\s*\"type\"\\s*:\\s*\"kodama\"");

  /** Returns true if a line is the header of a Kodama export. */
  public static boolean isHeader(String line) {
    return HEADER.matcher(line).lookingAt();
  }

  @Override
  public String name() {
    return "kodama";
  }

  @Override
  public void read(Sink sink) throws IOException {
    bundle.readRecords(sink, (record, place) -> read(record, place, sink));
  }

  private void read(JsonNode record, String place, Sink sink) throws IOException {
    String type = record.path("type").asText("");
    JsonNode value = record.path(type);
    if (!value.isObject()) {
      sink.skipped(ImportReport.Kind.OTHER, SkipReason.UNKNOWN_TYPE, place);
      return;
    }
    switch (type) {
      case "kodama" -> header(value, place, sink);
      case "person" -> sink.user(KodamaUserParser.read(value, bundle, sink));
      case "room" -> sink.room(room(value, place, sink));
      case "message" -> sink.message(message(value, place, sink));
      case "emoji" ->
          sink.emoji(file(value), value.hasNonNull("added_by") ? id(value.path("added_by")) : null);
      default -> KodamaPersonalStateParser.read(type, value, place, sink);
    }
  }

  private static void header(JsonNode header, String place, Sink sink) {
    if (header.path("version").asInt() > VERSION) {
      throw new ImportLimitException(
          "The export has format version %d, and this server reads version %d. Upgrade this server."
              .formatted(header.path("version").asInt(), VERSION));
    }
    if (header.at("/settings/link_previews").asBoolean()) {
      sink.skipped(
          ImportReport.Kind.OTHER,
          SkipReason.NOT_IMPORTED,
          "the setting link_previews, which enables outbound requests,");
    }
    if (header.path("settings").has("meeting_url_template")) {
      sink.skipped(
          ImportReport.Kind.OTHER,
          SkipReason.NOT_IMPORTED,
          "the setting meeting_url_template, which sends users to another site,");
    }
    try {
      sink.settings(KodamaExportFields.settings(header.path("settings")));
      sink.blockedWords(KodamaExportFields.blockedWords(header.path("settings")));
    } catch (IllegalArgumentException e) {
      sink.skipped(ImportReport.Kind.OTHER, SkipReason.BROKEN, "the settings field in " + place);
    }
  }

  private static SourceRoom room(JsonNode room, String place, Sink sink) {
    Map<String, Long> joined = new LinkedHashMap<>();
    Set<String> admins = new HashSet<>();
    String owner = null;
    for (JsonNode member : room.path("members")) {
      String id = id(member.path("id"));
      joined.put(id, member.path("joined").asLong());
      switch (member.path("role").asText("")) {
        case "owner" -> owner = id;
        case "admin" -> admins.add(id);
        default -> {}
      }
    }
    Integer retentionDays = null;
    EventPublishers eventsFrom = null;
    int slowMode = 0;
    PostsFrom postsFrom = PostsFrom.MEMBERS;
    try {
      postsFrom =
          KodamaExportFields.enumValue(room.path("posts_from"), PostsFrom.class).orElse(postsFrom);
      retentionDays = KodamaExportFields.retentionDays(room).orElse(null);
      slowMode = KodamaExportFields.slowModeSeconds(room);
      eventsFrom =
          KodamaExportFields.enumValue(room.path("events_from"), EventPublishers.class)
              .orElse(null);
    } catch (IllegalArgumentException e) {
      sink.skipped(ImportReport.Kind.OTHER, SkipReason.BROKEN, "a room setting in " + place);
    }
    return new SourceRoom(
            id(room.path("id")),
            switch (room.path("room_type").asText("")) {
              case "channel" -> SourceRoom.Kind.CHANNEL;
              case "direct" -> SourceRoom.Kind.DIRECT;
              default -> SourceRoom.Kind.GROUP;
            },
            KodamaExportFields.text(room.path("name")),
            List.copyOf(joined.keySet()),
            owner,
            room.path("archived").asBoolean(),
            List.of(),
            admins,
            room.path("members_manage").asBoolean(),
            new SourceRoom.KodamaFields(
                room.path("created").asLong(),
                joined,
                retentionDays,
                eventsFrom,
                slowMode,
                postsFrom,
                room.path("equal_rights").asBoolean()))
        .withDescription(room.path("topic").asText(""));
  }

  private SourceMessage message(JsonNode message, String place, Sink sink) {
    List<SourceReaction> reactions = new ArrayList<>();
    for (JsonNode reaction : message.path("reactions")) {
      for (JsonNode user : reaction.path("users")) {
        reactions.add(new SourceReaction(reaction.path("reaction").asText(""), id(user)));
      }
    }
    List<SourceFile> files = new ArrayList<>();
    for (JsonNode file : message.path("files")) {
      files.add(attachment(file, place, sink));
    }
    String type = message.path("message_type").asText("text");
    long seq = message.path("seq").asLong();
    return new SourceMessage(
        id(message.path("room")),
        id(message.path("author")),
        message.path("time").asLong(),
        seq,
        Long.toString(seq),
        KodamaExportFields.text(message.path("thread")),
        message.path("in_room").asBoolean(),
        MentionPlaceholders.storable(message.path("text").asText("")),
        message.path("edited").asLong(),
        message.path("pinned").asBoolean(),
        reactions,
        files,
        false,
        new KodamaFields(
            type,
            KodamaExportFields.text(message.path("quote")),
            message.path("quiet").asBoolean(),
            message.path("pinned_at").asLong(),
            message.has("mentions") ? mentions(message.path("mentions")) : null,
            buttons(message.path("buttons"), place, sink),
            extras(message, place, sink)));
  }

  private SourceExtras extras(JsonNode message, String place, Sink sink) {
    try {
      return KodamaExtrasParser.read(message, file -> attachment(file, place, sink));
    } catch (IllegalArgumentException e) {
      sink.skipped(
          ImportReport.Kind.OTHER,
          SkipReason.BROKEN,
          "the poll, confirmation, forward, link, call, request, note or Slack source in %s (%s)"
              .formatted(place, e.getMessage()));
      return SourceExtras.NONE;
    }
  }

  private static List<SourceMention> mentions(JsonNode list) {
    List<SourceMention> mentions = new ArrayList<>();
    for (JsonNode mention : list) {
      String user = mention.hasNonNull("user") ? id(mention.path("user")) : null;
      mentions.add(
          new SourceMention(mention.path("from").asInt(), mention.path("to").asInt(), user));
    }
    return mentions;
  }

  private static List<Button> buttons(JsonNode list, String place, Sink sink) {
    List<Button> buttons = new ArrayList<>();
    for (JsonNode button : list) {
      Button.Style style =
          switch (button.path("style").asText("")) {
            case "primary" -> Button.Style.PRIMARY;
            case "danger" -> Button.Style.DANGER;
            default -> null;
          };
      buttons.add(new Button(button.path("id").asText(""), button.path("label").asText(""), style));
    }
    if (Button.areValid(buttons)) {
      return buttons;
    }
    sink.skipped(ImportReport.Kind.OTHER, SkipReason.BROKEN, "the buttons field in " + place);
    return List.of();
  }

  private SourceFile file(JsonNode file) {
    String path = file.path("path").asText("");
    return new SourceFile(file.path("name").asText(""), bundle.find(path).orElse(null), null);
  }

  private SourceFile attachment(JsonNode value, String place, Sink sink) {
    SourceFile file = file(value);
    if (!value.hasNonNull("transcript")) {
      return file;
    }
    try {
      var transcript =
          new Transcript(
              value.at("/transcript/text").asText(""), value.at("/transcript/host").asText(""));
      return new SourceFile(file.name(), file.path(), null, transcript);
    } catch (IllegalArgumentException e) {
      sink.skipped(ImportReport.Kind.OTHER, SkipReason.BROKEN, "a transcript in " + place);
      return file;
    }
  }

  @Override
  public Optional<InputStream> open(String path) throws IOException {
    return Optional.of(bundle.open(path));
  }

  @Override
  public void close() throws IOException {
    bundle.close();
  }
}
