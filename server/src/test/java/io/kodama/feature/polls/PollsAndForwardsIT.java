package io.kodama.feature.polls;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.store.postgres.PostgresMessageChangeStore;
import io.kodama.model.RoomId;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests polls, confirmations and forwards over HTTP. */
class PollsAndForwardsIT {
  private static final Map<String, Object> POLL = Map.of("options", List.of("soba", "udon"));

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser owner = api.createUser();
  private final ApiUser ann = api.createUser();
  private final ApiUser bob = api.createUser();
  private final RoomId room = api.createGroup(owner, ann, bob);
  private final String messages = "/rooms/" + room + "/messages";
  private final String first = messages + "/1";

  private TestResponse send(Map<String, Object> fields) {
    Map<String, Object> body = new HashMap<>(fields);
    body.putIfAbsent("client_id", UUID.randomUUID());
    return ann.post(messages, body);
  }

  private TestResponse vote(Object... options) {
    return bob.put(first + "/vote", Map.of("options", Arrays.asList(options)));
  }

  private static Map<String, Object> source(RoomId room, long seq) {
    return Map.of("room_id", room.toString(), "seq", seq);
  }

  private static TestResponse expect(int status, TestResponse response) {
    assertThat(response.status()).as(response.body()).isEqualTo(status);
    return response;
  }

  @Test
  void shouldReplaceVoteUntilPollIsClosed() {
    expect(202, send(Map.of("content", "Lunch?", "poll", POLL)));
    expect(204, vote(0));
    expect(204, vote(1));
    expect(204, vote(1));
    expect(422, vote(0, 1));
    for (Object bad : Arrays.asList(2, -1, 32, "0", 0.5, null)) {
      expect(422, vote(bad));
    }
    expect(403, bob.post(first + "/poll/close"));
    expect(204, owner.post(first + "/poll/close"));
    expect(204, ann.post(first + "/poll/close"));

    assertThat(expect(409, vote()).code()).isEqualTo("closed");
    JsonNode message = bob.get(first).json();
    assertThat(message.get("rev").asInt()).isEqualTo(3);
    assertThat(message.findValuesAsText("count")).containsExactly("0", "1");
    assertThat(message.findValuesAsText("mine")).containsExactly("false", "true");
    assertThat(message.at("/poll/options/1/user_ids/0").asText()).isEqualTo(bob.id());
    expect(204, ann.delete(first));
    assertThat(expect(409, vote(0)).code()).isEqualTo("deleted");
  }

  @Test
  void shouldBindResponsesToTheText() {
    expect(202, send(Map.of("content", "Lunch?", "poll", POLL, "confirm", true)));
    expect(200, ann.patch(first, Map.of("content", "Picnic?")));
    for (String path : List.of(first + "/vote", first + "/confirmation")) {
      assertThat(
              expect(409, bob.put(path, Map.of("options", List.of(0), "content", "Lunch?"))).code())
          .isEqualTo("changed");
      expect(204, bob.put(path, Map.of("options", List.of(0), "content", "Picnic?")));
    }
    expect(204, ann.post(first + "/poll/close"));

    expect(200, ann.patch(first, Map.of("content", "Picnic?")));
    assertThat(expect(409, ann.patch(first, Map.of("content", "Pay cut?"))).code())
        .isEqualTo("has_responses");
  }

  @Test
  void shouldRejectInvalidPolls() {
    for (List<?> options :
        List.<List<?>>of(
            List.of("a"),
            Collections.nCopies(21, "a"),
            List.of("a", " "),
            List.of("a", "x".repeat(101)),
            Arrays.asList("a", null))) {
      expect(422, send(Map.of("content", "?", "poll", Map.of("options", options))));
    }
    expect(422, send(Map.of("content", " ", "poll", POLL)));
    expect(422, send(Map.of("content", "?", "poll", POLL, "message_type", "app")));
    expect(
        202,
        send(
            Map.of(
                "content",
                "?",
                "poll",
                Map.of("options", Collections.nCopies(20, "🌲".repeat(100))))));
    expect(422, bob.put(first + "/confirmation", Map.of()));
  }

