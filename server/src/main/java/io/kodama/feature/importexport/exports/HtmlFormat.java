package io.kodama.feature.importexport.exports;

import static io.kodama.feature.importexport.exports.SafeMarkdown.escaped;

import io.kodama.core.store.RoomStore.Member;
import io.kodama.model.Attachment;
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
final class HtmlFormat implements Format {

  private static final int MOST_ON_A_PAGE = 2_000;

  /** A page also ends when it has this many characters, even within a thread. */
  private static final int MAX_PAGE_LENGTH = 2 << 20;

  private static final String HEAD =
      """
      <!doctype html>
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width">
      <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src 'self' file:; media-src 'self' file:">
      <title>%s</title>
      <style>
      :root { color-scheme: light dark; font: 1rem/1.6 system-ui, sans-serif }
      body { max-width: 46rem; margin: auto; padding: 1.5rem 1rem }
      article { margin: 1.1rem 0 } article article { margin: .6rem 0 .6rem 1.5rem }
      h1 { font-size: 1.4rem } h2 { font-size: 1rem; margin: 0 } time { font-weight: normal; opacity: .65; font-size: .85rem }
      p { margin: .2rem 0 } img, video { max-width: 100%%; max-height: 24rem; display: block }
      pre { white-space: pre-wrap; overflow-wrap: anywhere; padding: .6rem; border: 1px solid #8886 } nav a { margin-right: 1rem }
      </style>
      <h1>%s</h1>
      """;

  private final SafeMarkdown markdown = new SafeMarkdown();
  private final DateTimeFormatter time =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm").withZone(ZoneId.systemDefault());

  private final Parcel parcel;
  private final People people;
  private final String team;
  private final List<String> rooms = new ArrayList<>();

  private @Nullable Room room;
  private String name = "";
  private StringBuilder page = new StringBuilder();
  private int onPage;
  private int number;
  private long inRoom;

  HtmlFormat(Parcel parcel, People people, String team) {
    this.parcel = parcel;
    this.people = people;
    this.team = team;
  }

  @Override
  public boolean isNested() {
    return true;
  }

  @Override
  public void room(Room next, List<Member> members) throws IOException {
    end();
    room = next;
    number = 0;
    inRoom = 0;
    name =
        next.name() != null
            ? next.name()
            : members.stream().limit(5).map(Member::displayName).collect(Collectors.joining(", "));
  }

  @Override
  public void message(Told told) throws IOException {
    if (onPage >= MOST_ON_A_PAGE || page.length() >= MAX_PAGE_LENGTH) {
      turn(true);
    }
    onPage++;
    inRoom++;
    article(told);
  }

  private void article(Told told) throws IOException {
    Message message = told.message();
    page.append("<article id=\"m").append(message.seq()).append("\">\n<h2><bdi>");
    page.append(escaped(people.of(message.userId()).displayName())).append("</bdi> ");
    page.append(moment(message.timestamp())).append("</h2>\n");
    page.append(
        switch (message.messageType()) {
          case Message.FILE_TYPE -> "";
          case MessageText.DEFAULT_TYPE ->
              markdown.render(
                  message.content(), "message " + message.seq() + " in room " + message.roomId());
          default -> SafeMarkdown.preformatted(message.content());
        });
    for (Attachment file : message.files()) {
      page.append(file(file));
    }
    told.reactions()
        .forEach(
            (reaction, users) ->
                page.append("<span title=\"")
                    .append(escaped(names(users)))
                    .append("\">")
                    .append(escaped(reaction))
                    .append(" ")
                    .append(users.size())
                    .append("</span> "));
    for (Told answer : told.answers()) {
      if (page.length() >= MAX_PAGE_LENGTH) {
        page.append("</article>\n");
        turn(true);
        page.append("<article>\n");
      }
      article(answer);
    }
    page.append("</article>\n");
  }

  private String names(List<UserId> users) {
    return users.stream()
        .map(user -> people.of(user).displayName())
        .collect(Collectors.joining(", "));
  }

  private String moment(Instant at) {
    return "<time datetime=\"%s\">%s</time>".formatted(at, time.format(at));
  }

  private String file(Attachment file) throws IOException {
    String path = parcel.file(file).map(HtmlFormat::link).orElse(null);
    String shown = escaped(file.name());
    if (path == null) {
      return "<p>" + shown + "</p>\n";
    }
    String type = file.contentType();
    String picture =
        type.startsWith("image/")
            ? "<img loading=\"lazy\" alt=\"\" src=\"%s\">".formatted(path)
            : "";
    return type.startsWith("video/")
        ? "<video controls preload=\"none\" src=\"%s\"></video>\n".formatted(path)
        : "<p><a href=\"%s\">%s%s</a></p>\n".formatted(path, picture, shown);
  }

  private static String link(String path) {
    return Arrays.stream(path.split("/"))
        .map(part -> URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20"))
        .collect(Collectors.joining("/", "../", ""));
  }

  private String fileOf(int page) {
    return "%s-%d.html".formatted(room == null ? "" : room.roomId(), page);
  }

  /** Writes the current page. The last page of a room has no link to a next one. */
  private void turn(boolean goesOn) throws IOException {
    String shown = escaped(name);
    String before = number == 0 ? "" : "<a href=\"%s\">←</a>".formatted(fileOf(number - 1));
    String after = goesOn ? "<a href=\"%s\">→</a>".formatted(fileOf(number + 1)) : "";
    String ways = "<nav><a href=\"../index.html\">↑</a>%s%s</nav>\n".formatted(before, after);
    parcel.add("rooms/" + fileOf(number), HEAD.formatted(shown, shown) + ways + page + ways);
    page = new StringBuilder();
    onPage = 0;
    number++;
  }

  private void end() throws IOException {
    if (room == null) {
      return;
    }
    String first = fileOf(0);
    turn(false);
    rooms.add(
        "<li><a href=\"rooms/%s\"><bdi>%s</bdi></a> %,d</li>\n"
            .formatted(first, escaped(name.isBlank() ? "—" : name), inRoom));
    room = null;
  }

  @Override
  public void finish() throws IOException {
    end();
    String shown = escaped(team);
    parcel.add(
        "index.html", HEAD.formatted(shown, shown) + "<ul>\n" + String.join("", rooms) + "</ul>\n");
  }
}
