package io.kodama.verify.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.verify.history.Event;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RequestCheckTest {

  private static Event change(String user, String action, int status, int tries) {
    return new Event.RequestChange(0, 0, 0, user, action, status, tries);
  }

  static Event outcome(long at, String status, Map<String, String> parts, String... owedBy) {
    ObjectNode request = JsonNodeFactory.instance.objectNode().put("status", status);
    parts.forEach(
        (user, part) ->
            request
                .withArrayProperty("assignees")
                .addObject()
                .put("user_id", user)
                .put("status", part));
    return new Event.RequestOutcome(at, 0, request, List.of(owedBy), status.equals("open"));
  }

  private static long violations(Event... events) {
    RequestCheck check = new RequestCheck();
    for (int i = 0; i < events.length; i++) {
      check.accept(events[i], i + 1);
    }
    return check.verdict().violations();
  }

  @Test
  void shouldLetAReassignmentDropAFinishedPartButNoDecision() {
    Event reassigned = change("c", Event.ASSIGN, 200, 1);
    Event outcome = outcome(0, "open", Map.of("a", "open", "c", "open"), "a", "c");

    assertThat(violations(change("b", "done", 200, 1), reassigned, outcome)).isZero();
    assertThat(violations(change("b", "approved", 200, 1), reassigned, outcome)).isOne();
    assertThat(violations(change("b", "done", 200, 1), outcome)).isOne();
  }

  @Test
  void shouldFindALostResponseOrReassignment() {
    Event outcome = outcome(0, "open", Map.of("a", "open"), "a");

    assertThat(violations(change("a", "done", 200, 3), outcome)).isOne();
    assertThat(violations(change("c", Event.ASSIGN, 200, 1), outcome)).isOne();
  }

  @Test
  void shouldFindARejectedChangeThatWasAppliedUnlessItWasRetried() {
    Event outcome = outcome(0, "declined", Map.of("a", "declined", "b", "open"));

    assertThat(violations(change("a", "declined", 409, 1), outcome)).isOne();
    assertThat(violations(change("a", "declined", 409, 2), outcome)).isZero();
  }

  @Test
  void shouldCountOnlyRequestsWhoseReassignmentOverlapsAResponse() {
    RequestCheck check = new RequestCheck();
    for (long responseEnd : List.of(9L, 11L)) {
      check.accept(new Event.RequestChange(responseEnd, 0, 0, "a", "done", 200, 1), 1);
      check.accept(new Event.RequestChange(20, 10, 0, "c", Event.ASSIGN, 200, 1), 2);
      check.accept(outcome(30, "open", Map.of("a", "done", "c", "open"), "c"), 3);
    }

    assertThat(check.verdict().checked()).isEqualTo(2);
    assertThat(check.verdict().note()).isEqualTo("1 with a response during the reassignment");
  }

  @Test
  void shouldFindAWrongStatusOrList() {
    assertThat(violations(outcome(0, "approved", Map.of("a", "declined")))).isOne();
    assertThat(violations(outcome(0, "open", Map.of("a", "open")))).isOne();
    assertThat(violations(outcome(0, "done", Map.of("a", "done"), "a"))).isOne();
  }
}