  @Test
  void shouldLetOthersConfirm() {
    expect(202, send(Map.of("content", "Read this", "confirm", true)));
    expect(422, vote(0));
    expect(422, ann.put(first + "/confirmation", Map.of()));
    for (ApiUser user : List.of(bob, bob, owner)) {
      expect(204, user.put(first + "/confirmation", Map.of()));
    }
    expect(204, owner.delete(first + "/confirmation"));

    assertThat(bob.get(first).json().get("confirmations"))
        .hasToString("{\"count\":1,\"mine\":true}");
    assertThat(owner.get(first).json().findValuesAsText("mine")).containsExactly("false");
  }

  @Test
  void shouldKeepOnlyTotalsOfErasedUser() {
    expect(202, send(Map.of("content", "Lunch?", "poll", POLL)));
    expect(204, vote(0));
    expect(204, api.admin().delete("/admin/users/" + bob.id() + "?messages=keep"));

    assertThat(new PostgresMessageChangeStore(api.database).listReactionChanges(room, 0, 9))
        .isEmpty();
    assertThat(ann.get(first).json().findValuesAsText("count")).containsExactly("1", "0");
  }

  @Test
  void shouldNameSourceOfForwardOnlyForChannel() {
    RoomId channel = api.createChannel("forwarded", owner, ann);
    expect(202, owner.post("/rooms/" + channel + "/messages", ApiFixture.newMessage("@all news")));
    expect(202, send(Map.of("forward", source(channel, 1))));
    expect(202, send(Map.of("forward", source(room, 1), "content", "@all look")));

    JsonNode bare = bob.get(first).json();
    assertThat(bare.get("content").asText()).isEqualTo("@all news");
    assertThat(bare.has("mentions")).isFalse();
    assertThat(bare.at("/forwarded/user_id").asText()).isEqualTo(owner.id());
    JsonNode commented = bob.get(messages + "/2").json();
    assertThat(commented.get("mentions")).hasSize(1);
    assertThat(commented.get("forwarded").fieldNames())
        .toIterable()
        .containsExactly("timestamp", "content");
  }

  @Test
  void shouldRejectUnreadableSourceUnlessForwardWasAccepted() {
    RoomId hidden = api.createGroup(owner, bob);
    ApiFixture.sendMessages(owner, hidden, 1);
    ApiFixture.sendMessages(ann, room, 1);
    Map<String, Object> forward =
        Map.of("client_id", UUID.randomUUID(), "forward", source(room, 1));
    expect(202, send(forward));
    expect(202, send(Map.of("content", "{}", "message_type", "app")));
    expect(204, ann.delete(first));

    expect(202, send(forward));
    expect(202, ann.withClient(api.serveWith(_ -> {})).post(messages, forward));
    expect(422, send(Map.of("forward", source(hidden, 1))));
    for (long seq : List.of(-1L, 0L, 1L, 3L, 4L, Long.MAX_VALUE)) {
      expect(422, send(Map.of("forward", source(room, seq))));
    }
  }

  @Test
  void shouldRejectBlockedWordInOptionOrForward() {
    expect(202, send(Map.of("content", "udon")));
    expect(200, api.admin().patch("/admin/settings", Map.of("blocked_words", List.of("udon"))));
    try {
      assertThat(send(Map.of("content", "?", "poll", POLL)).code()).isEqualTo("blocked_word");
      assertThat(send(Map.of("content", "ok", "forward", source(room, 1))).code())
          .isEqualTo("blocked_word");
    } finally {
      api.admin().patch("/admin/settings", Map.of("blocked_words", List.of()));
    }
  }

  @Test
  void shouldShowAnonymousVoteOnlyToTheVoter() {
    expect(
        202,
        send(
            Map.of(
                "content", "?", "poll", Map.of("options", List.of("a", "b"), "anonymous", true))));
    expect(204, vote(1));
    expect(204, ann.put(first + "/pin", Map.of()));

    for (String path :
        List.of(
            first,
            messages,
            "/rooms/" + room + "/changes?after_rev=0",
            "/rooms/" + room + "/pins")) {
      assertThat(expect(200, owner.get(path)).body())
          .contains("\"count\":1")
          .doesNotContain(bob.id(), "\"mine\":true");
      assertThat(bob.get(path).json().findValuesAsText("mine")).containsExactly("false", "true");
    }
    assertThat(owner.get(first + "/readers?state=confirmed").body()).doesNotContain(bob.id());
    assertThat(owner.get(first + "/reactions/%2Fvote").body()).doesNotContain(bob.id());
  }
}
