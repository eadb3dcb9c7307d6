package io.kodama.feature.importexport.imports.slack;

import static io.kodama.feature.importexport.imports.slack.SlackFields.name;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.feature.importexport.imports.ImportArchive;
import io.kodama.feature.importexport.imports.ImportReport;
import io.kodama.feature.importexport.imports.ImportSource.Sink;
import io.kodama.feature.importexport.imports.MentionPlaceholders;
import io.kodama.feature.importexport.imports.SkipReason;
import io.kodama.feature.importexport.imports.SourceRoom;
import io.kodama.feature.importexport.imports.SourceRoom.Kind;
import io.kodama.platform.slack.SlackMentionResolver;
import io.kodama.platform.slack.SlackMessageConverter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The conversations of an export and their folders. Not thread-safe. */
final class SlackRooms {

  /** Comments on a canvas or a file. Windows replaces the colons when it unpacks the export. */
  private static final Pattern FILE_COMMENTS = Pattern.compile("FC[:_]F[A-Z0-9]++[:_]");

  /** In characters. Slack allows 250 in a topic, and 1,000 in old exports. */
  private static final int MAX_TOPIC_LENGTH = 4_000;

  private final SlackLayout layout;
  private final Sink sink;
  private final Map<String, String> namesById = new HashMap<>();
  private final Map<String, String> idsByFolder = new HashMap<>();
  private final Map<String, String> firstIdsByName = new HashMap<>();
  private final Set<String> ambiguousNames = new HashSet<>();
  private final Set<Pin> pins = new HashSet<>();

  private final Set<String> ids = new HashSet<>();
  private final Map<String, List<String>> roomsByCanvas = new HashMap<>();

  /**
   * @param id the timestamp of a message, or the ID of a file
   */
  private record Pin(String room, String id) {}

  SlackRooms(SlackLayout layout, Sink sink) {
    this.layout = layout;
    this.sink = sink;
  }

  /** Notes a name before any conversation is added, to find names that workspaces share. */
  void noteName(JsonNode room) {
    String id = name(room.path("id"));
    String name = name(room.path("name"));
    if (hasOwnName(name)) {
      namesById.putIfAbsent(id, name);
      if (!firstIdsByName.computeIfAbsent(name, _ -> id).equals(id)) {
        ambiguousNames.add(name);
      }
      SlackFields.checkCount(Math.max(namesById.size(), firstIdsByName.size()), "channels");
    }
  }

  private static boolean hasOwnName(String name) {
    return !name.isEmpty() && !name.startsWith("mpdm-");
  }

  /**
   * Reads an entry of a conversation list.
   *
   * @param workspace the prefix of the list's path
   * @param names resolves the mentions in the topic and purpose
   */
  void add(JsonNode room, Kind kind, String workspace, SlackMentionResolver names, String place) {
    String name = name(room.path("name"));
    String id = name(room.path("id"), room.path("name"));
    if (id.isEmpty()) {
      sink.skipped(ImportReport.Kind.ROOMS, SkipReason.BROKEN, place);
      return;
    }
    List<String> members =
        room.path("members").valueStream().map(member -> SlackUsers.id(name(member))).toList();
    String creator = name(room.path("creator"));
    boolean isPrivate = kind == Kind.CHANNEL && room.path("is_private").asBoolean();
    SourceRoom found =
        new SourceRoom(
            "slack:" + id,
            isPrivate || (kind == Kind.DIRECT && members.size() != 2) ? Kind.GROUP : kind,
            hasOwnName(name) ? qualified(name, workspace) : null,
            members,
            creator.isEmpty() ? null : SlackUsers.id(creator),
            room.path("is_archived").asBoolean());
    // Slack generates the topic and purpose of a group message.
    sink.room(
        hasOwnName(name)
            ? found
                .withDescription(
                    plain(room.path("topic"), names), plain(room.path("purpose"), names))
                .withMembersManage(found.kind() == Kind.CHANNEL)
            : found);
    for (String folder : List.of(workspace + ImportArchive.normalize(name), workspace + id)) {
      if (layout.hasMessages(folder)) {
        idsByFolder.put(folder, id);
      }
    }
    for (JsonNode pin : room.path("pins")) {
      pins.add(new Pin(id, name(pin.path("id"))));
      SlackFields.checkCount(pins.size(), "pinned messages");
    }
    ids.add(id);
    addCanvas(id, room.at("/properties/canvas"));
    room.at("/properties/tabs").forEach(tab -> addCanvas(id, tab.path("data")));
  }

  /** A channel's canvas and the canvases in its tabs count as pinned. */
  private void addCanvas(String room, JsonNode canvas) {
    String file = name(canvas.path("file_id"));
    if (!file.isEmpty() && pins.add(new Pin(room, file))) {
      roomsByCanvas.computeIfAbsent(file, _ -> new ArrayList<>()).add(room);
      SlackFields.checkCount(pins.size(), "pinned messages");
    }
  }

  /** Returns whether a list of the export has this conversation. */
  boolean has(String id) {
    return ids.contains(id);
  }

  /** Returns the conversations that have a canvas as their own or in a tab. */
  List<String> showing(String canvas) {
    return roomsByCanvas.getOrDefault(canvas, List.of());
  }

  private String qualified(String name, String workspace) {
    return workspace.isEmpty() || !ambiguousNames.contains(name)
        ? name
        : "%s (%s)".formatted(name, workspace.substring("teams/".length(), workspace.length() - 1));
  }

  private static String plain(JsonNode topic, SlackMentionResolver names) {
    String text = topic.path("value").asText("");
    return SlackMessageConverter.toPlainText(
        MentionPlaceholders.clean(text.substring(0, Math.min(text.length(), MAX_TOPIC_LENGTH))),
        names);
  }

  /**
   * Returns the ID of the conversation in a folder, or empty for comments on a file. A folder that
   * no list names becomes a private room.
   */
  Optional<String> inFolder(String folder) {
    String listed = idsByFolder.get(folder);
    if (listed != null) {
      return Optional.of(listed);
    }
    String name = folder.substring(layout.workspaceOf(folder).length());
    if (FILE_COMMENTS.matcher(name).lookingAt()) {
      return Optional.empty();
    }
    idsByFolder.put(folder, folder);
    sink.room(new SourceRoom("slack:" + folder, Kind.GROUP, name, List.of(), null, false));
    return Optional.of(folder);
  }

  Optional<String> nameOf(String id) {
    return Optional.ofNullable(namesById.get(id));
  }

  boolean isPinned(String room, String id) {
    return pins.contains(new Pin(room, id));
  }
}
