package io.kodama.feature.calls;

import static io.kodama.feature.calls.CallFixture.expect;
import static io.kodama.feature.calls.CallFixture.session;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.core.call.Call;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.platform.jobs.TestJobs;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lets time pass by moving the stored timestamps into the past. */
class CallExpiryIT {
  private final CallFixture calls = new CallFixture();
  private final ApiFixture api = calls.api;
  private final ApiUser owner = calls.owner;
  private final ApiUser ann = calls.ann;
  private final ApiUser bob = calls.bob;
  private Instant now = Instant.EPOCH;
  private boolean hasStarted = true;
  private final CallExpiry expiry =
      new CallExpiry(calls.store, calls.service, TestJobs.unguarded(), () -> hasStarted, () -> now);

  private void runFor(int seconds) {
    for (int i = 0; i < seconds; i += 5) {
      now = now.plusSeconds(5);
      expiry.runOnce();
    }
  }

  private void disconnectAll() {
    calls.execute("UPDATE call_participants SET seen_at = now() - interval '31 s'");
  }

  @Test
  void shouldRemoveOnlyParticipantsThatNoGatewayRenews() {
    runFor(40);
    calls.join(ann);
    calls.join(bob);
    disconnectAll();
    calls.store.renewParticipants(List.of(session(bob), "unknown"));

    expiry.runOnce();

    assertThat(calls.sessions()).containsExactly(session(bob));
  }

  @Test
  void shouldLetParticipantsReconnectAfterStartupAndAfterAnOutage() {
    calls.join(ann);
    disconnectAll();
    runFor(30);
    now = now.plusSeconds(600);
    runFor(30);
    expect(200, bob.get(calls.path("/call")));

    runFor(10);

    assertThat(calls.latest().state()).isEqualTo(Call.State.ENDED);
  }

  @Test
  void shouldLetParticipantsReconnectAfterASlowStartup() {
    calls.join(ann);
    disconnectAll();
    hasStarted = false;
    runFor(60);
    hasStarted = true;
    runFor(30);
    expect(200, bob.get(calls.path("/call")));

    runFor(5);

    assertThat(calls.latest().state()).isEqualTo(Call.State.ENDED);
  }

  @Test
  void shouldEndTheDurationAtTheLastConnection() {
    calls.join(ann);
    calls.join(bob);
    calls.execute("UPDATE calls SET active_at = '2020-01-01 12:00:00Z'");
    calls.execute("UPDATE call_participants SET seen_at = '2020-01-01 12:01:30Z'");

    runFor(40);

    assertThat(calls.store.listEnded(calls.room, 10))
        .map(CallStore.Ended::summary)
        .containsExactly(new MessageExtras.Call(90, List.of(ann.userId(), bob.userId()), false));
  }

  @Test
  void shouldStopRingingAfter45SecondsAndKeepTheCall() {
    calls.join(ann);
    calls.execute("UPDATE calls SET started_at = now() - interval '46 s'");

    runFor(10);

    assertThat(calls.published).map(call -> call.ringing().size()).containsExactly(2, 0);
    assertThat(calls.latest().state()).isEqualTo(Call.State.RINGING);
  }

  @Test
  void shouldStopRingingForAMemberWhoLeavesOrBlocksTheCaller() {
    calls.join(ann);
    expect(204, bob.post(calls.path("/leave")));
    expiry.runOnce();
    expect(204, owner.put("/blocks/" + ann.id(), ""));
    expiry.runOnce();

    assertThat(calls.published).map(call -> call.ringing().size()).containsExactly(2, 1, 0);
  }

  @Test
  void shouldRemoveAMemberWhoWasRemovedAndAddedAgain() {
    calls.join(ann);
    calls.join(bob);
    expect(204, owner.delete(calls.path("/members/" + ann.id())));
    expect(204, owner.put(calls.path("/members/" + ann.id()), Map.of("role", "member")));

    assertThat(bob.get(calls.path("/call")).fieldValues("participants", "user_id"))
        .containsExactly(bob.id());
  }

  @ParameterizedTest
  @ValueSource(strings = {"removed", "deactivated", "deleted"})
  void shouldPostAsAStarterWhoIsGone(String how) {
    calls.join(ann);
    calls.join(bob);
    switch (how) {
      case "removed" -> expect(204, owner.delete(calls.path("/members/" + ann.id())));
      case "deactivated" -> api.updateUser(ann, "deactivated", true);
      default -> expect(204, api.admin().delete("/admin/users/" + ann.id()));
    }

    expiry.runOnce();
    assertThat(calls.sessions()).containsExactly(session(bob));
    calls.leave(bob);

    assertThat(calls.history()).map(Message::userId).containsExactly(ann.userId());
  }

  @Test
  void shouldEndAndRejectCallsAfterABlockInADirectRoom() {
    calls.room = api.createDirectRoom(ann, bob);
    calls.join(ann);
    expect(204, bob.put("/blocks/" + ann.id(), ""));

    expect(403, calls.tryJoin(bob, Map.of()));
    expect(403, calls.tryJoin(ann, Map.of()));
    assertThat(calls.latest().state()).isEqualTo(Call.State.ENDED);
  }

  @Test
  void shouldEndAndRejectCallsInAnArchivedRoom() {
    calls.join(ann);
    expect(200, api.admin().patch("/admin" + calls.path(""), Map.of("archived", true)));

    expiry.runOnce();

    assertThat(calls.latest().state()).isEqualTo(Call.State.ENDED);
    expect(403, calls.tryJoin(owner, Map.of()));
  }

  @Test
  void shouldEndTheCallOfADeletedRoom() {
    calls.join(ann);
    expect(204, owner.delete(calls.path("")));

    expiry.runOnce();

    assertThat(calls.latest().state()).isEqualTo(Call.State.ENDED);
  }
}
