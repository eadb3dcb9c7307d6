package io.kodama.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.sun.net.httpserver.HttpServer;
import io.kodama.app.Installation;
import io.kodama.app.Server;
import io.kodama.app.TestServers;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.core.api.CoreStores;
import io.kodama.core.room.MemberStateStore;
import io.kodama.core.room.MemberStateStore.MemberState;
import io.kodama.core.room.MemberStateStore.UnreadMention;
import io.kodama.core.room.RoomListReader;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore.RoomPosition;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.emoji.CustomEmojiStore;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests importing from other chat systems while the server is running. */
@Tag("system")
class ImportCommandIT {

  private static final String API_KEY = "made.up.by-an-operator";
  private static final String USERS =
      """
      {"type":"channel","channel":{"team":"a","name":"plans","display_name":"計画","type":"P"}}
      {"type":"user","user":{"username":"yuzu","email":"yuzu@team.example","teams":[{"name":"a","channels":[{"name":"plans"}]}]}}
      {"type":"user","user":{"username":"maru","email":"maru@team.example","teams":[{"name":"a","channels":[{"name":"plans"}]}]}}
      """;

  private static final String POSTS =
      """
      {"type":"post","post":{"team":"a","channel":"plans","user":"yuzu","message":"@maru 予定です","create_at":1777600000000,"edit_at":1777600001000,"is_pinned":true,"reactions":[{"user":"maru","emoji_name":"+1"}],"attachments":[{"path":"plan.txt"}],"replies":[{"user":"maru","message":"はい","create_at":1777600002000}]}}
      {"type":"post","post":{"team":"a","channel":"plans","user":"maru","message":"%s","create_at":1777600003000}}
      """
          .formatted("長".repeat(9_000));

  @TempDir private Path folder;

  private List<String> run(String... arguments) {
    return run(0, arguments);
  }

  private List<String> run(int expected, String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    List<String> all = new ArrayList<>(List.of("import"));
    all.addAll(Arrays.asList(arguments));
    all.addAll(List.of("--data", folder.toString()));
    int status =
        Main.commandLine(Main.commandsFor("import"))
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(all.toArray(String[]::new));
    assertThat(status).as(err.toString()).isEqualTo(expected);
    return out.toString()
        .lines()
        .filter(
            line -> line.matches("(people|rooms|messages|files|emoji|replies|reactions|edited) .*"))
        .map(line -> line.replaceAll(" +", " "))
        .toList();
  }

  private Path export(String... parts) throws Exception {
    Files.writeString(folder.resolve("plan.txt"), "at ten");
    return Files.writeString(folder.resolve("export.jsonl"), String.join("", parts));
  }

  private static List<Message> messages(CoreStores stores, String username) {
    UserId user = stores.users().findCredentials(username).orElseThrow().user().userId();
    List<Message> messages = new ArrayList<>();
    for (RoomPosition room : stores.rooms().listPositions(user)) {
      assertThat(room.readSeq()).as("nothing is unread").isEqualTo(room.head().seq());
      messages.addAll(
          stores
              .messages()
              .readPage(room.roomId(), new PageRange.After(0), 100, RoomHead.START)
              .messages());
    }
    return messages;
  }

  private List<String> newestPage(Server server, String username) throws Exception {
    try (Installation installation = Installation.open(TestServers.config(folder, Map.of()))) {
      CoreStores stores = installation.stores();
      UserId user = stores.users().findCredentials(username).orElseThrow().user().userId();
      RoomId room = stores.rooms().listPositions(user).getFirst().roomId();
      ValidatingApiClient client = new ValidatingApiClient(URI.create(server.url()));
      var headers =
          ValidatingApiClient.onBehalfOf(API_KEY, new ApiUser(client, user, username, ""));
      return client
          .exchange("GET", "/api/v1/rooms/" + room + "/messages", null, headers)
          .fieldValues("messages", "seq");
    }
  }

