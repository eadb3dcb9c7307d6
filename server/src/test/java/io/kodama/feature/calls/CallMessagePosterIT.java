package io.kodama.feature.calls;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.model.MessageExtras.Call;
import io.kodama.model.RoomId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the message of an ended call as the API returns it. */
class CallMessagePosterIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ApiUser bob = api.createUser();
  private final UUID clientId = UUID.randomUUID();
  private final Call missed = new Call(0, List.of(ann.userId()), true);
  private RoomId room = api.createGroup(bob, ann);

  private void post(Call call, Instant endedAt) {
    assertThat(
            new CallMessagePoster(api.database, api.ingest)
                .post(room, ann.userId(), clientId, endedAt, call))
        .isTrue();
  }

  private JsonNode onlyMessage() {
    JsonNode messages = bob.get("/rooms/" + room + "/messages").json().path("messages");
    assertThat(messages).hasSize(1);
    return messages.get(0);
  }

  private int unread() {
    return bob.get("/rooms/" + room).json().required("unread").intValue();
  }

  @ParameterizedTest
  @CsvSource({"65, Call ended (1:05)", "3723, Call ended (1:02:03)"})
  void shouldPostCompletedCallOnceAndSilently(long seconds, String content) {
    Call call = new Call(seconds, List.of(ann.userId(), bob.userId()), false);
    post(call, ApiFixture.now());
    post(call, ApiFixture.now());

    JsonNode message = onlyMessage();
    assertThat(message.path("content").asText()).isEqualTo(content);
    assertThat(message.path("call"))
        .hasToString(
            "{\"duration_s\":%d,\"user_ids\":[\"%s\",\"%s\"]}",
            seconds, ann.userId(), bob.userId());
    assertThat(unread()).isZero();
  }

  @Test
  void shouldPostMissedCallOfRemovedStarterAsUnread() {
    assertThat(bob.delete("/rooms/" + room + "/members/" + ann.userId()).status()).isEqualTo(204);
    post(missed, ApiFixture.now().plusSeconds(60));

    assertThat(onlyMessage().at("/call/missed").booleanValue()).isTrue();
    assertThat(unread()).isOne();
  }

  @Test
  void shouldPostMissedChannelCallSilently() {
    room = api.createChannel(api.newUsername(), bob, ann);
    post(missed, ApiFixture.now());

    assertThat(onlyMessage().has("call")).isTrue();
    assertThat(unread()).isZero();
  }

  @Test
  void shouldRejectEdit() {
    post(missed, ApiFixture.now());

    assertThat(ann.patch("/rooms/" + room + "/messages/1", Map.of("content", "x")).status())
        .isEqualTo(403);
  }

  @Test
  void shouldIgnoreCallFieldOfClient() {
    ann.post(
        "/rooms/" + room + "/messages",
        Map.of(
            "client_id",
            clientId.toString(),
            "content",
            "x",
            "message_type",
            "call",
            "call",
            Map.of("duration_s", 9)));

    assertThat(onlyMessage().has("call")).isFalse();
  }
}
