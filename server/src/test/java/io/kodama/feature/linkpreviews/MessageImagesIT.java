package io.kodama.feature.linkpreviews;

import static io.kodama.feature.slack.SlackBot.imageBlock;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.feature.attachments.StorageUsageStore;
import io.kodama.feature.slack.SlackBot;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.messages.SlackAudience;
import io.kodama.feature.slack.messages.SlackContent;
import io.kodama.feature.slack.messages.SlackContentParser;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.ids.IdGenerator;
import io.kodama.platform.ids.NodeNumber;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.runtime.Json;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A message owns the files that its blocks show. */
class MessageImagesIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final SlackBot bot = SlackBot.create(api, "read", "write");
  private final RoomId room = api.createGroup(ann, bot.user());
  private final String channel = SlackIds.channel(room, RoomType.GROUP);
  private final String ts =
      bot.ok("chat.postMessage", "channel", channel, "text", "Drawing").get("ts").asText();
  private final FileId chart = bot.uploadImage("chart.png");

  private void show(String method, FileId... files) {
    bot.ok(
        method,
        "channel",
        channel,
        "ts",
        ts,
        "blocks",
        Stream.of(files).map(SlackBot::imageBlock).toList());
  }

  private JsonNode message(long seq) {
    return ann.get("/rooms/" + room + "/messages/" + seq).json();
  }

  private List<String> fileNames(long seq) {
    JsonNode message = message(seq);
    assertThat(message.path("blocks").findValues("file_id"))
        .hasSameElementsAs(message.path("files").findValues("file_id"));
    return message.path("files").findValuesAsText("name");
  }

  private int status(String url) {
    return api.client.headStatus(url, Map.of());
  }

  @Test
  void shouldReplaceTheFilesWithTheBlocks() {
    show("chat.update", chart, chart);
    JsonNode first = message(1);
    show("chat.update", chart, chart);
    assertThat(message(1)).isEqualTo(first);

    show("chat.update", bot.uploadImage("next.png"));
    assertThat(fileNames(1)).containsExactly("next.png");
    assertThat(status(first.findPath("url").asText())).isEqualTo(404);
    show("chat.update", chart);
    assertThat(fileNames(1)).containsExactly("chart.png");
    bot.user().patch("/rooms/" + room + "/messages/1", Map.of("content", "Withdrawn"));
    assertThat(fileNames(1)).isEmpty();
    assertThat(ann.get("/rooms/" + room + "/files").json().get("files")).isEmpty();
  }

  @Test
  void shouldCountAnUploadForTheRoomThatShowsIt() {
    Supplier<Long> roomFiles =
        () -> {
          new StorageUsageStore(api.database).aggregate();
          return api.admin()
              .patch("/admin/rooms/" + room, Map.of("archived", false))
              .json()
              .path("files_count")
              .asLong();
        };

    show("chat.postMessage", chart);
    await().until(roomFiles::get, files -> files == 1);

    ann.delete("/rooms/" + room + "/messages/2");
    await().until(roomFiles::get, files -> files == 0);
  }

  @Test
  void shouldHoldCurrentReplacedAndDeletedImages() {
    String hold =
        "/admin/holds/"
            + api.admin()
                .post("/admin/holds", Map.of("reason", "Audit", "room_id", room.toString()))
                .text("hold_id");
    try {
      show("chat.update", chart);
      show("chat.update", bot.uploadImage("next.png"));
      // The names of a ZIP file's entries are not compressed.
      assertThat(api.admin().get(hold + "/archive").body()).contains("chart.png", "next.png");
      bot.ok("chat.delete", "channel", channel, "ts", ts);
      assertThat(api.admin().get(hold + "/archive").body()).contains("chart.png", "next.png");
    } finally {
      api.admin().delete(hold);
    }
  }

  @Test
  void shouldGiveEachMessageAllOfItsImages() {
    FileId[] many =
        Stream.generate(() -> bot.uploadImage("a.png")).limit(11).toArray(FileId[]::new);
    show("chat.postMessage", many);
    show("chat.postMessage", many);
    assertThat(message(2).at("/files/0/file_id").asText()).isEqualTo(many[0].toString());
    ann.delete("/rooms/" + room + "/messages/2");

    assertThat(fileNames(3)).hasSize(11);
    assertThat(message(3).findValuesAsText("url")).map(this::status).containsOnly(200);
  }

  @Test
  void shouldCopyOnlyWhatTheBotMayRead() {
    show(
        "chat.update",
        share(api.createGroup(ann)),
        SlackBot.create(api, "write").uploadImage("other.png"));
    assertThat(fileNames(1)).isEmpty();

    api.admin().patch("/admin/bots/" + bot.user().id(), Map.of("rights", List.of("write")));
    show("chat.update", share(room), chart);
    assertThat(fileNames(1)).containsExactly("chart.png");
  }

  private FileId share(RoomId in) {
    String file = ann.post("/rooms/" + in + "/files?name=plan.png", SlackBot.png()).text("file_id");
    ann.post(
        "/rooms/" + in + "/messages",
        Map.of("client_id", UUID.randomUUID(), "file_ids", List.of(file)));
    return FileId.parse(file).orElseThrow();
  }

  @Test
  void shouldAttachTheFilesOfStoredMessages() {
    UserId author = bot.user().userId();
    // The converter's result is what 0.4.0 stored.
    SlackContent content =
        new SlackContentParser(api.stores())
            .parse(
                new SlackAudience(author, room, null),
                Json.JSON.valueToTree(
                    Map.of("blocks", List.of(imageBlock(chart), imageBlock(share(room))))));
    api.stores()
        .changes()
        .apply(
            List.of(
                new MessageChangeStore.ChangeRequest(
                    room,
                    1,
                    author,
                    new MessageChangeStore.Change.BotUpdate(
                        null, List.of(), content.source(), content.blocks()),
                    false,
                    Instant.EPOCH,
                    ApiFixture.now())));
    api.database
        .query(
            Sql.parse("UPDATE block_image_key SET needs_upgrade = true, upgraded_room_id = :room"))
        .set("room", room.value() - 1)
        .update();
    List<String> old = message(1).findValuesAsText("url");
    var ids = new IdGenerator(NodeNumber.fixed(2), InstantSource.system());
    var upgrade =
        new ImageUpgrade(
            new MessageImages(api.stores(), ids),
            _ -> {},
            TestJobs.unguarded(),
            InstantSource.system());

    assertThat(old).map(this::status).containsExactly(200, 200);
    show("chat.postMessage", bot.uploadImage("posted.png"));

    TestJobs.run(
        TestJobs.manual(InstantSource.system()).inBatches(ImageUpgrade.JOB, upgrade::runBatch));

    assertThat(fileNames(1)).containsExactlyInAnyOrder("chart.png", "plan.png");
    assertThat(message(1).has("edited_at")).isFalse();
    assertThat(message(1).findValuesAsText("url")).map(this::status).containsExactly(200, 200);
    assertThat(old).map(this::status).containsOnly(404);
    String posted = message(3).findPath("url").asText();
    assertThat(status(posted)).isEqualTo(200);
    api.updateUser(ann, "deactivated", true);
    assertThat(status(posted)).isEqualTo(404);
  }
}
