package io.kodama.feature.importexport.exports;

import static io.kodama.feature.importexport.exports.InlineHtml.escaped;

import io.kodama.core.store.RoomStore.Member;
import io.kodama.feature.attachments.Transcript;
import io.kodama.model.Attachment;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.MessageText;
import io.kodama.model.Room;
import io.kodama.model.UserId;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes static HTML: an index of rooms, and as many pages per room as needed. The pages load no
 * external resources, and user text is escaped.
 */
final class HtmlExportWriter implements ExportWriter {

  private static final int MAX_MESSAGES_PER_PAGE = 2_000;

  /** A page also ends when it has this many characters, even within a thread. */
  private static final int MAX_PAGE_LENGTH = 2 << 20;

  private static final String HEAD =
      """
      <!doctype html>
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width">
      <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src 'self' file:; media-src 'self' file:">
      <title>%1$s</title>
      <style>
      :root { color-scheme: light dark; font: 1rem/1.6 system-ui, sans-serif }
      body { max-width: 46rem; margin: auto; padding: 1.5rem 1rem }
      article { margin: 1.1rem 0 } article article { margin: .6rem 0 .6rem 1.5rem }
      h1 { font-size: 1.4rem } h2 { font-size: 1rem; margin: 0 } time { font-weight: normal; opacity: .65; font-size: .85rem }
      p { margin: .2rem 0 } img, video { max-width: 100%%; max-height: 24rem; display: block }
      pre { white-space: pre-wrap; overflow-wrap: anywhere; padding: .6rem; border: 1px solid #8886 } nav a { margin-right: 1rem }
      blockquote { margin: .4rem 0; padding-inline-start: .8rem; border-inline-start: 3px solid #8886 }
      %2$s</style>
      <h1>%1$s</h1>
      """;

  private final DateTimeFormatter time =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm").withZone(ZoneId.systemDefault());

  private final ExportArchive archive;
  private final ExportedUsers exportedUsers;
  private final String team;
  private final List<String> rooms = new ArrayList<>();

  private @Nullable Room room;
  private String name = "";
  private StringBuilder page = new StringBuilder();
  private int messagesOnPage;
  private int pageNumber;
  private long messagesInRoom;

  HtmlExportWriter(ExportArchive archive, ExportedUsers exportedUsers, String team) {
    this.archive = archive;
    this.exportedUsers = exportedUsers;
    this.team = team;
  }

  @Override
  public boolean isNested() {
    return true;
  }

  @Override
  public void startRoom(Room next, List<Member> members) throws IOException {
    finishRoom();
    room = next;
    pageNumber = 0;
    messagesInRoom = 0;
    name =
        next.name() != null
            ? next.name()
            : members.stream().limit(5).map(Member::displayName).collect(Collectors.joining(", "));
    if (!next.topic().isEmpty()) {
      page.append("<p>").append(escaped(next.topic())).append("</p>\n");
    }
  }

  @Override
  public void writeMessage(ExportedMessage exported) throws IOException {
    if (messagesOnPage >= MAX_MESSAGES_PER_PAGE || page.length() >= MAX_PAGE_LENGTH) {
      writePage(true);
    }
    messagesOnPage++;
    appendArticle(exported);
  }

  private void appendArticle(ExportedMessage exported) throws IOException {
    Message message = exported.message();
    messagesInRoom++;
    page.append("<article id=\"m").append(message.seq()).append("\">\n<h2><bdi>");
    page.append(escaped(exportedUsers.get(message.userId()).displayName())).append("</bdi> ");
    page.append(timeElement(message.timestamp())).append("</h2>\n");
    page.append(
        switch (message.messageType()) {
          case Message.FILE_TYPE -> "";
          case MessageText.DEFAULT_TYPE ->
              SafeMarkdown.render(
                  message.ownText(), mentionsOf(message), message.extras().note() != null);
          default -> SafeMarkdown.preformatted(message.content());
        });
    for (ExtrasBlock block : ExtrasBlock.of(exported, exportedUsers)) {
      page.append(block.toHtml());
    }
    for (Attachment file : message.allFiles()) {
      page.append(attachmentHtml(file));
    }
    exported
        .record()
        .reactors()
        .forEach(
            (reaction, users) ->
                page.append("<span title=\"")
                    .append(escaped(displayNames(users)))
                    .append("\">")
                    .append(escaped(reaction))
                    .append(" ")
                    .append(users.size())
                    .append("</span> "));
    for (ExportedMessage reply : exported.replies()) {
      if (page.length() >= MAX_PAGE_LENGTH) {
        page.append("</article>\n");
        writePage(true);
        page.append("<article>\n");
      }
      appendArticle(reply);
    }
    page.append("</article>\n");
  }

