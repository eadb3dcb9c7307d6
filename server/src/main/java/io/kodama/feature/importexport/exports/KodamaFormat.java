package io.kodama.feature.importexport.exports;

import io.kodama.core.store.RoomStore.Member;
import io.kodama.feature.emoji.EmojiStore.Emoji;
import io.kodama.feature.importexport.exports.Exporter.Scope;
import io.kodama.model.Attachment;
import io.kodama.model.Button;
import io.kodama.model.EventsFrom;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.Room;
import io.kodama.platform.config.TeamChoices;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the Kodama format: one JSON line per room, message and user, with all of their fields. */
final class KodamaFormat implements Format {

  private final Parcel parcel;
  private final People people;
  private final Exporter.Ports ports;
  private final Scope scope;
  private final Lines lines;

  KodamaFormat(Parcel parcel, People people, Exporter.Ports ports, Scope scope) throws IOException {
    this.parcel = parcel;
    this.people = people;
    this.ports = ports;
    this.scope = scope;
    lines = new Lines(parcel.begin("kodama.jsonl"));
    Map<String, Object> header = new LinkedHashMap<>();
    header.put("version", 1);
    if (scope == Scope.SERVER) {
      header.put("settings", settings(ports.settings()));
    }
    lines.add("kodama", header);
  }

  /** Uses the field names of the settings API. */
  private static Map<String, Object> settings(TeamChoices chosen) {
    Map<String, Object> all = new LinkedHashMap<>();
    chosen.name().ifPresent(value -> all.put("name", value));
    chosen.registration().ifPresent(value -> all.put("registration", word(value)));
    chosen.invites().ifPresent(value -> all.put("invites", word(value)));
    chosen.emoji().ifPresent(value -> all.put("emoji", word(value)));
    chosen.editWindow().ifPresent(value -> all.put("edit_window_s", value.toSeconds()));
    chosen.maxFileSize().ifPresent(value -> all.put("max_file_size", value));
    chosen.retentionDays().ifPresent(value -> all.put("retention_days", value));
    chosen.roomRetention().ifPresent(value -> all.put("room_retention", word(value)));
    chosen.emailDomains().ifPresent(value -> all.put("email_domains", value));
    chosen.fileQuota().ifPresent(value -> all.put("file_quota", value));
    chosen.fileQuotaPerPerson().ifPresent(value -> all.put("file_quota_per_person", value));
    return all;
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  /** Returns 0 for null. */
  static long millis(@Nullable Instant time) {
    return time == null ? 0 : time.toEpochMilli();
  }

  @Override
  public boolean isNested() {
    return false;
  }

  @Override
  public void room(Room room, List<Member> members) throws IOException {
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("id", room.roomId().toString());
    line.put("room_type", word(room.type()));
    line.put("name", room.name());
    line.put("archived", room.archived());
    line.put("created", millis(room.createdAt()));
    ports.retention().ruleOf(room.roomId()).ifPresent(days -> line.put("retention_days", days));
    EventsFrom publishers = ports.rooms().publishers(List.of(room.roomId())).get(room.roomId());
    if (publishers != null) {
      line.put("events_from", word(publishers));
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
                        word(member.role()),
                        "joined",
                        millis(member.joinedAt())))
            .toList());
    lines.add("room", line);
  }

  @Override
  public void message(Told told) throws IOException {
    Message message = told.message();
    people.learn(List.of(message.userId()));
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
    line.put("edited", millis(message.revision().editedAt()));
    line.put("pinned", message.revision().pinnedAt() != null);
    line.put("pinned_at", millis(message.revision().pinnedAt()));
    line.put("mentions", message.mentions().stream().map(this::mention).toList());
    line.put("buttons", message.buttons().stream().map(KodamaFormat::button).toList());
    told.reactions().values().forEach(people::learn);
    List<Map<String, Object>> reactions = new ArrayList<>();
    told.reactions()
        .forEach(
            (reaction, users) ->
                reactions.add(
                    Map.of(
                        "reaction",
                        reaction,
                        "users",
                        users.stream().map(Object::toString).toList())));
    line.put("reactions", reactions);
    List<Map<String, Object>> files = new ArrayList<>();
    for (Attachment file : message.files()) {
      files.add(Map.of("name", file.name(), "path", parcel.file(file).orElse("")));
    }
    line.put("files", files);
    lines.add("message", line);
  }

  /** A mention of everyone has no user. */
  private Map<String, Object> mention(Mention mention) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("from", mention.from());
    fields.put("to", mention.to());
    if (mention.userId() != null) {
      fields.put("user", people.of(mention.userId()).userId().toString());
    }
    return fields;
  }

  private static Map<String, Object> button(Button button) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("id", button.id());
    fields.put("label", button.label());
    if (button.style() != null) {
      fields.put("style", word(button.style()));
    }
    return fields;
  }

  @Override
  public void emoji(Emoji emoji) throws IOException {
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("name", emoji.name().text());
    line.put("path", parcel.emoji(emoji).orElse(""));
    if (scope != Scope.MEMBER) {
      line.put("added_by", emoji.addedBy().toString());
    }
    lines.add("emoji", line);
  }

  @Override
  public void finish() throws IOException {
    new KodamaPeople(parcel, ports, scope).write(people.all(), lines);
    lines.flush();
  }
}
