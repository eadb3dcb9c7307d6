package io.kodama.feature.importexport.exports;

import static io.kodama.feature.importexport.exports.JsonLinesWriter.epochMillis;

import io.kodama.core.store.RoomStore.Member;
import io.kodama.feature.emoji.CustomEmojiStore.Emoji;
import io.kodama.feature.importexport.access.AccessRule;
import io.kodama.feature.importexport.access.AccessRuleStore;
import io.kodama.model.Button;
import io.kodama.model.EventPublishers;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.Room;
import io.kodama.platform.config.TeamOverrides;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Writes the Kodama format: one JSON line per room, message and user, with all of their fields. */
final class KodamaExportWriter implements ExportWriter {

  private final ExportArchive archive;
  private final ExportedUsers exportedUsers;
  private final ExportDependencies ports;
  private final ExportScope scope;
  private final JsonLinesWriter lines;
  private final KodamaPersonalStateWriter personal;

  KodamaExportWriter(
      ExportArchive archive,
      ExportedUsers exportedUsers,
      ExportDependencies ports,
      ExportScope scope,
      ExportOmissions omissions)
      throws IOException {
    this.archive = archive;
    this.exportedUsers = exportedUsers;
    this.ports = ports;
    this.scope = scope;
    lines = new JsonLinesWriter(archive.startEntry("kodama.jsonl"));
    personal = new KodamaPersonalStateWriter(ports, lines, omissions);
    Map<String, Object> header = new LinkedHashMap<>();
    header.put("version", 1);
    if (scope == ExportScope.SERVER) {
      Map<String, Object> settings = settings(ports.settings());
      settings.put("blocked_words", ports.sendingRules().findBlockedWords());
      settings.put("link_previews", ports.linkPreviews());
      ports.meetingUrlTemplate().ifPresent(url -> settings.put("meeting_url_template", url.text()));
      header.put("settings", settings);
    }
    lines.write("kodama", header);
  }

  /** Uses the field names of the settings API. */
  private static Map<String, Object> settings(TeamOverrides overrides) {
    Map<String, Object> all = new LinkedHashMap<>();
    overrides.name().ifPresent(value -> all.put("name", value));
    overrides.registration().ifPresent(value -> all.put("registration", wireName(value)));
    overrides.invites().ifPresent(value -> all.put("invites", wireName(value)));
    overrides.emoji().ifPresent(value -> all.put("emoji", wireName(value)));
    overrides.editWindow().ifPresent(value -> all.put("edit_window_s", value.toSeconds()));
    overrides.maxFileSize().ifPresent(value -> all.put("max_file_size", value));
    overrides.retentionDays().ifPresent(value -> all.put("retention_days", value));
    overrides.roomRetention().ifPresent(value -> all.put("room_retention", wireName(value)));
    overrides.emailDomains().ifPresent(value -> all.put("email_domains", value));
    overrides.fileQuota().ifPresent(value -> all.put("file_quota", value));
    overrides.fileQuotaPerPerson().ifPresent(value -> all.put("file_quota_per_person", value));
    overrides.offlineStorage().ifPresent(value -> all.put("offline_storage", value));
    return all;
  }