  /** Once a member has read mentions, the read marker no longer decides which are unread. */
  private List<UnreadMention> unreadMentionsThenRead(String username) throws Exception {
    try (Installation installation = Installation.open(TestServers.config(folder, Map.of()))) {
      CoreStores stores = installation.stores();
      UserId user = stores.users().findCredentials(username).orElseThrow().user().userId();
      RoomId room = stores.rooms().listPositions(user).getFirst().roomId();
      MemberState state =
          new RoomListReader(stores.database()).find(room, user).orElseThrow().state();
      new MemberStateStore(stores.database()).markAllMentionsRead(room, user);
      return state.mentions();
    }
  }

  @Test
  void shouldImportEachMessageOnceWithAllData() throws Exception {
    TestServers.initDataDirectory(folder);
    try (Server server = Server.start(TestServers.config(folder, Map.of("api-key", API_KEY)))) {
      String export = export(POSTS, USERS).toString();
      List<String> dryRun = run(export, "--dry-run");
      List<String> first = run(export);

      assertThat(first).isEqualTo(dryRun).contains("people 2 2 0 0 0", "messages 3 3 0 0 0");
      assertThat(run(export)).contains("rooms 1 0 1 0 0", "messages 3 0 3 0 0", "files 1 0 1 0 0");

      assertThat(unreadMentionsThenRead("maru")).isEmpty();

      String later =
          """
          {"type":"post","post":{"team":"a","channel":"plans","user":"yuzu","message":"@maru","create_at":1777700000000}}
          """;
      assertThat(newestPage(server, "maru")).hasSize(5);
      assertThat(run(export(later, POSTS, USERS).toString())).contains("messages 4 1 3 0 0");
      assertThat(newestPage(server, "maru")).as("the server had cached the page").hasSize(6);
      assertThat(unreadMentionsThenRead("maru")).isEmpty();
    }
    try (Installation installation = Installation.open(TestServers.config(folder, Map.of()))) {
      List<Message> messages = messages(installation.stores(), "yuzu");
      assertThat(messages)
          .extracting(message -> message.content().length())
          .containsExactly(10, 2, 4_000, 4_000, 1_000, 5);
      Message first = messages.getFirst();
      assertThat(first.content()).isEqualTo("@maru 予定です");
      assertThat(first.timestamp().toEpochMilli()).isEqualTo(1_777_600_000_000L);
      assertThat(first.files()).singleElement().satisfies(f -> assertThat(f.size()).isEqualTo(6));
      assertThat(first.revision().editedAt()).isNotNull();
      assertThat(first.revision().pinnedAt()).isNotNull();
      assertThat(first.revision().reactions()).hasSize(1);
      assertThat(messages.get(1).placement().threadSeq()).isEqualTo(1);
    }
  }

