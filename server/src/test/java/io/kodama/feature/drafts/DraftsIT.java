package io.kodama.feature.drafts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Sql;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DraftsIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ApiUser ben = api.createUser();
  private final RoomId room = api.createGroup(ben, ann);

  private TestResponse save(long rev, String content, Map<String, ?> fields) {
    Map<String, Object> body =
        new HashMap<>(Map.of("room_id", room.toString(), "rev", rev, "content", content));
    body.putAll(fields);
    return ann.put("/drafts", body);
  }

  private JsonNode drafts() {
    return ann.get("/drafts").json().get("drafts");
  }

  private static Map<String, ?> poll(List<String> options) {
    return Map.of("options", options, "multiple", true, "anonymous", false);
  }

  @Test
  void shouldKeepPrivateDraftsAfterTheRoomIsDeleted() {
    JsonNode first = save(0, " 書きかけ\n", Map.of("confirm", true, "quote_seq", 2)).json();
    JsonNode reply = save(0, "", Map.of("thread_seq", 1, "poll", poll(List.of("Yes", "")))).json();
    assertThat(ben.delete("/rooms/" + room).status()).isLessThan(300);

    assertThat(first.get("content").asText()).isEqualTo(" 書きかけ\n");
    assertThat(reply.at("/poll/options")).hasSize(2);
    assertThat(drafts()).containsExactly(reply, first);
    assertThat(ben.get("/drafts").json().get("drafts")).isEmpty();
    assertThat(save(1, "", Map.of()).text("rev")).isEqualTo("0");
    assertThat(drafts()).containsExactly(reply);
  }

  @Test
  void shouldAcceptOneWriteForEachRevision() {
    for (int rev : List.of(0, 1)) {
      assertThat(IntStream.range(0, 3).parallel().map(_ -> save(rev, "a", Map.of()).status()))
          .containsExactlyInAnyOrder(200, 409, 409);
    }
    save(2, "", Map.of());
    assertThat(save(2, "stale", Map.of()).code()).isEqualTo("changed");
    assertThat(save(0, "next", Map.of()).text("rev")).isEqualTo("4");
  }

  @Test
  void shouldNotRestoreASentDraftOnRetry() {
    Map<String, ?> laptop = Map.of("device_id", "laptop", "write_seq", 7);
    save(0, "hello", laptop);
    save(1, "", Map.of("device_id", "phone", "write_seq", 1));

    assertThat(save(0, "hello", laptop).text("rev")).isEqualTo("0");
    assertThat(drafts()).isEmpty();
    save(0, "next", Map.of("device_id", "laptop", "write_seq", 8));
    assertThat(save(0, "hello", laptop).text("content")).isEqualTo("next");
  }

  @Test
  void shouldRetainOnlyOwnFilesWhileADraftHasThem() {
    String own = upload(ann);
    String foreign = upload(ben);
    assertThat(
            save(0, "", Map.of("file_ids", List.of(foreign, own)))
                .json()
                .findValuesAsText("file_id"))
        .containsExactly(own);
    TestResponse scheduled =
        ann.post(
            "/scheduled",
            Map.of(
                "room_id",
                room.toString(),
                "client_id",
                UUID.randomUUID(),
                "file_ids",
                List.of(own),
                "send_at",
                ApiFixture.now().plus(Duration.ofHours(1)).toString()));
    assertThat(ann.delete("/scheduled/" + scheduled.text("scheduled_id")).status()).isEqualTo(204);
    assertThat(expires(own)).isFalse();
    assertThat(expires(foreign)).isTrue();

    save(1, "", Map.of());
    assertThat(expires(own)).isTrue();
  }

  @Test
  void shouldEnforceLimits() {
    List<Map<String, ?>> invalid =
        List.of(
            Map.of("rev", -1),
            Map.of("room_id", "x"),
            Map.of("thread_seq", 0),
            Map.of("write_seq", 1),
            Map.of("poll", Map.of()),
            Map.of("poll", poll(Collections.nCopies(101, ""))),
            Map.of("file_ids", Collections.nCopies(21, "1")));
    assertThat(invalid.stream().map(fields -> save(0, "a", fields).status())).containsOnly(422);
    assertThat(
            IntStream.rangeClosed(1, 5)
                .map(seq -> save(0, "a".repeat(250_000), Map.of("thread_seq", seq)).status()))
        .containsExactly(200, 200, 200, 200, 422);
  }

  private boolean expires(String file) {
    return api.database
        .query(Sql.parse("SELECT 1 FROM files WHERE isfinite(created_at) AND file_id = " + file))
        .exists();
  }

  private String upload(ApiUser user) {
    return user.post("/rooms/" + room + "/files?name=a.bin", new byte[] {1, 2}).text("file_id");
  }
}