  private static String wireName(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public boolean isNested() {
    return false;
  }

  @Override
  public void startRoom(Room room, List<Member> members) throws IOException {
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("id", room.roomId().toString());
    line.put("room_type", wireName(room.type()));
    line.put("name", room.name());
    if (ports.rooms().hasEqualRights(room)) {
      line.put("equal_rights", true);
    }
    line.put("archived", room.archived());
    line.put("slow_mode_s", room.slowModeSeconds());
    line.put("topic", room.topic());
    line.put("posts_from", wireName(room.postsFrom()));
    if (room.membersManage()) {
      line.put("members_manage", true);
    }
    line.put("created", epochMillis(room.createdAt()));
    ports
        .retention()
        .findRetentionDays(room.roomId())
        .ifPresent(days -> line.put("retention_days", days));
    EventPublishers publishers =
        ports.rooms().findPublishers(List.of(room.roomId())).get(room.roomId());
    if (publishers != null) {
      line.put("events_from", wireName(publishers));
    }
    line.put(
        "members",
        members.stream()
            .map(
                member ->
                    Map.of(
                        "id",
                        member.userId().toString(),
                        "role",
                        wireName(member.role()),
                        "joined",
                        epochMillis(member.joinedAt())))
            .toList());
    lines.write("room", line);
  }

  @Override
  public void writeMessage(ExportedMessage exported) throws IOException {
    Message message = exported.message();
    exportedUsers.load(List.of(message.userId()));
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("room", message.roomId().toString());
    line.put("seq", message.seq());
    line.put("author", message.userId().toString());
    line.put("time", message.timestamp().toEpochMilli());
    line.put("message_type", message.messageType());
    line.put("text", message.messageType().equals(Message.FILE_TYPE) ? "" : message.content());
    line.put("thread", message.placement().threadSeq());
    line.put("in_room", message.placement().inRoom());
    line.put("quote", message.placement().quoteSeq());
    line.put("quiet", message.placement().quiet());
    line.put("edited", epochMillis(message.revision().editedAt()));
    line.put("pinned", message.revision().pinnedAt() != null);
    line.put("pinned_at", epochMillis(message.revision().pinnedAt()));
    line.put("mentions", message.mentions().stream().map(this::mention).toList());
    line.put("buttons", message.buttons().stream().map(KodamaExportWriter::button).toList());
    exported.record().reactors().values().forEach(exportedUsers::load);
    List<Map<String, Object>> reactions = new ArrayList<>();
    exported
        .record()
        .reactors()
        .forEach(
            (reaction, users) ->
                reactions.add(
                    Map.of(
                        "reaction",
                        reaction,
                        "users",
                        users.stream().map(Object::toString).toList())));
    line.put("reactions", reactions);
    new KodamaExtrasWriter(archive, exportedUsers).addTo(line, exported);
    String source = message.extras().source();
    if (source != null && scope == ExportScope.SERVER) {
      line.put("slack_source", source);
    }
    if (message.extras().blocks() != null) {
      line.put("blocks", message.extras().blocks());
    }
    lines.write("message", line);
  }

  /** A mention of everyone has no user. */
  private Map<String, Object> mention(Mention mention) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("from", mention.from());
    fields.put("to", mention.to());
    if (mention.userId() != null) {
      fields.put("user", exportedUsers.get(mention.userId()).userId().toString());
    }
    return fields;
  }

  private static Map<String, Object> button(Button button) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("id", button.id());
    fields.put("label", button.label());
    if (button.style() != null) {
      fields.put("style", wireName(button.style()));
    }
    return fields;
  }

  @Override
  public void writeEmoji(Emoji emoji) throws IOException {
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("name", emoji.name().text());
    line.put("path", archive.scheduleEmoji(emoji).orElse(""));
    if (scope != ExportScope.MEMBER) {
      line.put("added_by", emoji.addedBy().toString());
    }
    lines.write("emoji", line);
  }

  @Override
  public void finish() throws IOException {
    new KodamaUserWriter(archive, ports, scope).write(exportedUsers, lines);
    if (scope == ExportScope.SERVER) {
      for (ExportStore.Account account : exportedUsers.all()) {
        personal.write(account.userId());
      }
      AccessRuleStore rules = new AccessRuleStore(ports.exports().database());
      writeAll("group", rules.listGroups());
      writeAll("group_room", rules.listGroupRooms());
      writeAll("block", rules.listBlocks());
      writeAll("ban", rules.listBans());
    }
    lines.flush();
  }

  private void writeAll(String type, List<? extends AccessRule> rules) throws IOException {
    for (AccessRule rule : rules) {
      lines.write(type, rule);
    }
  }
}
