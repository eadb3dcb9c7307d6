package io.kodama.feature.importexport.imports.slack;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.feature.importexport.imports.Archive;
import io.kodama.feature.importexport.imports.JsonRecords;
import io.kodama.feature.importexport.imports.Report.Kind;
import io.kodama.feature.importexport.imports.Source;
import io.kodama.feature.importexport.imports.SourceMessage;
import io.kodama.feature.importexport.imports.SourcePerson;
import io.kodama.feature.importexport.imports.SourceRoom;
import io.kodama.platform.slack.Names;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reads the export of a Slack workspace or Enterprise Grid organization; see {@link SlackLayout}.
 * Every file of the export is either read or reported as skipped.
 */
public final class SlackSource implements Source {

  private static final String CHANNELS = "channels.json";
  private static final String DIRECT = "dms.json";
  private static final List<String> ROOMS = List.of(CHANNELS, "groups.json", "mpims.json", DIRECT);
  private static final List<String> USERS = List.of("users.json", "org_users.json");

  /** Lists of objects that Kodama does not have. The report names each entry. */
  private static final List<String> DOCUMENTS =
      List.of("canvases.json", "lists.json", "huddle_transcripts.json");

  private final Archive archive;
  private final SlackLayout layout;
  private final Set<String> unread;

  public SlackSource(Archive archive) {
    this.archive = archive;
    this.layout = new SlackLayout(archive);
    this.unread = new LinkedHashSet<>(archive.names());
  }

  /** Returns whether a file with this name identifies a Slack export. */
  public static boolean isList(String file) {
    return USERS.contains(file) || ROOMS.contains(file);
  }

  @Override
  public String name() {
    return "slack";
  }

  @Override
  public void read(Sink sink) throws IOException {
    SlackPeople people = new SlackPeople(sink);
    SlackRooms rooms = new SlackRooms(layout, sink);
    preview(USERS, people::noteGuest);
    for (String file : layout.find(USERS)) {
      each(file, Kind.PEOPLE, sink, people::add);
    }
    readRooms(rooms, new SlackNames(people, rooms, false), sink);
    SlackEmoji.read(archive, sink, unread::remove);
    readMessages(new SlackMessages(people, rooms, this::upload, sink), rooms, sink);
    people.finish();
    reportUnread(sink);
  }

  private void readRooms(SlackRooms rooms, Names names, Sink sink) throws IOException {
    preview(ROOMS, rooms::noteName);
    for (String file : layout.find(ROOMS)) {
      String workspace = layout.workspaceOf(file);
      SourceRoom.Kind kind =
          switch (file.substring(workspace.length())) {
            case CHANNELS -> SourceRoom.Kind.CHANNEL;
            case DIRECT -> SourceRoom.Kind.DIRECT;
            default -> SourceRoom.Kind.GROUP;
          };
      each(file, Kind.ROOMS, sink, (room, place) -> rooms.add(room, kind, workspace, names, place));
    }
  }

  private void readMessages(SlackMessages messages, SlackRooms rooms, Sink sink)
      throws IOException {
    for (String file : layout.days()) {
      Optional<String> room = rooms.inFolder(SlackLayout.folder(file));
      each(
          file,
          Kind.MESSAGES,
          sink,
          (message, place) -> {
            if (room.isPresent()) {
              messages.read(room.get(), message, file);
            } else {
              sink.leftOut(LeftOut.UNSUPPORTED, place + " (a comment on a canvas or file)");
            }
          });
    }
  }

  private Optional<String> upload(String fileId) {
    Optional<String> path = layout.upload(fileId);
    path.ifPresent(unread::remove);
    return path;
  }

  private void reportUnread(Sink sink) throws IOException {
    for (String file : layout.find(DOCUMENTS)) {
      each(
          file,
          Kind.OTHER,
          sink,
          (document, place) -> {
            String title = SlackFields.name(document.path("title"), document.path("name"));
            String named = title.isEmpty() ? place : "%s (%s)".formatted(place, title);
            sink.leftOut(Kind.OTHER, LeftOut.UNSUPPORTED, named);
          });
    }
    unread.forEach(file -> sink.leftOut(Kind.OTHER, LeftOut.UNSUPPORTED, file));
  }

  private void each(String file, Kind kind, Sink sink, JsonRecords.Handler handler)
      throws IOException {
    unread.remove(file);
    JsonRecords.array(archive.open(file), file, kind, sink, handler);
  }

  /** Reads lists in a preliminary pass. Malformed records are reported in the second pass. */
  private void preview(List<String> lists, Consumer<JsonNode> action) throws IOException {
    for (String file : layout.find(lists)) {
      each(file, Kind.OTHER, new Discarding(), (record, _) -> action.accept(record));
    }
  }

  private static final class Discarding implements Sink {

    @Override
    public void person(SourcePerson person) {}

    @Override
    public void room(SourceRoom room) {}

    @Override
    public void message(SourceMessage message) {}

    @Override
    public void emoji(SourceMessage.SourceFile emoji) {}

    @Override
    public void leftOut(Kind kind, LeftOut reason, String place) {}
  }

  @Override
  public Optional<InputStream> open(String path) throws IOException {
    return archive.has(path) ? Optional.of(archive.open(path)) : Optional.empty();
  }

  @Override
  public void close() throws IOException {
    archive.close();
  }
}
