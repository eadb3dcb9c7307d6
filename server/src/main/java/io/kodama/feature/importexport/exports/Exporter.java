package io.kodama.feature.importexport.exports;

import io.kodama.core.records.MessageRecord;
import io.kodama.core.records.MessageRecordReader;
import io.kodama.core.store.RoomStore.Member;
import io.kodama.feature.emoji.CustomEmojiStore.Emoji;
import io.kodama.model.Message;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.db.Slice;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Exports rooms while they are in use. Not thread-safe; only a few pages are in memory at a time.
 */
public final class Exporter {

  private static final int MEMBER_PAGE_SIZE = 200;

  /** Progress is reported after this many messages. */
  private static final int PROGRESS_INTERVAL = 5_000;

  /**
   * What to export.
   *
   * @param viewer the member of a {@link ExportScope#MEMBER} export; otherwise null
   */
  public record Selection(ExportScope scope, @Nullable UserId viewer, List<RoomId> rooms) {

    public Selection {
      if ((scope == ExportScope.MEMBER) != (viewer != null)) {
        throw new IllegalArgumentException(
            "a viewer is required for scope MEMBER, and only for it");
      }
    }
  }

  /** The progress of an export. */
  public record Progress(int rooms, int totalRooms, long messages) {

    @Override
    public String toString() {
      return "%,d of %,d rooms, %,d messages".formatted(rooms, totalRooms, messages);
    }
  }

  /**
   * The totals of a finished export.
   *
   * @param omitted lines that count and name what the export cannot contain
   */
  public record Summary(int rooms, long messages, List<String> omitted) {}

  private final ExportDependencies ports;
  private final Consumer<Progress> progress;
  private Progress current = new Progress(0, 0, 0);

  /** The members of the current room in a member's export; otherwise null. */
  private @Nullable Set<UserId> visibleMembers;

  public Exporter(ExportDependencies ports, Consumer<Progress> progress) {
    this.ports = ports;
    this.progress = progress;
  }

  /**
   * Writes a ZIP archive and closes the stream. After a failure the stream holds no valid archive.
   */
  public Summary write(OutputStream out, OutputFormat outputFormat, Selection selection)
      throws IOException {
    ExportScope scope = selection.scope();
    List<RoomId> rooms = selection.rooms();
    String team = TeamConfig.DEFAULT.with(ports.settings()).name();
    String folder =
        outputFormat == OutputFormat.HTML ? "files/" : MattermostExportWriter.DATA_DIRECTORY;
    ExportedUsers exportedUsers = new ExportedUsers(ports, selection.viewer());
    ExportOmissions omissions = new ExportOmissions(OmittedData.describe(outputFormat, scope));
    try (ExportArchive archive = new ExportArchive(out, ports, folder, omissions);
        ExportWriter writer =
            switch (outputFormat) {
              case KODAMA ->
                  new KodamaExportWriter(archive, exportedUsers, ports, scope, omissions);
              case MATTERMOST ->
                  new MattermostExportWriter(
                      archive,
                      exportedUsers,
                      team,
                      omissions,
                      user ->
                          scope == ExportScope.SERVER
                              ? ports.sidebars().find(user).sidebar().favorites()
                              : List.of());
              case HTML -> new HtmlExportWriter(archive, exportedUsers, team);
            }) {
      if (scope == ExportScope.SERVER && outputFormat != OutputFormat.HTML) {
        exportedUsers.load(ports.exports().listUsers());
      }
      current = new Progress(0, rooms.size(), 0);
      for (RoomId id : rooms) {
        Optional<Room> room = ports.rooms().find(id);
        if (room.isPresent()) {
          write(writer, room.get(), exportedUsers, scope);
          current = new Progress(current.rooms() + 1, current.totalRooms(), current.messages());
          progress.accept(current);
        }
      }
      for (Emoji emoji : ports.emoji().list()) {
        writer.writeEmoji(emoji);
      }
      writer.finish();
      archive.finish();
      return new Summary(current.rooms(), current.messages(), omissions.lines());
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void write(ExportWriter writer, Room room, ExportedUsers exportedUsers, ExportScope scope)
      throws IOException {
    List<Member> members = allMembers(room.roomId());
    List<UserId> memberIds = members.stream().map(Member::userId).toList();
    exportedUsers.load(memberIds);
    visibleMembers = scope == ExportScope.MEMBER ? Set.copyOf(memberIds) : null;
    writer.startRoom(room, members);
    for (ExportPage page : ExportPage.ofRoom(ports.messages(), room.roomId())) {
      for (Message message : page.messages()) {
        if (!writer.isNested()) {
          writer.writeMessage(toExported(message, List.of()));
        } else if (message.isDeleted()) {
          for (ExportWriter.ExportedMessage reply : replies(message, page)) {
            writer.writeMessage(reply); // the root of their thread was deleted
          }
        } else if (message.placement().threadSeq() == null) {
          writer.writeMessage(toExported(message, replies(message, page)));
        }
      }
    }
  }

  private List<Member> allMembers(RoomId room) {
    List<Member> members = new ArrayList<>();
    String cursor = null;
    do {
      Slice<Member> page = ports.rooms().listMembers(room, cursor, MEMBER_PAGE_SIZE);
      members.addAll(page.items());
      cursor = page.nextCursor();
    } while (cursor != null);
    return members;
  }

  private ExportWriter.ExportedMessage toExported(
      Message message, Iterable<ExportWriter.ExportedMessage> replies) {
    // Only the Kodama format keeps the positions of deleted messages. No format counts them.
    if (!message.isDeleted()) {
      current = new Progress(current.rooms(), current.totalRooms(), current.messages() + 1);
      if (current.messages() % PROGRESS_INTERVAL == 0) {
        progress.accept(current);
      }
    }
    MessageRecord record = new MessageRecordReader(ports.changes()).read(message);
    return new ExportWriter.ExportedMessage(
        visibleMembers == null ? record : record.visibleToMember(visibleMembers), replies);
  }

  private Iterable<ExportWriter.ExportedMessage> replies(Message root, ExportPage page) {
    if (root.revision().replies() == null) {
      return List.of();
    }
    Iterable<Message> thread = page.repliesTo(root);
    return () ->
        StreamSupport.stream(thread.spliterator(), false)
            .map(reply -> toExported(reply, List.of()))
            .iterator();
  }
}
