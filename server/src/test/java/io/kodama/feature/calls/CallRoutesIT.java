package io.kodama.feature.calls;

import static io.kodama.feature.calls.CallFixture.expect;
import static io.kodama.feature.calls.CallFixture.session;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.call.Call;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.platform.config.Rate;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CallRoutesIT {
  private final CallFixture calls = new CallFixture();
  private final ApiFixture api = calls.api;
  private final ApiUser owner = calls.owner;
  private final ApiUser ann = calls.ann;
  private final ApiUser bob = calls.bob;

  @Test
  void shouldRingUntilEachMemberJoinsOrDeclines() {
    TestResponse started = calls.join(ann);
    assertThat(started.json().fieldNames())
        .toIterable()
        .containsExactly("call_id", "participants", "ice_servers");
    assertThat(started.json().get("ice_servers")).isEmpty();
    assertThat(calls.latest().ringing()).containsOnly(owner.userId(), bob.userId());

    expect(204, owner.post(calls.path("/call/decline")));
    assertThat(calls.latest().state()).isEqualTo(Call.State.RINGING);
    assertThat(calls.latest().ringing()).containsOnly(bob.userId());
    expect(204, owner.post(calls.path("/call/decline")));
    assertThat(calls.latest().declined()).containsExactly(owner.userId());

    assertThat(calls.join(bob).text("call_id")).isEqualTo(started.text("call_id"));
    assertThat(calls.latest().state()).isEqualTo(Call.State.ACTIVE);
    assertThat(calls.latest().ringing()).isEmpty();
    assertThat(calls.store.listCalls()).containsExactly(calls.latest());
    assertThat(owner.get(calls.path("/call")).fieldValues("participants", "user_id"))
        .containsExactly(ann.id(), bob.id());

    calls.join(owner);
    assertThat(calls.latest().declined()).isEmpty();
  }

  @Test
  void shouldPostOneMessageAsTheStarterWhenTheLastParticipantLeaves() {
    calls.join(ann);
    calls.join(bob);
    calls.leave(ann);
    assertThat(calls.latest().state()).isEqualTo(Call.State.ACTIVE);
    assertThat(calls.history()).isEmpty();

    calls.leave(bob);
    calls.leave(bob);

    assertThat(calls.published).extracting(Call::version).containsExactly(1L, 2L, 3L, 4L);
    assertThat(calls.latest().state()).isEqualTo(Call.State.ENDED);
    expect(404, ann.get(calls.path("/call")));
    assertThat(calls.history()).extracting(Message::userId).containsExactly(ann.userId());
    JsonNode summary = bob.get(calls.path("/messages")).json().at("/messages/0/call");
    assertThat(summary.get("user_ids")).map(JsonNode::asText).containsExactly(ann.id(), bob.id());
    assertThat(summary.has("missed")).isFalse();
  }

  @Test
  void shouldPostMissedCallDespiteSlowModeAndBlockedWords() {
    expect(200, owner.patch(calls.path(""), Map.of("slow_mode_s", 3_600)));
    expect(200, api.admin().patch("/admin/settings", Map.of("blocked_words", List.of("call"))));
    try {
      calls.join(ann); // starts the slow mode interval
      calls.leave(ann);
    } finally {
      api.admin().patch("/admin/settings", Map.of("blocked_words", List.of()));
    }

    assertThat(calls.history().getLast().extras().call())
        .isEqualTo(new MessageExtras.Call(0, List.of(ann.userId()), true));
  }

  @Test
  void shouldNotPublishRequestsThatChangeNothing() {
    calls.join(ann);

    calls.join(ann);
    expect(204, bob.post(calls.path("/call/leave"), Map.of("session_id", session(ann))));
    expect(204, bob.post(calls.path("/call/decline"), Map.of("call_id", "1")));
    expect(204, ann.post(calls.path("/call/decline")));

    assertThat(calls.published).hasSize(1).isEqualTo(calls.store.listCalls());
  }

  @Test
  void shouldReplaceOnlyTheSessionOfTheSameDevice() {
    calls.join(ann);
    calls.tryJoin(ann, "phone", 1);
    calls.tryJoin(ann, "desk", 2);
    calls.leave(ann);

    assertThat(calls.sessions()).containsExactly(ann.id() + "/desk/2", ann.id() + "/phone/1");
    assertThat(calls.latest().state()).isEqualTo(Call.State.RINGING);
  }

  @Test
  void shouldRejectInvalidJoins() {
    expect(422, ann.post(calls.path("/call"), Map.of()));
    expect(422, calls.tryJoin(ann, Map.of("session_id", session(bob))));
    expect(422, calls.tryJoin(ann, Map.of("call_id", "x")));
    expect(422, calls.tryJoin(ann, Map.of("meeting", true)));
    assertThat(calls.published).isEmpty();
  }

  @Test
  void shouldNotStartOrJoinAnotherCallForALateAnswer() {
    Map<String, String> late = Map.of("call_id", calls.join(ann).text("call_id"));
    calls.leave(ann);
    expect(404, calls.tryJoin(bob, late));

    String next = calls.join(ann).text("call_id");
    expect(404, calls.tryJoin(bob, late));
    expect(200, calls.tryJoin(bob, Map.of("call_id", next)));
  }

  @Test
  void shouldNotRingMembersWhoMutedTheRoomOrBlockedTheCaller() {
    expect(
        204,
        owner.put(calls.path("/notifications"), Map.of("muted_until", "2999-01-01T00:00:00Z")));
    expect(204, bob.put("/blocks/" + ann.id(), ""));

    calls.join(ann);

    assertThat(calls.latest().ringing()).isEmpty();
  }

  @Test
  void shouldLetAnyMemberJoinButNotStartInAnAnnouncementChannel() {
    ApiUser guest = api.createGuest();
    ApiUser bot = api.createBot("read", "write");
    calls.room = api.createChannel("news", owner, ann, guest, bot);
    expect(200, owner.patch(calls.path(""), Map.of("posts_from", "admins")));
    expect(403, calls.tryJoin(ann, Map.of()));

    calls.join(owner);
    assertThat(calls.latest().state()).isEqualTo(Call.State.ACTIVE);
    assertThat(calls.latest().ringing()).isEmpty();
    List.of(ann, guest, bot).forEach(calls::join);
    assertThat(calls.sessions()).hasSize(4);
  }

  @Test
  void shouldStartOneCallAndEnforceTheLimitUnderConcurrentJoins() {
    List<TestResponse> responses =
        concurrently(12, i -> calls.tryJoin(i % 2 == 0 ? ann : bob, "d" + i, 1));

    assertThat(responses)
        .filteredOn(one -> one.status() != 200)
        .map(TestResponse::code)
        .hasSize(4)
        .containsOnly("call_full");
    assertThat(calls.published).map(Call::id).containsOnly(calls.latest().id());
    assertThat(calls.published).map(Call::version).hasSize(8).doesNotHaveDuplicates();
    String joined = calls.sessions().getFirst();
    ApiUser user = joined.startsWith(ann.id()) ? ann : bob;
    expect(200, calls.tryJoin(user, Map.of("session_id", joined + "0")));
    assertThat(calls.sessions()).hasSize(8).doesNotContain(joined);
  }

  @Test
  void shouldKeepAJoinThatRacesWithTheLastLeave() {
    for (int round = 0; round < 5; round++) {
      calls.join(ann);
      concurrently(2, i -> i == 0 ? calls.leave(ann) : calls.join(bob));
      assertThat(calls.store.listCalls())
          .flatMap(Call::participants)
          .containsExactly(new Call.Participant(session(bob), bob.userId()));
      calls.leave(bob);
    }
    assertThat(calls.history())
        .hasSameSizeAs(calls.published.stream().map(Call::id).distinct().toList());
  }

  @Test
  void shouldGiveEachMeetingItsOwnLinkAndAdmitMoreParticipants() {
    expect(200, setTemplate("https://meet.example/{id}#lobby"));

    String url = calls.tryJoin(ann, Map.of("meeting", true)).text("meeting_url");
    assertThat(url).matches("https://meet.example/[0-9a-z]{20,}#lobby");
    assertThat(calls.latest().ringing()).hasSize(2);
    for (int i = 0; i < 8; i++) {
      assertThat(calls.tryJoin(bob, "d" + i, 1).text("meeting_url")).isEqualTo(url);
    }

    calls.room = api.createDirectRoom(ann, bob);
    assertThat(calls.tryJoin(ann, Map.of("meeting", true)).text("meeting_url")).isNotEqualTo(url);
  }

  @Test
  void shouldSetAndRemoveTheMeetingTemplate() {
    String template = "https://meet.example/{id}";
    assertThat(setTemplate(template).text("meeting_url_template")).isEqualTo(template);
    expect(422, setTemplate("javascript:alert('{id}')"));
    assertThat(ann.get("/server").text("meetings")).isEqualTo("true");

    assertThat(expect(200, setTemplate("")).json().has("meeting_url_template")).isFalse();
    assertThat(ann.get("/server").json().has("meetings")).isFalse();
  }

  @Test
  void shouldLimitTheRateOfJoinsButNotOfLeaves() {
    Rate other = Rate.perSecond(1_000, 1_000);
    ApiUser limited = ann.withClient(api.serve(ApiFixture.settings(other, other, other, 256)));
    calls.join(limited);
    for (int i = 1; i < 120; i++) {
      expect(422, calls.tryJoin(limited, Map.of("session_id", "closed")));
    }

    expect(429, calls.tryJoin(limited, Map.of()));
    calls.leave(limited);
  }

  private TestResponse setTemplate(String template) {
    return api.admin().patch("/admin/settings", Map.of("meeting_url_template", template));
  }

  private static List<TestResponse> concurrently(int count, IntFunction<TestResponse> request) {
    return IntStream.range(0, count)
        .boxed()
        .gather(Gatherers.mapConcurrent(count, request::apply))
        .toList();
  }

  @Test
  void shouldCountStartingACallForSlowMode() {
    calls.owner.patch(calls.path(""), Map.of("slow_mode_s", 21_600));
    ApiFixture.sendMessages(calls.ann, calls.room, 1);
    expect(429, calls.tryJoin(calls.ann, Map.of()));

    calls.join(calls.bob);
    calls.join(calls.bob);
    calls.join(calls.ann);
    expect(429, calls.bob.post(calls.path("/messages"), ApiFixture.newMessage("Hello")));
    calls.leave(calls.ann);
    calls.leave(calls.bob);

    expect(429, calls.tryJoin(calls.bob, Map.of()));
    calls.join(calls.owner);
    calls.leave(calls.owner);
  }
}
