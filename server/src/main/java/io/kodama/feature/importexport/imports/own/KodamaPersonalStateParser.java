package io.kodama.feature.importexport.imports.own;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rest.RequestFields;
import io.kodama.feature.importexport.imports.ImportReport;
import io.kodama.feature.importexport.imports.ImportSource.Sink;
import io.kodama.feature.importexport.imports.SkipReason;
import io.kodama.feature.importexport.personal.PersonalState.EmailPreference;
import io.kodama.feature.importexport.personal.PersonalState.Saved;
import io.kodama.feature.importexport.personal.PersonalState.Scheduled;
import io.kodama.feature.importexport.personal.PersonalState.SidebarLayout;
import io.kodama.feature.scheduled.SeriesBody;
import io.kodama.feature.sidebar.Sidebar;
import io.kodama.model.MessageText;
import io.kodama.model.Poll;
import io.kodama.model.RoomId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the lines of a Kodama export that hold users' private state or access rules, within the
 * limits of the API.
 */
final class KodamaPersonalStateParser {

  private KodamaPersonalStateParser() {}

  /** Reports a line of any other type as unknown. */
  static void read(String type, JsonNode value, String location, Sink sink) {
    String user = KodamaExportFields.id(value.path("user"));
    try {
      switch (type) {
        case "sidebar" -> sink.personal(sidebar(user, value));
        case "email_notifications" -> sink.personal(email(user, value));
        case "saved" -> sink.personal(saved(user, value));
        case "scheduled" -> sink.personal(scheduled(user, value));
        case "group" -> sink.accessRule(KodamaAccessRuleParser.group(value));
        case "group_room" -> sink.accessRule(KodamaAccessRuleParser.groupRoom(value));
        case "block" -> sink.accessRule(KodamaAccessRuleParser.block(value));
        case "ban" -> sink.accessRule(KodamaAccessRuleParser.ban(value));
        default -> sink.skipped(ImportReport.Kind.OTHER, SkipReason.UNKNOWN_TYPE, location);
      }
    } catch (IllegalArgumentException | ApiException e) {
      sink.skipped(
          ImportReport.Kind.OTHER, SkipReason.BROKEN, location + " (" + e.getMessage() + ")");
    }
  }

  private static SidebarLayout sidebar(String user, JsonNode value) {
    Sidebar sidebar = Sidebar.parse(ApiJson.write(value));
    return new SidebarLayout(
        user,
        sidebar.sections().stream()
            .map(one -> new SidebarLayout.Section(one.name(), ids(one.roomIds()), one.collapsed()))
            .toList(),
        ids(sidebar.favorites()));
  }

  private static List<String> ids(List<RoomId> rooms) {
    return rooms.stream().map(room -> KodamaExportFields.ID_PREFIX + room).toList();
  }

  private static EmailPreference email(String user, JsonNode value) {
    String language = KodamaExportFields.text(value.path("language"));
    return new EmailPreference(
        user,
        value.path("enabled").asBoolean(true),
        language == null ? null : RequestFields.language(language));
  }

  private static Saved saved(String user, JsonNode value) {
    return new Saved(
        user,
        KodamaExportFields.id(value.path("room")),
        value.path("seq").asText(),
        time(value.path("remind_at")),
        time(value.path("reminded_at")));
  }

  private static Scheduled scheduled(String user, JsonNode value) {
    Instant sendAt = RequestFields.required(time(value.path("send_at")), "send_at");
    ObjectNode body = body(value);
    SeriesBody.copyValidated((ObjectNode) value, body, sendAt);
    return new Scheduled(
        user,
        KodamaExportFields.id(value.path("room")),
        value.path("client_id").asText(),
        sendAt,
        KodamaExportFields.text(value.path("thread_seq")),
        KodamaExportFields.text(value.path("quote_seq")),
        body);
  }

  private static ObjectNode body(JsonNode value) {
    String type = KodamaExportFields.line(value.path("message_type"), 32);
    String content = value.path("content").asText("");
    if (MessageText.check(type, content) != MessageText.Check.OK) {
      throw new IllegalArgumentException("invalid content");
    }
    ObjectNode body =
        JsonNodeFactory.instance.objectNode().put("content", content).put("message_type", type);
    copyFlags(value, body, "in_room", "quiet", "confirm", "note");
    if (value.hasNonNull("poll")) {
      List<String> options = value.at("/poll/options").valueStream().map(JsonNode::asText).toList();
      if (!Poll.of(options, false, false).isValid()) {
        throw new IllegalArgumentException("invalid poll options");
      }
      ObjectNode poll = body.putObject("poll");
      options.forEach(poll.putArray("options")::add);
      copyFlags(value.path("poll"), poll, "multiple", "anonymous");
    }
    return body;
  }

  private static void copyFlags(JsonNode from, ObjectNode to, String... names) {
    for (String name : names) {
      if (from.path(name).asBoolean()) {
        to.put(name, true);
      }
    }
  }

  private static @Nullable Instant time(JsonNode value) {
    long millis = KodamaExportFields.millis(value);
    return millis == 0 ? null : Instant.ofEpochMilli(millis);
  }
}
