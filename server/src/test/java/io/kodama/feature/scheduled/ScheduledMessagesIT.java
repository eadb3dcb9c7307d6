package io.kodama.feature.scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.core.delivery.StateChange;
import io.kodama.core.ingest.Receipt;
import io.kodama.feature.attachments.FileStore;
import io.kodama.platform.db.Sql;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the routes for scheduled messages. */
class ScheduledMessagesIT {

  private final ScheduledFixture fixture = new ScheduledFixture();
  private final ApiUser ann = fixture.ann;
  private final String roomPath = "/rooms/" + fixture.room;

  private int post(Map<String, ?> fields) {
    return ann.post("/scheduled", fixture.body(fields)).status();
  }

  private String upload() {
    return ann.post(roomPath + "/files?name=a.bin", new byte[] {1, 2}).text("file_id");
  }

  @Test
  void shouldListOwnMessagesSoonestFirstAndNotifyDevices() {
    String first = fixture.schedule("a");
    fixture.schedule("b");
    fixture.schedule("c");
    ann.patch(first, Map.of("send_at", Instant.now().plusSeconds(9_000).toString()));

    assertThat(fixture.listed("content")).containsExactly("b", "c", "a");
    String cursor = ann.get("/scheduled?limit=1").text("next_cursor");
    assertThat(ann.get("/scheduled?cursor=" + cursor).fieldValues("scheduled", "content"))
        .containsExactly("c", "a");
    assertThat(ann.get("/scheduled?cursor=x").status()).isEqualTo(422);
    assertThat(fixture.owner.get("/scheduled").json().get("scheduled")).isEmpty();
    assertThat(fixture.owner.delete(first).status()).isEqualTo(404);
    assertThat(fixture.owner.patch(first, Map.of("content", "x")).status()).isEqualTo(404);
    await()
        .untilAsserted(
            () ->
                assertThat(fixture.api.deliveries.stateChangesOf(ann.userId()))
                    .filteredOn(change -> change.topic() == StateChange.Topic.SCHEDULED)
                    .hasSize(4));
  }

  @Test
  void shouldRejectInvalidMessages() {
    for (String time :
        List.of(
            "",
            "soon",
            "2020-01-01T00:00:00Z",
            Instant.now().plus(Duration.ofDays(367)).toString())) {
      assertThat(post(Map.of("send_at", time))).as(time).isEqualTo(422);
    }
    assertThat(post(Map.of("content", " "))).isEqualTo(422);
    assertThat(post(Map.of("poll", Map.of("options", List.of("only"))))).isEqualTo(422);
    assertThat(post(Map.of("room_id", fixture.api.createGroup(fixture.owner).toString())))
        .isEqualTo(404);
    assertThat(ann.patch(fixture.schedule("a"), Map.of("content", "")).status()).isEqualTo(422);
  }

  @Test
  void shouldRecognizeRepeatedRequestsInEveryState() {
    Map<String, Object> sent = fixture.body(Map.of());
    Map<String, Object> cancelled = fixture.body(Map.of());
    String sentPath = fixture.schedule(sent);
    String cancelledPath = fixture.schedule(cancelled);
    assertThat(post(sent)).isEqualTo(200);
    assertThat(ann.delete(cancelledPath).status()).isEqualTo(204);
    assertThat(ann.delete(cancelledPath).status()).isEqualTo(204);
    assertThat(ann.post("/scheduled", cancelled).text("state")).isEqualTo("cancelled");

    fixture.sendAll();
    fixture.sendAll();

    sent.put("send_at", "2020-01-01T00:00:00Z");
    assertThat(ann.post("/scheduled", sent).text("state")).isEqualTo("sent");
    assertThat(ann.delete(sentPath).code()).isEqualTo("sent");
    assertThat(ann.patch(sentPath, Map.of("content", "x")).code()).isEqualTo("sent");
    assertThat(ann.patch(cancelledPath, Map.of("content", "x")).status()).isEqualTo(404);
    assertThat(fixture.history()).containsExactly("hello");
    assertThat(
            fixture
                .api
                .database
                .query(
                    Sql.parse(
                        "SELECT 1 FROM scheduled_messages WHERE body IS NOT NULL OR draft IS NOT NULL"))
                .exists())
        .as("a copy of the text remains")
        .isFalse();
  }

