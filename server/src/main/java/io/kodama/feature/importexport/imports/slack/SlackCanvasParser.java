package io.kodama.feature.importexport.imports.slack;

import static io.kodama.feature.importexport.imports.slack.SlackFields.name;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.feature.importexport.imports.ImportReport.Kind;
import io.kodama.feature.importexport.imports.ImportSource;
import io.kodama.feature.importexport.imports.ImportSource.Sink;
import io.kodama.feature.importexport.imports.SkipReason;
import io.kodama.feature.importexport.imports.SourceFile;
import io.kodama.feature.importexport.imports.SourceMessage;
import io.kodama.feature.importexport.imports.slack.SlackCanvasConverter.Canvas;
import io.kodama.model.MessageText;
import io.kodama.platform.html.BoundedHtml;
import io.kodama.platform.html.HtmlTooLargeException;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Converts each entry of {@code canvases.json} to a note in each of its rooms. Not thread-safe. */
final class SlackCanvasParser {

  private static final long MAX_SECONDS = 253_402_214_399L;

  private final ImportSource source;
  private final SlackUsers users;
  private final SlackRooms rooms;
  private final Function<String, Optional<String>> uploads;
  private final Sink sink;

  /** The workspaces of a Grid export can list the same canvas. */
  private final Set<String> seen = new HashSet<>();

  /**
   * @param uploads returns the path of a file in the export by its ID
   */
  SlackCanvasParser(
      ImportSource source,
      SlackUsers users,
      SlackRooms rooms,
      Function<String, Optional<String>> uploads,
      Sink sink) {
    this.source = source;
    this.users = users;
    this.rooms = rooms;
    this.uploads = uploads;
    this.sink = sink;
  }

  void read(JsonNode canvas, String place) throws IOException {
    String id = name(canvas.path("id"));
    String title = name(canvas.path("title"), canvas.path("name"));
    String location = title.isEmpty() ? place : "%s (%s)".formatted(place, title);
    List<String> shares = roomsOf(canvas, id);
    long created = seconds(canvas.path("created"));
    if (canvas.path("is_tombstoned").asBoolean()) {
      sink.skipped(Kind.OTHER, SkipReason.DELETED, location);
    } else if (shares.isEmpty()) {
      sink.skipped(Kind.OTHER, SkipReason.NOT_SHARED, location);
    } else if (created == 0) {
      sink.skipped(Kind.OTHER, SkipReason.NO_TIME, location);
    } else {
      List<String> targets = shares.stream().filter(room -> seen.add(room + "/" + id)).toList();
      SlackFields.checkCount(seen.size(), "canvases");
      Optional<Canvas> content =
          targets.isEmpty() ? Optional.empty() : convert(canvas, title, location);
      long updated = seconds(canvas.path("updated"));
      for (String room : content.isPresent() ? targets : List.<String>of()) {
        sink.message(
            new SourceMessage(
                "slack:" + room,
                users.author(canvas),
                created * 1_000,
                created * 1_000_000,
                "canvas/" + id,
                null,
                false,
                content.get().markdown(),
                updated > created ? updated * 1_000 : 0,
                rooms.isPinned(room, id),
                List.of(),
                content.get().images(),
                true,
                null));
      }
    }
  }

  private List<String> roomsOf(JsonNode canvas, String id) {
    Stream<String> shares =
        canvas.path("shares").valueStream().map(share -> name(share.path("channel")));
    return id.isEmpty()
        ? List.of()
        : Stream.concat(shares, rooms.showing(id).stream()).filter(rooms::has).distinct().toList();
  }

  private static long seconds(JsonNode time) {
    return time.asLong() > 0 && time.asLong() < MAX_SECONDS ? time.asLong() : 0;
  }

  /** Reports the canvas if it has no usable content. The URL holds a token, and is not reported. */
  private Optional<Canvas> convert(JsonNode canvas, String title, String location) {
    Optional<String> path = uploads.apply(name(canvas.path("id")));
    String url = canvas.path("url_private_download").asText("");
    try {
      Optional<InputStream> content =
          path.isPresent()
              ? source.open(path.get())
              : sink.download(new SourceFile("canvas.html", null, url));
      if (content.isEmpty()) {
        SkipReason reason = url.isEmpty() ? SkipReason.FILE_GONE : SkipReason.FILE_ELSEWHERE;
        sink.skipped(Kind.OTHER, reason, location);
        return Optional.empty();
      }
      Canvas converted =
          new SlackCanvasConverter(new SlackExportMentionResolver(users, rooms, true), uploads)
              .convert(readAll(content.get()), title);
      if (!MessageText.isBlank(null, converted.markdown())) {
        return Optional.of(converted);
      }
      sink.skipped(Kind.OTHER, SkipReason.EMPTY, location);
    } catch (IOException e) {
      sink.skipped(Kind.OTHER, SkipReason.NOT_IMPORTED, location + " (" + e.getMessage() + ")");
    }
    return Optional.empty();
  }

  private static String readAll(InputStream content) throws IOException {
    try (content) {
      byte[] html = content.readNBytes(BoundedHtml.MAX_LENGTH + 1);
      if (html.length > BoundedHtml.MAX_LENGTH) {
        throw new HtmlTooLargeException();
      }
      return new String(html, UTF_8);
    }
  }
}
