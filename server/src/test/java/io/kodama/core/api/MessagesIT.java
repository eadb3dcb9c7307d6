package io.kodama.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.model.DraftBuilder;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests sending messages, history and read markers. */
class MessagesIT {

  private final ApiFixture api = ApiFixture.shared();
  private final List<ApiUser> users = api.createUsers(2);
  private final ApiUser ann = users.getFirst();
  private final ApiUser bob = users.getLast();
  private RoomId room = new RoomId(1);

  @BeforeEach
  void createRoom() {
    room = api.createGroup(ann, bob);
  }

  private String path() {
    return "/rooms/" + room + "/messages";
  }

  private static Map<String, Object> message(UUID clientId, String content) {
    return Map.of("client_id", clientId.toString(), "content", content);
  }

  private List<Integer> page(String query) {
    return bob.get(path() + query).fieldValues("messages", "seq").stream()
        .map(Integer::valueOf)
        .toList();
  }

  private boolean hasMore(String query) {
    return bob.get(path() + query).json().get("has_more").booleanValue();
  }

  private static List<Integer> seqs(int from, int to) {
    return IntStream.rangeClosed(from, to).boxed().toList();
  }

  @Test
  void shouldAcceptMessageAndReturnItInHistory() {
    UUID clientId = UUID.randomUUID();

    TestResponse accepted = ann.post(path(), message(clientId, "満開です 🌸"));

    assertThat(accepted.status()).isEqualTo(202);
    assertThat(accepted.text("client_id")).isEqualTo(clientId.toString());
    assertThat(accepted.text("status")).isEqualTo("accepted");
    JsonNode stored = bob.get(path()).json().get("messages").get(0);
    assertThat(stored.get("room_id").textValue()).isEqualTo(room.toString());
    assertThat(stored.get("seq").longValue()).isEqualTo(1);
    assertThat(stored.get("user_id").textValue()).isEqualTo(ann.id());
    assertThat(stored.get("client_id").textValue()).isEqualTo(clientId.toString());
    assertThat(stored.get("content").textValue()).isEqualTo("満開です 🌸");
    assertThat(stored.get("message_type").textValue()).isEqualTo("text");
    assertThat(stored.get("timestamp").textValue()).isEqualTo(accepted.text("timestamp"));
  }

  @Test
  void shouldDeduplicateRepeatedMessage() {
    UUID clientId = UUID.randomUUID();
    ann.post(path(), message(clientId, "first"));

    TestResponse repeat = ann.post(path(), message(clientId, "first"));
    TestResponse other = ann.post(path(), message(clientId, "other content"));
    String capitals = clientId.toString().toUpperCase(Locale.ROOT);
    TestResponse capital = ann.post(path(), Map.of("client_id", capitals, "content", "first"));

    assertThat(List.of(repeat.status(), other.status(), capital.status())).containsOnly(202);
    assertThat(capital.text("client_id")).as("as it was sent").isEqualTo(capitals);
    assertThat(bob.get(path()).fieldValues("messages", "content")).containsExactly("first");
  }

  @Test
  void shouldRejectBlankMessageUnlessAlreadyAccepted() {
    UUID earlier = UUID.randomUUID();
    api.messages.append(
        List.of(
            new DraftBuilder(room, ann.userId(), " ", ApiFixture.now()).clientId(earlier).build()));

    assertThat(ann.post(path(), message(UUID.randomUUID(), " \u200b\u3164")).status())
        .isEqualTo(422);
    assertThat(ann.post(path(), message(earlier, " ")).status()).isEqualTo(202);
    assertThat(bob.get(path()).fieldValues("messages", "content")).containsExactly(" ");
  }

  @Test
  void shouldScopeClientIdToSender() {
    UUID clientId = UUID.randomUUID();

    ann.post(path(), message(clientId, "ann's"));
    bob.post(path(), message(clientId, "bob's"));

    assertThat(bob.get(path()).fieldValues("messages", "content"))
        .containsExactly("ann's", "bob's");
  }

  @Test
  void shouldPageForwardsBackwardsAndFromTheEnd() {
    ApiFixture.sendMessages(ann, room, 60);

    assertThat(page("")).isEqualTo(seqs(11, 60));
    assertThat(hasMore("")).isTrue();
    assertThat(page("?limit=60")).isEqualTo(seqs(1, 60));
    assertThat(hasMore("?limit=60")).isFalse();
    assertThat(page("?after_seq=0&limit=3")).isEqualTo(seqs(1, 3));
    assertThat(hasMore("?after_seq=0&limit=3")).isTrue();
    assertThat(page("?after_seq=57")).isEqualTo(seqs(58, 60));
    assertThat(hasMore("?after_seq=57")).isFalse();
    assertThat(page("?after_seq=57&limit=3")).isEqualTo(seqs(58, 60));
    assertThat(hasMore("?after_seq=57&limit=3")).isFalse();
    assertThat(page("?after_seq=60")).isEmpty();
    assertThat(page("?after_seq=9223372036854775807")).isEmpty();
    assertThat(page("?before_seq=4&limit=2")).isEqualTo(seqs(2, 3));
    assertThat(hasMore("?before_seq=4&limit=2")).isTrue();
    assertThat(page("?before_seq=4")).isEqualTo(seqs(1, 3));
    assertThat(hasMore("?before_seq=4")).isFalse();
    assertThat(page("?before_seq=1")).isEmpty();
    assertThat(page("?after_seq=10&before_seq=14")).isEqualTo(seqs(11, 13));
    assertThat(hasMore("?after_seq=10&before_seq=14")).isFalse();
    assertThat(page("?after_seq=10&before_seq=14&limit=2")).isEqualTo(seqs(11, 12));
    assertThat(hasMore("?after_seq=10&before_seq=14&limit=2")).isTrue();
    assertThat(page("?after_seq=58&before_seq=9223372036854775807")).isEqualTo(seqs(59, 60));
    assertThat(page("?after_seq=9223372036854775807&before_seq=4")).isEmpty();
    assertThat(page("?after_seq=4&before_seq=5")).isEmpty();
    assertThat(page("?before_seq=0")).isEmpty();
    assertThat(page("?before_seq=9223372036854775807&limit=1")).isEqualTo(seqs(60, 60));
  }

