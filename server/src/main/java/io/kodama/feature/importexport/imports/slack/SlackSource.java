package io.kodama.feature.importexport.imports.slack;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.feature.importexport.imports.ImportArchive;
import io.kodama.feature.importexport.imports.ImportReport.Kind;
import io.kodama.feature.importexport.imports.ImportSource;
import io.kodama.feature.importexport.imports.JsonRecords;
import io.kodama.feature.importexport.imports.SkipReason;
import io.kodama.feature.importexport.imports.SourceFile;
import io.kodama.feature.importexport.imports.SourceMessage;
import io.kodama.feature.importexport.imports.SourceRoom;
import io.kodama.feature.importexport.imports.SourceUser;
import io.kodama.platform.slack.SlackMentionResolver;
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
public final class SlackSource implements ImportSource {

  /** Lists of objects that Kodama does not have. The report names each entry. */
  private static final List<String> DOCUMENTS = List.of("lists.json", "huddle_transcripts.json");

  private final ImportArchive archive;
  private final SlackLayout layout;
  private final Set<String> unread;

  public SlackSource(ImportArchive archive) {
    this.archive = archive;
    this.layout = new SlackLayout(archive);
    this.unread = new LinkedHashSet<>(archive.names());
  }

  @Override
  public String name() {
    return "slack";
  }

  @Override
  public void read(Sink sink) throws IOException {
    SlackUsers users = new SlackUsers(sink);
    SlackRooms rooms = new SlackRooms(layout, sink);
    prescan(SlackLayout.USERS, users::noteGuest);
    for (String file : layout.find(SlackLayout.USERS)) {
      forEachRecord(file, Kind.PEOPLE, sink, users::add);
    }
    readRooms(rooms, new SlackExportMentionResolver(users, rooms, false), sink);
    SlackEmoji.read(archive, sink, unread::remove);
    readMessages(new SlackMessageParser(users, rooms, this::upload, sink), rooms, sink);
    SlackCanvasParser canvases = new SlackCanvasParser(this, users, rooms, this::upload, sink);
    for (String file : layout.find(List.of("canvases.json"))) {
      forEachRecord(file, Kind.OTHER, sink, canvases::read);
    }
    users.finish();
    reportUnread(sink);
  }

  private void readRooms(SlackRooms rooms, SlackMentionResolver names, Sink sink)
      throws IOException {
    prescan(SlackLayout.ROOMS, rooms::noteName);
    // A public channel is open only to its workspace, and a shared one to those that share it.
    boolean isPartitioned = layout.hasSeveralWorkspaces();
    if (isPartitioned) {
      sink.note("The export has several workspaces, so new channels are imported as private.");
    }
    for (String file : layout.find(SlackLayout.ROOMS)) {
      String workspace = layout.workspaceOf(file);
      SourceRoom.Kind kind =
          switch (file.substring(workspace.length())) {
            case SlackLayout.CHANNELS ->
                isPartitioned ? SourceRoom.Kind.GROUP : SourceRoom.Kind.CHANNEL;
            case SlackLayout.DIRECT -> SourceRoom.Kind.DIRECT;
            default -> SourceRoom.Kind.GROUP;
          };
      forEachRecord(
          file, Kind.ROOMS, sink, (room, place) -> rooms.add(room, kind, workspace, names, place));
    }
  }

  private void readMessages(SlackMessageParser messages, SlackRooms rooms, Sink sink)
      throws IOException {
    for (String file : layout.dayFiles()) {
      Optional<String> room = rooms.inFolder(SlackLayout.folder(file));
      forEachRecord(
          file,
          Kind.MESSAGES,
          sink,
          (message, place) -> {
            if (room.isPresent()) {
              messages.read(room.get(), message, file);
            } else {
              sink.skipped(SkipReason.UNSUPPORTED, place + " (a comment on a canvas or file)");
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
      forEachRecord(
          file,
          Kind.OTHER,
          sink,
          (document, place) -> {
            String title = SlackFields.name(document.path("title"), document.path("name"));
            String named = title.isEmpty() ? place : "%s (%s)".formatted(place, title);
            sink.skipped(Kind.OTHER, SkipReason.UNSUPPORTED, named);
          });
    }
    unread.forEach(file -> sink.skipped(Kind.OTHER, SkipReason.UNSUPPORTED, file));
  }

  private void forEachRecord(String file, Kind kind, Sink sink, JsonRecords.Handler handler)
      throws IOException {
    unread.remove(file);
    JsonRecords.readArray(archive.open(file), file, kind, sink, handler);
  }

  /** Reads lists in a preliminary pass. Malformed records are reported in the second pass. */
  private void prescan(List<String> lists, Consumer<JsonNode> action) throws IOException {
    for (String file : layout.find(lists)) {
      forEachRecord(file, Kind.OTHER, new DiscardingSink(), (record, _) -> action.accept(record));
    }
  }

  private static final class DiscardingSink implements Sink {

    @Override
    public void user(SourceUser person) {}

    @Override
    public void room(SourceRoom room) {}

    @Override
    public void message(SourceMessage message) {}

    @Override
    public void emoji(SourceFile emoji) {}

    @Override
    public void skipped(Kind kind, SkipReason reason, String place) {}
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
