package io.kodama.feature.importexport;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.feature.emoji.CustomEmojiService;
import io.kodama.feature.emoji.CustomEmojiStore;
import io.kodama.feature.importexport.exports.ExportScope;
import io.kodama.feature.importexport.exports.OutputFormat;
import io.kodama.feature.importexport.imports.TestZips;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.EmojiName;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the contents of each export format. */
@Tag("system")
class ExportFormatsIT {

  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir private Path folder;
  private TestTeam team;
  private UserId jo;
  private RoomId room;

  @BeforeEach
  void createTeam() throws Exception {
    team = new TestTeam(folder);
    jo = team.user("jo", "jo@private.example", true);
    UserId system = team.user("System", "JO@private.example", false);
    UserId yuzu = team.user("ゆず", "yuzu@private.example", false);
    team.user("outsider", "outsider@private.example", false);
    room = team.room(RoomType.CHANNEL, "plans", List.of(jo, system, yuzu));
    team.deactivate(yuzu);
  }

  @AfterEach
  void closeTeam() {
    team.close();
  }

  private String exportAsText(OutputFormat kind, ExportScope scope) throws Exception {
    return TestZips.read(team.export(kind, scope)).toString();
  }

  @Test
  void shouldShowAMemberOnlyWhatTheApiShows() throws Exception {
    team.change(team.send(room, jo, "text", "regretted"), jo, new Change.Delete());
    team.change(team.send(room, jo, "text", "mistyped"), jo, new Change.Edit("corrected", null));

    for (OutputFormat kind : OutputFormat.values()) {
      assertThat(TestZips.read(team.exportAs(kind, jo)).toString())
          .contains("corrected")
          .doesNotContain("private.example", "outsider", "regretted", "mistyped")
          .doesNotContain("\"admin\"", "\"active\":false", "delete_at", "\"settings\"");
    }
    assertThat(exportAsText(OutputFormat.KODAMA, ExportScope.ROOMS))
        .contains("jo@private.example", "\"admin\":true", "\"active\":false")
        .doesNotContain("outsider", "\"settings\"");
    assertThat(exportAsText(OutputFormat.KODAMA, ExportScope.SERVER))
        .contains("outsider@private.example");
    assertThat(exportAsText(OutputFormat.MATTERMOST, ExportScope.SERVER))
        .contains("jo@private.example", "delete_at");
  }

  @Test
  void shouldCountTheSameMessagesInEachFormat() throws Exception {
    team.change(team.send(room, jo, "text", "regretted"), jo, new Change.Delete());
    team.send(room, jo, "text", "kept");

    for (OutputFormat kind : OutputFormat.values()) {
      team.export(kind, ExportScope.SERVER);
      assertThat(team.exportedMessages).as("%s", kind).isEqualTo(1);
    }
  }

  /** The rules are those of Mattermost's import job and of its user and reaction models. */
  @Test
  void shouldWriteOnlyWhatMattermostAccepts() throws Exception {
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(8, 8, BufferedImage.TYPE_INT_ARGB), "png", png);
    for (String name : List.of("kodama-party", "了解")) {
      new CustomEmojiService(new CustomEmojiStore(team.stores.database()), InstantSource.system())
          .put(new EmojiName(name), png.toByteArray(), jo);
    }
    Message message =
        team.send(room, jo, "text", "@jo @ゆず!", team.file(room, jo, "log.jsonl", "{}"));
    for (String reaction : List.of(":了解:", "yatta", "👍", "👍🏽", "👋🏿", ":kodama-party:")) {
      team.change(message, jo, new Change.React(reaction, true));
    }
    team.send(room, jo, "x.game", "x".repeat(20_000));

    Map<String, String> zip =
        TestZips.read(team.export(OutputFormat.MATTERMOST, ExportScope.SERVER));