  /** Writes a Slack export whose files can be downloaded from the given server. */
  private Path slackExport(HttpServer fileServer) throws IOException {
    String address = "http://localhost:" + fileServer.getAddress().getPort();
    String file = "{\"id\":\"F%1$d\",\"name\":\"image.png\",\"url_private\":\"%2$s/%1$d\"}";
    Path zip = folder.resolve("slack.zip");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
      for (Map.Entry<String, String> entry :
          Map.of(
                  "users.json",
                  "[{\"id\":\"U1\",\"name\":\"yuzu\"}]",
                  "channels.json",
                  "[{\"id\":\"C1\",\"name\":\"plans\",\"members\":[\"U1\"]}]",
                  "plans/2026-05-01.json",
                  """
                  [{"type":"message","user":"U1","ts":"1777600000.000100","text":"Two pictures","files":[%s,%s]},
                   {"type":"message","user":"U1","ts":"1777600001.000100","text":"","files":[%s]},
                   {"type":"message","user":"U1","ts":"1777600002.000100","text":"Away","files":[%s]}]
                  """
                      .formatted(
                          file.formatted(1, address),
                          file.formatted(2, address),
                          file.formatted(3, address),
                          file.formatted(4, address)))
              .entrySet()) {
        out.putNextEntry(new ZipEntry(entry.getKey()));
        out.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
      }
    }
    return zip;
  }

  @Test
  void shouldDownloadReferencedFilesInLaterRun() throws Exception {
    TestServers.initDataDirectory(folder);
    Set<String> gone = new HashSet<>(Set.of("/1"));
    HttpServer fileServer =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    fileServer.createContext(
        "/",
        call -> {
          String path = call.getRequestURI().getPath();
          byte[] body = path.getBytes(StandardCharsets.UTF_8);
          call.sendResponseHeaders(gone.contains(path) ? 404 : 200, body.length);
          call.getResponseBody().write(body);
          call.close();
        });
    fileServer.start();
    InputStream in = System.in;
    try (Server _ = TestServers.start(folder)) {
      String export = slackExport(fileServer).toString();
      assertThat(run(export)).contains("messages 3 3 0 0 0", "files 4 0 0 4 0");
      delete("Away");
      String[] again = {export, "--files-from", "localhost"};
      System.setIn(new ByteArrayInputStream("xoxp-1\n".getBytes(StandardCharsets.UTF_8)));

      assertThat(run(export, "--files-from", "localhost", "--dry-run")).contains("files 4 3 0 1 0");
      assertThat(run(1, again)).contains("messages 3 0 3 0 0", "files 4 2 0 1 1");
      gone.clear();
      assertThat(run(again)).contains("files 4 1 2 1 0");
      assertThat(run(again)).contains("files 4 0 3 1 0");
    } finally {
      System.setIn(in);
      fileServer.stop(0);
    }
    try (Installation installation = Installation.open(TestServers.config(folder, Map.of()))) {
      List<Message> messages = messages(installation.stores(), "yuzu");
      assertThat(messages)
          .extracting(Message::messageType, Message::content, message -> message.files().size())
          .containsExactly(
              tuple("text", "Two pictures", 2),
              tuple("file", "image.png", 1),
              tuple("deleted", "—", 0));
      assertThat(messages.getFirst().revision().editedAt()).isNull();
    }
  }

  /** Deletes the message as its author. */
  private void delete(String text) throws Exception {
    try (Installation installation = Installation.open(TestServers.config(folder, Map.of()))) {
      CoreStores stores = installation.stores();
      Message message =
          messages(stores, "yuzu").stream()
              .filter(one -> one.content().equals(text))
              .findFirst()
              .orElseThrow();
      stores
          .changes()
          .apply(
              List.of(
                  new ChangeRequest(
                      message.roomId(),
                      message.seq(),
                      message.userId(),
                      new Change.Delete(),
                      false,
                      Instant.EPOCH,
                      Instant.now())));
    }
  }

  @Test
  void shouldImportCustomEmojiUnlessNameIsTaken() throws Exception {
    TestServers.initDataDirectory(folder);
    ImageIO.write(
        new BufferedImage(8, 8, BufferedImage.TYPE_INT_ARGB),
        "png",
        folder.resolve("party.png").toFile());
    String emoji =
        """
        {"type":"emoji","emoji":{"name":"party","image":"party.png"}}
        {"type":"emoji","emoji":{"name":"letter","image":"plan.txt"}}
        {"type":"emoji","emoji":{"name":"away","image":"away.png"}}
        {"type":"emoji","emoji":{"name":"1","image":"party.png"}}
        """;
    String export = export(USERS, emoji).toString();

    assertThat(run(export, "--dry-run")).contains("emoji 4 2 0 2 0");
    assertThat(run(1, export)).contains("emoji 4 1 0 2 1");
    assertThat(run(1, export)).contains("emoji 4 0 1 2 1");
    try (Installation installation = Installation.open(TestServers.config(folder, Map.of()))) {
      assertThat(new CustomEmojiStore(installation.stores().database()).list())
          .extracting(one -> one.name().text())
          .containsExactly("party");
    }
  }

  @Test
  void shouldNotMergeUsersByUsernameAlone() throws Exception {
    TestServers.initDataDirectory(folder);
    Path userMap = folder.resolve("people.csv");
    try (Installation installation = Installation.open(TestServers.config(folder, Map.of()))) {
      CoreStores stores = installation.stores();
      for (String name : List.of("maru", "marumaru")) {
        stores
            .users()
            .createAll(
                List.of(
                    new NewUser(
                        new UserId(installation.ids().getAsLong()),
                        name,
                        name,
                        null,
                        Instant.now())));
      }
    }
    String export = export(POSTS, USERS).toString();
    run(export, "--dry-run", "--map", userMap.toString());
    assertThat(userMap)
        .content()
        .contains("mattermost:maru,maru,maru,maru@team.example,maru,?\r\n");
    assertThat(run(1, export)).as("without a mapping").isEmpty();
    assertThat(run(1, export, "--map", userMap.toString())).as("unanswered").isEmpty();

    Files.writeString(
        userMap, Files.readString(userMap).replace("maru,?\r\n", "maru,marumaru\r\n"));
    assertThat(run(export, "--map", userMap.toString())).contains("people 2 1 1 0 0");

    try (Installation installation = Installation.open(TestServers.config(folder, Map.of()))) {
      assertThat(messages(installation.stores(), "maru")).isEmpty();
      assertThat(messages(installation.stores(), "marumaru"))
          .hasSize(5)
          .first()
          .satisfies(message -> assertThat(message.content()).isEqualTo("@marumaru 予定です"));
      User author =
          installation
              .stores()
              .users()
              .find(messages(installation.stores(), "marumaru").get(1).userId())
              .orElseThrow();
      assertThat(author.username()).isEqualTo("marumaru");
    }
  }

  @Test
  void shouldExitWithAnErrorWhenNothingIsRecognized() throws Exception {
    TestServers.initDataDirectory(folder);

    assertThat(run(1, export("{\"type\":\"version\"}\n{\"level\":1}\n").toString())).isEmpty();
  }

  @Test
  void shouldImportShiftJisOnlyWithItsEncoding() throws Exception {
    TestServers.initDataDirectory(folder);
    Charset shiftJis = Charset.forName("windows-31j");
    String list =
        Files.writeString(folder.resolve("a.csv"), "氏名,メール\r\n髙橋①,t@a.example", shiftJis)
            .toString();
    String mapping = folder.resolve("people.csv").toString();

    assertThat(run(1, list)).isEmpty();
    assertThat(run(1, list, "--encoding", "latin")).isEmpty();
    assertThat(run(list, "--encoding", "CP932", "--dry-run", "--map", mapping)).isNotEmpty();
    assertThat(Path.of(mapping)).content(StandardCharsets.UTF_8).contains(",髙橋①,");

    Files.writeString(Path.of(mapping), "id,account\r\npeople:髙橋,ann", shiftJis);
    assertThat(run(1, list, "--encoding", "cp932", "--map", mapping)).isEmpty();
  }

  @Test
  void shouldReportUnknownFormat() throws Exception {
    TestServers.initDataDirectory(folder);
    StringWriter err = new StringWriter();
    Path file = Files.writeString(folder.resolve("letter.txt"), "Dear all,\nthis is a letter.\n");

    int status =
        Main.commandLine(Main.commandsFor("import"))
            .setErr(new PrintWriter(err))
            .execute("import", file.toString(), "--data", folder.toString());

    assertThat(status).isEqualTo(1);
    assertThat(err.toString())
        .isEqualTo(
            "%s is empty or not in a supported format: a Slack, Mattermost or Kodama export, a LINE chat history, or a CSV user list.\n"
                .formatted(file));
  }
}