  @Test
  void shouldLimitWaitingMessagesAndSendThemInOrder() {
    String first = fixture.schedule("1");
    fixture.execute(
        """
        INSERT INTO scheduled_messages (room_id, user_id, client_id, send_at, due_at, file_ids, body)
        SELECT room_id, user_id, id, send_at, due_at, '{}', jsonb_build_object('client_id', id, 'content', n::text)
        FROM scheduled_messages, (SELECT n, gen_random_uuid() AS id FROM generate_series(2, 500) n) more
        WHERE room_id = :room_id ORDER BY n
        """);
    assertThat(post(Map.of())).isEqualTo(422);
    assertThat(ann.patch(first, Map.of("content", "1")).status()).isEqualTo(200);
    List<String> appended = new ArrayList<>();
    fixture.log =
        draft -> {
          appended.add(draft.content());
          return new Receipt.Durable();
        };

    fixture.sendAll();

    assertThat(appended.stream().distinct().toList())
        .isEqualTo(IntStream.rangeClosed(1, 500).mapToObj(Integer::toString).toList());
    assertThat(post(Map.of())).isEqualTo(201);
  }

  @Test
  void shouldSendEveryKindOfBody() {
    ann.post(
        roomPath + "/messages",
        Map.of("client_id", UUID.randomUUID().toString(), "file_ids", List.of(upload())));
    fixture.schedule(Map.of("thread_seq", 1, "confirm", true));
    fixture.schedule(Map.of("poll", Map.of("options", List.of("a", "b"), "anonymous", true)));
    fixture.schedule(Map.of("forward", Map.of("room_id", fixture.room.toString(), "seq", 1)));

    fixture.sendAll();

    JsonNode messages = ann.get(roomPath + "/messages?after_seq=1").json().get("messages");
    assertThat(messages.at("/0/thread_seq").asInt()).isEqualTo(1);
    assertThat(messages.get(0).has("confirmations")).isTrue();
    assertThat(messages.at("/1/poll/anonymous").asBoolean()).isTrue();
    assertThat(messages.at("/2/forwarded/files/0/name").asText()).isEqualTo("a.bin");
  }

  @Test
  void shouldNotMarkMessagesAsReadThatArrivedMeanwhile() {
    ApiFixture.sendMessages(fixture.owner, fixture.room, 1);
    fixture.schedule(Map.of("thread_seq", 1));
    fixture.sendAll();
    assertThat(ann.get("/threads").fieldValues("threads", "read_seq")).containsExactly("2");

    fixture.schedule(Map.of("thread_seq", 2));
    fixture.schedule("in the room");
    fixture.owner.post(
        roomPath + "/messages",
        Map.of("client_id", UUID.randomUUID().toString(), "content", "news", "thread_seq", 1));
    fixture.sendAll();

    assertThat(fixture.history()).hasSize(5);
    assertThat(ann.get("/threads").fieldValues("threads", "read_seq")).containsExactly("2");
    assertThat(ann.get(roomPath).text("read_seq")).isEqualTo("0");
  }

  @Test
  void shouldKeepFilesUntilSentOrCancelled() {
    String kept = upload();
    String released = upload();
    fixture.schedule(Map.of("content", "", "file_ids", List.of(kept)));
    ann.delete(fixture.schedule(Map.of("file_ids", List.of(kept, released))));
    fixture.execute(
        "UPDATE files SET created_at = created_at - interval '300 days' WHERE room_id = :room_id");

    new FileStore(fixture.api.database)
        .deleteUnattached(Instant.now().minus(Duration.ofDays(2)), 500);
    fixture.sendAll();

    assertThat(ann.get(roomPath + "/messages/1").fieldValues("files", "file_id"))
        .containsExactly(kept);
    assertThat(ann.get("/files/" + released).status()).isEqualTo(404);
  }
}
