package io.kodama.feature.importexport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.kodama.core.store.Actor;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.feature.importexport.exports.ExportStore;
import io.kodama.feature.importexport.imports.ImportFileFetcher;
import io.kodama.feature.importexport.imports.ImportReport;
import io.kodama.feature.importexport.imports.TestZips;
import io.kodama.feature.importexport.imports.UserMapping;
import io.kodama.model.Attachment;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.text.InvisibleMarkers;
import io.kodama.platform.version.Release;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class SlackCanvasImportIT {

  private static final Instant CREATED = Instant.parse("2026-01-01T00:00:00Z");
  private static final Instant UPDATED = CREATED.plus(Duration.ofDays(20));

  private static final String HANDBOOK =
      """
      <div class="quip-canvas-content"><h1>Handbook</h1>\
      <p class="line">Ask <control><a>@U2</a></control> in <control><a>#C2</a></control> \
      <control><img alt="tada" src="https://emoji.example/tada.png">:tada:</img></control></p>\
      <p class="line">2*3*4 is for @all, see <lnk href="https://docs.example/a">the docs</lnk></p>\
      <div data-section-style='7'><ul><li class='checked'><span>Badge</span><br/></li>\
      <li><span>Laptop</span><br/></li><ul><li><span>Charger</span><br/></li></ul></ul></div>\
      <h2>Steps</h2><div data-section-style='6'><ul><li value='1'>One<br/></li><li>Two<br/></li></ul></div>\
      <p class="prettyprint line">make</p><p class="prettyprint line">  test</p>\
      <table><tr><td><p class="line">Day</p></td><td><p class="line">Room</p></td></tr>\
      <tr><td><p class="line"><control>May 1st</control></p></td><td><p class="line"></p></td></tr></table></div>""";

  private static final List<String> LONG_LINES =
      IntStream.range(0, 4_000).mapToObj(number -> "議事録の行 " + number).toList();

  private static final Map<String, String> PAGES =
      Map.of(
          "/F1",
          HANDBOOK,
          "/F4",
          """
          <div class="quip-canvas-content"><h1>Office</h1>\
          <img src='http://localhost:PORT/collab-slack-blob/T1/F7?token=secret' alt='map.png_SLACK_FILE_ALT_PLACEHOLDER_F7'>\
          <img src='/collab-slack-blob/T1/F8?size_name=original' alt='desk.png'>\
          <img src='https://docs.example/logo.png' alt='Logo'></div>""",
          "/collab-slack-blob/T1/F7",
          "an image",
          "/F2",
          LONG_LINES.stream()
              .collect(
                  Collectors.joining(
                      "</p><p>", "<div class=quip-canvas-content><p>", "</p></div>")));

  @TempDir private Path folder;
  private TestTeam team;
  private HttpServer slack;

  @BeforeEach
  void start() throws Exception {
    team = new TestTeam(folder);
    slack = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    slack.createContext(
        "/",
        call -> {
          String path = call.getRequestURI().getPath();
          byte[] page =
              PAGES
                  .getOrDefault(path, "<h1>Sign in</h1>")
                  .replace("PORT", Integer.toString(slack.getAddress().getPort()))
                  .getBytes(UTF_8);
          call.getResponseHeaders()
              .add("Content-Type", path.contains("blob") ? "image/png" : "text/html");
          call.sendResponseHeaders(200, page.length);
          call.getResponseBody().write(page);
          call.close();
        });
    slack.start();
  }

  @AfterEach
  void stop() {
    slack.stop(0);
    team.close();
  }

  private String canvas(String id, String... rooms) {
    String shares =
        List.of(rooms).stream().map("{'channel':'%s'}"::formatted).collect(Collectors.joining(","));
    return """
        {'id':'%s','title':'Title of %1$s','user':'U1','created':%d,'updated':%d,'shares':[%s],
         'url_private_download':'http://localhost:%d/%1$s?token=secret'}"""
        .formatted(
            id,
            CREATED.getEpochSecond(),
            UPDATED.getEpochSecond(),
            shares,
            slack.getAddress().getPort());
  }

  private ImportReport importCanvases(ImportFileFetcher fetcher, String... canvases)
      throws Exception {
    String channels =
        """
        [{'id':'C1','name':'general','members':['U1','U2'],'properties':{'canvas':{'file_id':'F1'}}},
         {'id':'C2','name':'help','members':['U1','U2']}]""";
    Path zip =
        TestZips.write(
            folder,
            "users.json",
            "[{'id':'U1','name':'ivy'},{'id':'U2','name':'jun'}]".replace('\'', '"'),
            "channels.json",
            channels.replace('\'', '"'),
            "canvases.json",
            List.of(canvases).toString().replace('\'', '"'));
    return team.importWith(zip, new UserMapping(Map.of(), Actor.OPERATOR), fetcher, false);
  }

  private ImportReport importCanvases(String... canvases) throws Exception {
    return importCanvases(new ImportFileFetcher("localhost", "token"), canvases);
  }

  private RoomId room(String name) {
    return new ExportStore(team.stores.database()).findRoomsByNameOrId(name).getFirst();
  }

  @Test
  void shouldImportACanvasOnceIntoEachOfItsRooms() throws Exception {
    importCanvases(canvas("F1", "C1", "C2"));
    importCanvases(canvas("F1", "C1", "C2"));

    assertThat(team.messages(room("general"))).hasSize(1);
    Message note = team.messages(room("general")).getFirst();
    assertThat(InvisibleMarkers.strip(note.content()))
        .isEqualTo(
            """
            # Handbook
            Ask @jun in #help 🎉
            2*3*4 is for @all, see [the docs](https://docs.example/a)

            - [x] Badge
            - [ ] Laptop
                - [ ] Charger

            ## Steps

            1. One
            2. Two

            ```
            make
              test
            ```

            | Day | Room |
            | --- | --- |
            | May 1st |  |""");
    assertThat(note.extras().note()).isNotNull();
    assertThat(note.userId()).isEqualTo(team.account("ivy").userId());
    assertThat(note.mentions()).map(Mention::userId).containsExactly(team.account("jun").userId());
    assertThat(note.revision().pinnedAt()).isNotNull();
    assertThat(team.messages(room("help")))
        .singleElement()
        .matches(
            copy -> copy.content().equals(note.content()) && copy.revision().pinnedAt() == null);

    new PostgresRetentionStore(team.stores.database())
        .expire(note.roomId(), 30, UPDATED.plus(Duration.ofDays(29)));
    assertThat(team.messages(note.roomId())).noneMatch(Message::isDeleted);
  }

  @Test
  void shouldAttachOrReportUploadedImages() throws Exception {
    ImportReport report = importCanvases(canvas("F4", "C1", "C2"));

    for (String room : List.of("general", "help")) {
      Message note = team.messages(room(room)).getFirst();
      assertThat(note.content()).isEqualTo("# Office\n[Logo](https://docs.example/logo.png)");
      assertThat(note.files()).map(Attachment::name).containsExactly("map.png");
    }
    assertThat(report.details().toString())
        .contains("desk.png is not in the export")
        .doesNotContain("secret");
  }

  @Test
  void shouldSplitALongCanvasIntoNotes() throws Exception {
    ImportReport report = importCanvases(canvas("F2", "C2"));

    List<Message> notes = team.messages(room("help"));
    assertThat(notes).hasSize(3).allMatch(note -> note.extras().note() != null);
    List<String> lines = notes.stream().flatMap(note -> note.content().lines()).toList();
    assertThat(lines.getFirst()).isEqualTo("# Title of F2");
    assertThat(lines.subList(1, lines.size())).isEqualTo(LONG_LINES);
    assertThat(report.details().toString()).contains("several consecutive notes");
  }

  @Test
  void shouldReportCanvasesWithoutARoomOrContent() throws Exception {
    assertThat(importCanvases(canvas("F2", "C9"), canvas("F3", "C2")).details().toString())
        .contains("(Title of F2) is not shared", "(Title of F3) (Slack returned a web page")
        .doesNotContain("secret");
    assertThat(importCanvases(ImportFileFetcher.NONE, canvas("F1", "C2")).details().toString())
        .contains("(Title of F1) is not in the export; download it with --files-from")
        .doesNotContain("secret");
    assertThat(team.messages(room("help"))).isEmpty();
  }

  @Test
  void shouldImportNoNoteDuringARollingUpgrade() {
    team.stores.database().versions().setOldest(Release.V0_5_0);

    assertThatThrownBy(() -> importCanvases(canvas("F1", "C1")))
        .hasMessageContainingAll("Nothing was imported", "after all servers are upgraded");
  }
}