  @Test
  void shouldRejectInvalidPagingParameters() {
    for (String query :
        List.of(
            "?limit=0",
            "?limit=201",
            "?limit=x",
            "?after_seq=-1",
            "?after_seq=",
            "?after_seq=1.0",
            "?before_seq=9223372036854775808")) {
      assertThat(bob.get(path() + query).status()).as(query).isEqualTo(422);
    }
  }

  @Test
  void shouldEnforceMaxContentLength() {
    String longest = "🌸".repeat(4000);

    assertThat(ann.post(path(), message(UUID.randomUUID(), longest)).status()).isEqualTo(202);
    TestResponse tooLong = ann.post(path(), message(UUID.randomUUID(), longest + "x"));

    assertThat(tooLong.status()).isEqualTo(413);
    assertThat(tooLong.code()).isEqualTo("too_large");
    assertThat(bob.get(path()).fieldValues("messages", "content")).containsExactly(longest);
  }

  @Test
  void shouldAcceptMaxLengthContentWhenFullyEscaped() {
    String escaped = "\\ud83c\\udf38".repeat(4000);
    String body = "{\"client_id\":\"%s\",\"content\":\"%s\"}".formatted(UUID.randomUUID(), escaped);

    assertThat(ann.post(path(), body).status()).isEqualTo(202);
  }

  @Test
  void shouldStoreMessageType() {
    Map<String, Object> typed =
        Map.of(
            "client_id", UUID.randomUUID().toString(), "content", "{}", "message_type", "poll.v1");

    assertThat(ann.post(path(), typed).status()).isEqualTo(202);

    assertThat(bob.get(path()).fieldValues("messages", "message_type")).containsExactly("poll.v1");
  }

  @Test
  void shouldRejectInvalidMessage() {
    String id = UUID.randomUUID().toString();
    List<Map<String, Object>> bad =
        List.of(
            Map.of("client_id", id),
            Map.of("content", "x"),
            Map.of("client_id", id, "content", ""),
            Map.of("client_id", id, "content", 1),
            Map.of("client_id", "1", "content", "x"),
            Map.of("client_id", id + "0", "content", "x"),
            Map.of("client_id", "{" + id + "}", "content", "x"),
            Map.of("client_id", id.replace("-", ""), "content", "x"),
            Map.of("client_id", id, "content", "x", "message_type", ""),
            Map.of("client_id", id, "content", "x", "message_type", "Text"),
            Map.of("client_id", id, "content", "x", "message_type", "x".repeat(33)));

    for (Map<String, Object> body : bad) {
      TestResponse reply = ann.post(path(), body);
      assertThat(reply.status()).as(body.toString()).isEqualTo(422);
    }
    assertThat(page("")).isEmpty();
  }

  @Test
  void shouldMoveTheReadMarkerForwardOnlyAndNotPastTheEnd() {
    ApiFixture.sendMessages(ann, room, 5);

    assertThat(read(3)).isEqualTo(3);
    assertThat(read(2)).isEqualTo(3);
    assertThat(read(3)).isEqualTo(3);
    assertThat(read(Long.MAX_VALUE)).isEqualTo(5);

    assertThat(api.deliveries.signalsOf(room))
        .containsExactly(
            new RoomSignal.ReadMoved(room, bob.userId(), 3),
            new RoomSignal.ReadMoved(room, bob.userId(), 5));
    assertThat(bob.get("/rooms/" + room).json().get("unread").longValue()).isZero();
    assertThat(ann.get("/rooms/" + room).json().get("read_seq").longValue()).isZero();
  }

  @Test
  void shouldMarkMessagesUnreadOnlyForCaller() {
    ApiFixture.sendMessages(ann, room, 5);
    read(4);

    for (int seq : List.of(5, 3, 3)) {
      TestResponse reply = bob.post("/rooms/" + room + "/unread", Map.of("seq", seq));
      assertThat(reply.status()).isEqualTo(204);
    }
    assertThat(bob.get("/rooms/" + room).json().get("unread").longValue()).isEqualTo(3);
    assertThat(ann.get("/rooms/" + room + "/members").fieldValues("members", "read_seq"))
        .contains("4")
        .doesNotContain("2");
    assertThat(read(4)).isEqualTo(4);

    assertThat(api.deliveries.signalsOf(room))
        .containsExactly(
            new RoomSignal.ReadMoved(room, bob.userId(), 4),
            new RoomSignal.MarkedUnread(room, bob.userId(), 2, 3),
            new RoomSignal.ReadAgain(room, bob.userId(), 4));
  }

  private long read(long seq) {
    assertThat(bob.post("/rooms/" + room + "/read", Map.of("seq", seq)).status()).isEqualTo(204);
    return bob.get("/rooms/" + room).json().get("read_seq").longValue();
  }

  @Test
  void shouldRejectInvalidSeq() {
    for (String seq : List.of("-1", "\"1\"", "1.0", "null", "true", "[1]", "9223372036854775808")) {
      TestResponse reply = bob.post("/rooms/" + room + "/read", "{\"seq\":" + seq + "}");
      assertThat(reply.status()).as(seq).isEqualTo(422);
    }
  }
}