  /** Returns the mentions as the room shows them. */
  private List<InlineHtml.Name> mentionsOf(Message message) {
    String text = message.ownText();
    int length = text.codePointCount(0, text.length());
    List<InlineHtml.Name> names = new ArrayList<>();
    for (Mention mention : message.mentions()) {
      if (mention.userId() != null && mention.to() <= length) {
        names.add(
            new InlineHtml.Name(
                text.offsetByCodePoints(0, mention.from()),
                text.offsetByCodePoints(0, mention.to()),
                "@" + exportedUsers.get(mention.userId()).displayName()));
      }
    }
    return names;
  }

  private String displayNames(List<UserId> users) {
    return users.stream()
        .map(user -> exportedUsers.get(user).displayName())
        .collect(Collectors.joining(", "));
  }

  private String timeElement(Instant at) {
    return "<time datetime=\"" + at + "\">" + time.format(at) + "</time>";
  }

  private String attachmentHtml(Attachment file) throws IOException {
    String path = archive.scheduleAttachment(file).map(HtmlExportWriter::relativeUrl).orElse(null);
    String escapedName = escaped(file.name());
    if (path == null) {
      return "<p>" + escapedName + "</p>\n";
    }
    String type = file.contentType();
    String image =
        type.startsWith("image/")
            ? "<img loading=\"lazy\" alt=\"\" src=\"%s\">".formatted(path)
            : "";
    return type.startsWith("video/")
        ? "<video controls preload=\"none\" src=\"%s\"></video>\n".formatted(path)
        : "<p><a href=\"%s\">%s%s</a></p>\n".formatted(path, image, escapedName)
            + archive.findTranscript(file).map(HtmlExportWriter::transcriptHtml).orElse("");
  }

  private static String transcriptHtml(Transcript transcript) {
    String text = transcript.text().isEmpty() ? "No speech was found." : transcript.text();
    return "<blockquote><p dir=\"auto\">%s</p><small>Transcript made by a model, at %s</small></blockquote>\n"
        .formatted(escaped(text).replace("\n", "<br>"), escaped(transcript.host()));
  }

  private static String relativeUrl(String path) {
    return Arrays.stream(path.split("/"))
        .map(part -> URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20"))
        .collect(Collectors.joining("/", "../", ""));
  }

  private String pageFileName(int page) {
    return "%s-%d.html".formatted(room == null ? "" : room.roomId(), page);
  }

  /** Writes the current page. The last page of a room has no link to a next one. */
  private void writePage(boolean hasNext) throws IOException {
    String escapedName = escaped(name);
    String before =
        pageNumber == 0 ? "" : "<a href=\"%s\">←</a>".formatted(pageFileName(pageNumber - 1));
    String after = hasNext ? "<a href=\"%s\">→</a>".formatted(pageFileName(pageNumber + 1)) : "";
    String navigation = "<nav><a href=\"../index.html\">↑</a>%s%s</nav>\n".formatted(before, after);
    archive.add(
        "rooms/" + pageFileName(pageNumber),
        HEAD.formatted(escapedName, SafeMarkdown.STYLE) + navigation + page + navigation);
    page = new StringBuilder();
    messagesOnPage = 0;
    pageNumber++;
  }

  private void finishRoom() throws IOException {
    if (room == null) {
      return;
    }
    String first = pageFileName(0);
    writePage(false);
    rooms.add(
        "<li><a href=\"rooms/%s\"><bdi>%s</bdi></a> %,d</li>\n"
            .formatted(first, escaped(name.isBlank() ? "—" : name), messagesInRoom));
    room = null;
  }

  @Override
  public void finish() throws IOException {
    finishRoom();
    String escapedName = escaped(team);
    archive.add(
        "index.html",
        HEAD.formatted(escapedName, SafeMarkdown.STYLE)
            + "<ul>\n"
            + String.join("", rooms)
            + "</ul>\n");
  }
}
