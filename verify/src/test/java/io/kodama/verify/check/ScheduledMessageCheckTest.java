package io.kodama.verify.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.verify.history.Event;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class ScheduledMessageCheckTest {

  private static final long DUE = 100;
  private static final Event CREATED = result("POST", 201, 1);
  private static final Event ORIGINAL = new Event.ScheduledSeen(DUE, 7, false);
  private static final Event EDITED = new Event.ScheduledSeen(DUE, 7, true);

  private static Event result(String method, int status, int tries) {
    return new Event.ScheduleResult(1, 7, method, status, tries);
  }

  private static List<String> violations(Event... events) {
    ScheduledMessageCheck check = new ScheduledMessageCheck();
    check.accept(new Event.Schedule(0, 7, DUE), 1);
    for (int i = 0; i < events.length; i++) {
      check.accept(events[i], i + 2L);
    }
    return check.verdict().examples().stream()
        .map(violation -> violation.description().replace("scheduled message 7 ", ""))
        .toList();
  }

  @Test
  void shouldAcceptEitherWinnerOfARace() {
    assertThat(violations(CREATED, result("DELETE", 204, 1))).isEmpty();
    assertThat(violations(CREATED, result("DELETE", 409, 1), ORIGINAL)).isEmpty();
    assertThat(violations(CREATED, result("PATCH", 200, 1), EDITED)).isEmpty();
    assertThat(violations(CREATED, result("PATCH", 409, 1), ORIGINAL)).isEmpty();
  }

  @Test
  void shouldAcceptEitherOutcomeOfARejectedRetry() {
    assertThat(violations(result("POST", 422, 2))).isEmpty();
    assertThat(violations(result("POST", 422, 2), ORIGINAL)).isEmpty();
    assertThat(violations(CREATED, result("PATCH", 409, 2), ORIGINAL)).isEmpty();
    assertThat(violations(CREATED, result("PATCH", 409, 2), EDITED)).isEmpty();
  }

  @Test
  void shouldDetectLoss() {
    assertThat(violations(CREATED)).containsExactly("never appeared");
    assertThat(violations(CREATED, result("DELETE", 409, 2))).containsExactly("never appeared");
  }

  @Test
  void shouldDetectDuplicate() {
    assertThat(violations(CREATED, ORIGINAL, ORIGINAL)).containsExactly("appeared more than once");
  }

  @Test
  void shouldDetectEarlyMessage() {
    assertThat(violations(CREATED, new Event.ScheduledSeen(DUE - 1, 7, false)))
        .containsExactly("appeared early");
  }

  @Test
  void shouldDetectCancelledOrRejectedMessage() {
    assertThat(violations(CREATED, ORIGINAL, result("DELETE", 204, 1)))
        .containsExactly("appeared although it was cancelled");
    assertThat(violations(result("POST", 422, 1), ORIGINAL))
        .containsExactly("appeared although it was not accepted");
  }

  @Test
  void shouldDetectWrongText() {
    assertThat(violations(CREATED, result("PATCH", 200, 1), ORIGINAL))
        .containsExactly("appeared with the wrong text");
    assertThat(violations(CREATED, result("PATCH", 409, 1), EDITED))
        .containsExactly("appeared with the wrong text");
  }
}
