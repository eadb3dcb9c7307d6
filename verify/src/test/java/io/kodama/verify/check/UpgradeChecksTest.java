package io.kodama.verify.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.verify.history.Event;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class UpgradeChecksTest {

  private static final String TEXT = "{'content':'Lunch?'}";
  private static final String POLL = "{'content':'Lunch?','poll':{'options':[{'count':1}]}}";
  private static final String GATE = "not_allowed: Polls are off until all servers are upgraded.";
  private static final Event UPGRADE = new Event.Fault(0, Event.UPGRADE, "worker-1", true);

  @Test
  void shouldAcceptPollThatIsGatedAndThenIntact() throws IOException {
    assertThat(
            violations(gated(GATE), UPGRADE, gated(GATE), expected(POLL), gated(""), stored(POLL)))
        .isEmpty();
  }

  @Test
  void shouldDetectPollStoredAsText() throws IOException {
    assertThat(violations(expected(POLL), stored(TEXT)))
        .containsExactly("poll was stored with a wrong or missing 'poll'");
  }

  @Test
  void shouldDetectPollDeliveredAsText() throws IOException {
    assertThat(
            violations(
                expected(POLL),
                stored(POLL),
                new Event.Observed(0, "gateway-1", "key", json(TEXT))))
        .containsExactly("poll reached gateway-1 with a wrong or missing 'poll'");
  }

  @Test
  void shouldDetectLostChange() throws IOException {
    for (String change :
        List.of(
            POLL.replace('1', '2'),
            "{'pinned_at':'*'}",
            "{'poll':null}",
            "{'poll':{'options':[]}}")) {
      assertThat(violations(expected(POLL), expected(change), stored(POLL))).as(change).hasSize(1);
    }
  }

  @Test
  void shouldDetectLossAndDuplication() throws IOException {
    assertThat(violations(expected(POLL))).containsExactly("poll was stored 0 times");
    assertThat(violations(expected(POLL), stored(POLL), stored(POLL)))
        .containsExactly("poll was stored 2 times");
  }

  @Test
  void shouldDetectRejectedMessageInHistory() throws IOException {
    assertThat(violations(gated(GATE), stored(TEXT))).contains("a rejected message was stored");
  }

  @Test
  void shouldDetectFeatureThatTurnsOnEarlyOrNever() {
    assertThat(violations(UPGRADE, gated(""), UPGRADE))
        .containsExactly("poll was accepted while an old server ran");
    assertThat(violations(UPGRADE, gated(GATE))).containsExactly("poll was still off at the end");
  }

  @Test
  void shouldDetectUnclearErrorAndNeedlessGate() {
    assertThat(
            violations(
                gated("not_allowed: Forbidden"),
                new Event.SampleResult(0, "text", "key", false, GATE)))
        .containsExactly("poll got an unexpected error", "text got an unexpected error");
  }

  private static Event gated(String rejection) {
    return new Event.SampleResult(0, "poll", "key", true, rejection);
  }

  private static Event expected(String fields) throws IOException {
    return new Event.Expected(0, "poll", "key", json(fields));
  }

  private static Event stored(String message) throws IOException {
    return new Event.Observed(0, Event.FRESH, "key", json(message));
  }

  private static JsonNode json(String text) throws IOException {
    return new ObjectMapper().readTree(text.replace('\'', '"'));
  }

  private static List<String> violations(Event... events) {
    return HistoryChecker.checkUpgrade(
            sink -> IntStream.range(0, events.length).forEach(i -> sink.accept(events[i], i + 1L)))
        .stream()
        .flatMap(verdict -> verdict.examples().stream())
        .map(Violation::description)
        .toList();
  }
}
