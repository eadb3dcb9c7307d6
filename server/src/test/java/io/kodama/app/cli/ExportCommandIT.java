package io.kodama.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.Installation;
import io.kodama.app.TestServers;
import io.kodama.core.api.CoreStores;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.feature.emoji.CustomEmojiStore;
import io.kodama.feature.emoji.CustomEmojiStore.Emoji;
import io.kodama.feature.importexport.exports.ExportStore;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.awt.image.BufferedImage;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.imageio.ImageIO;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests exporting messages from the command line. */
@Tag("system")
class ExportCommandIT {

  private static final String CHAT =
      """
      {"type":"channel","channel":{"team":"a","name":"plans","display_name":"計画","type":"P"}}
      {"type":"user","user":{"username":"yuzu","email":"yuzu@team.example","nickname":"ゆず","teams":[{"name":"a","channels":[{"name":"plans"}]}]}}
      {"type":"user","user":{"username":"maru","teams":[{"name":"a","channels":[{"name":"plans"}]}]}}
      {"type":"post","post":{"team":"a","channel":"plans","user":"yuzu","message":"**予定** <script>alert(1)</script>","create_at":1777600000000,"edit_at":1777600001000,"is_pinned":true,"reactions":[{"user":"maru","emoji_name":"+1"}],"attachments":[{"path":"plan.txt"}],"replies":[{"user":"maru","message":"はい","create_at":1777600002000}]}}
      {"type":"post","post":{"team":"a","channel":"plans","user":"maru","message":"","create_at":1777600003000,"attachments":[{"path":"plan.txt"}]}}
      {"type":"emoji","emoji":{"name":"party","image":"party.png"}}
      {"type":"direct_post","direct_post":{"channel_members":["yuzu","maru"],"user":"yuzu","message":"for two","create_at":1777600004000}}
      """;

  @TempDir private Path folder;
  private Path source = Path.of("");

  private static void run(Path data, String... arguments) {
    StringWriter err = new StringWriter();
    List<String> all = new ArrayList<>(Arrays.asList(arguments));
    all.addAll(List.of("--data", data.toString()));
    int status =
        Main.commandLine(Main.commandsFor(arguments))
            .setOut(new PrintWriter(new StringWriter()))
            .setErr(new PrintWriter(err))
            .execute(all.toArray(String[]::new));
    assertThat(status).as(err.toString()).isZero();
  }

  private Path installation(String name) throws Exception {
    Path data = Files.createDirectory(folder.resolve(name));
    TestServers.initDataDirectory(data);
    return data;
  }

  @BeforeEach
  void talk() throws Exception {
    source = installation("here");
    Files.writeString(folder.resolve("plan.txt"), "at ten");
    ImageIO.write(
        new BufferedImage(8, 8, BufferedImage.TYPE_INT_ARGB),
        "png",
        folder.resolve("party.png").toFile());
    run(source, "import", Files.writeString(folder.resolve("chat.jsonl"), CHAT).toString());
  }

  /** Describes every message and its associated data, with user and room names in place of IDs. */
  private static List<String> snapshot(Path data) throws Exception {
    try (Installation installation = Installation.open(TestServers.config(data, Map.of()))) {
      CoreStores stores = installation.stores();
      List<String> all = new ArrayList<>();
      for (RoomId room : new ExportStore(stores.database()).listRooms(null)) {
        for (Message message :
            stores
                .messages()
                .readPage(room, new PageRange.After(0), 100, RoomHead.START)
                .messages()) {
          all.add(
              "%s %d %s %s %s %s %s %s %s %s"
                  .formatted(
                      stores.rooms().find(room).orElseThrow().name(),
                      message.seq(),
                      stores.users().find(message.userId()).orElseThrow().username(),
                      message.messageType(),
                      message.content(),
                      message.timestamp(),
                      message.placement(),
                      message.revision().editedAt(),
                      message.revision().pinnedAt() != null,
                      message.revision().reactions().stream()
                          .map(one -> one.reaction() + one.count())
                          .collect(Collectors.joining())));
        }
      }
      for (Emoji emoji : new CustomEmojiStore(stores.database()).list()) {
        all.add(emoji.name() + " " + emoji.pictureId()); // The ID is derived from the image.
      }
      return all.stream().sorted().toList();
    }
  }

  @Test
  void shouldRoundTripToAnotherServer() throws Exception {
    Path zip = folder.resolve("kodama.zip");
    run(source, "export", zip.toString());
    Path target = installation("there");
    run(target, "import", zip.toString());

    assertThat(snapshot(target)).hasSize(5).isEqualTo(snapshot(source));
    run(target, "import", zip.toString());
    assertThat(snapshot(target)).isEqualTo(snapshot(source));
  }

  @Test
  void shouldRoundTripInMattermostFormat() throws Exception {
    Path zip = folder.resolve("mattermost.zip");
    run(source, "export", zip.toString(), "--format", "mattermost", "--person", "yuzu");
    Path target = installation("there");
    run(target, "import", zip.toString());

    assertThat(snapshot(target)).isEqualTo(snapshot(source));
  }

  @Test
  void shouldKeepRepliesToDeletedMessage() throws Exception {
    try (Installation installation = Installation.open(TestServers.config(source, Map.of()))) {
      CoreStores stores = installation.stores();
      UserId writer = stores.users().findCredentials("yuzu").orElseThrow().user().userId();
      RoomId room = new ExportStore(stores.database()).findRoomsByNameOrId("計画").getFirst();
      ChangeRequest deletion =
          new ChangeRequest(
              room, 1, writer, new Change.Delete(), false, Instant.EPOCH, Instant.now());
      stores.changes().apply(List.of(deletion));
    }
    Path zip = folder.resolve("mattermost.zip");
    run(source, "export", zip.toString(), "--format", "mattermost");
    Path target = installation("there");
    run(target, "import", zip.toString());

    assertThat(snapshot(target)).anyMatch(message -> message.contains(" maru text はい "));
  }

  @Test
  void shouldExportStandaloneHtml() throws Exception {
    Path zip = folder.resolve("pages.zip");
    run(source, "export", zip.toString(), "--format", "html", "--room", "計画");

    try (ZipFile pages = ZipFile.builder().setPath(zip).get()) {
      assertThat(text(pages, "index.html")).contains("<bdi>計画</bdi>").doesNotContain("yuzu");
      String room =
          Collections.list(pages.getEntries()).stream()
              .map(entry -> entry.getName())
              .filter(name -> name.startsWith("rooms/"))
              .findFirst()
              .orElseThrow();
      assertThat(text(pages, room))
          .contains("<strong>予定</strong> &lt;script&gt;", "はい", "👍 1", "/plan.txt\">")
          .doesNotContain("<script>");
    }
  }

  private static String text(ZipFile zip, String name) throws Exception {
    return new String(
        zip.getInputStream(zip.getEntry(name)).readAllBytes(), StandardCharsets.UTF_8);
  }
}