    assertThat(zip.keySet()).first().isEqualTo("import.jsonl");
    List<JsonNode> lines = new ArrayList<>();
    for (String line : Objects.requireNonNull(zip.get("import.jsonl")).lines().toList()) {
      lines.add(JSON.readTree(line));
    }
    JsonNode all = JSON.valueToTree(lines);
    assertThat(lines.getFirst()).hasToString("{\"type\":\"version\",\"version\":1}");
    assertThat(all.findValuesAsText("path"))
        .singleElement()
        .matches(path -> zip.containsKey("data/" + path));
    assertThat(all.findValuesAsText("image"))
        .singleElement()
        .matches(path -> zip.containsKey("data/" + path));
    assertThat(all.findValuesAsText("emoji_name"))
        .containsExactly("+1", "+1_medium_skin_tone", "wave_dark_skin_tone", "kodama-party");
    List<String> usernames = all.findValuesAsText("username");
    assertThat(usernames)
        .contains("jo")
        .doesNotContain("system")
        .allMatch(name -> name.matches("[a-z0-9._-]+"));
    assertThat(all.findValuesAsText("email")).hasSize(4).doesNotHaveDuplicates();
    assertThat(all.findValuesAsText("message"))
        .containsExactly("@jo @" + usernames.get(2) + "!", "x".repeat(16_383));
    assertThat(zip.get("omitted.txt"))
        .contains(":了解:", "yatta", "System is now user-", "truncated");
  }

  /** The export reads 1,000 messages at a time. */
  @Test
  void shouldNestRepliesFromAnyPage() throws Exception {
    Message open = team.send(room, jo, "text", "open");
    Message deleted = team.send(room, jo, "text", "deleted");
    reply(open, "first");
    reply(deleted, "orphan");
    team.change(reply(open, "regretted"), jo, new Change.Delete());
    team.change(deleted, jo, new Change.Delete());
    Message large = team.send(room, jo, "text", "large");
    List<Draft> many = IntStream.range(0, 1_100).mapToObj(i -> draft(large, "r" + i)).toList();
    team.stores.messages().append(many);
    reply(open, "late");
    reply(team.send(room, jo, "text", "last"), "near");

    List<List<String>> threads = new ArrayList<>();
    String posts =
        TestZips.read(team.export(OutputFormat.MATTERMOST, ExportScope.SERVER)).get("import.jsonl");
    for (String line : Objects.requireNonNull(posts).lines().toList()) {
      if (JSON.readTree(line).get("post") instanceof ObjectNode post) {
        threads.add(post.findValuesAsText("message"));
      }
    }

    assertThat(threads)
        .containsExactly(
            List.of("open", "first", "late"),
            List.of("orphan"),
            Stream.concat(Stream.of("large"), many.stream().map(Draft::content)).toList(),
            List.of("last", "near"));
  }

  private Message reply(Message root, String text) {
    return team.send(draft(root, text));
  }

  private Draft draft(Message root, String text) {
    return new DraftBuilder(room, jo, text, team.now())
        .clientId(UUID.randomUUID())
        .placement(new Placement(null, root.seq(), false, false))
        .build();
  }

  @Test
  void shouldExportAnyMessageAsHtmlInPagesOfBoundedSize() throws Exception {
    team.send(room, jo, "text", ">".repeat(3_999) + "a");
    team.send(room, jo, "x.game", "*".repeat(16_000) + "b" + "*".repeat(16_000));
    Placement reply = new Placement(null, 1L, false, false);
    String large = "<".repeat(32_000);
    team.stores
        .messages()
        .append(
            LongStream.range(0, 40)
                .mapToObj(
                    i ->
                        new DraftBuilder(room, jo, large, team.now())
                            .clientId(new UUID(0, i))
                            .messageType("x.game")
                            .placement(reply)
                            .build())
                .toList());

    Map<String, String> zip = TestZips.read(team.exportAs(OutputFormat.HTML, jo));

    assertThat(zip.values()).hasSize(4).allMatch(page -> page.length() < 3 << 20);
    String pages = String.join("", zip.values());
    assertThat(pages.split("<article id=", -1)).hasSize(1 + 42);
    assertThat(pages.contains("&gt;".repeat(3_900) + "a") && pages.contains("*b*")).isTrue();
  }
}
