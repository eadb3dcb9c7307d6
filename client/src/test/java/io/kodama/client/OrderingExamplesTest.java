package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.client.fake.WireExamples;
import io.kodama.client.frame.Message;
import io.kodama.client.frame.Post;
import io.kodama.client.frame.PostPage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies message ordering against the scenarios in {@code docs/wire}. */
class OrderingExamplesTest {

  private static final String ROOM = "18236051738700";

  private final List<Long> syncRequests = new ArrayList<>();
  private final MessageSequencer sequencer =
      new MessageSequencer(
          Start.LATEST,
          100,
          new MemoryCursors(),
          (roomId, afterSeq, failures, notBefore) -> syncRequests.add(afterSeq));

  static Stream<JsonNode> scenarios() {
    return WireExamples.of("ordering.json");
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void shouldDeliverMessagesAsScenarioSpecifies(JsonNode scenario) {
    for (JsonNode step : scenario.get("steps")) {
      syncRequests.clear();

      List<Post> shown = applyStep(step);

      assertThat(shown).as(step.toString()).extracting(Post::seq).isEqualTo(seqs(step, "shows"));
      assertThat(syncRequests).as(step.toString()).isEqualTo(seqs(step, "asks"));
    }
  }

  private List<Post> applyStep(JsonNode step) {
    if (step.has("message")) {
      return sequencer.onLiveMessage(message(step.get("message").longValue()));
    }
    if (step.has("sync")) {
      List<Post> page = seqs(step, "sync").stream().map(OrderingExamplesTest::message).toList();
      return sequencer.onPage(
          ROOM, new PostPage(page, 0, step.path("more").asBoolean(), false, false));
    }
    if (step.has("welcome")) {
      boolean goesOn = sequencer.resume(ROOM, step.get("welcome").longValue());
      assertThat(goesOn).as(step.toString()).isNotEqualTo(step.path("restored").asBoolean());
    } else if (step.has("renewed")) {
      sequencer.updateLatestSeq(ROOM, step.get("renewed").longValue());
    } else if (step.has("lost")) {
      sequencer.onDisconnected();
    } else if (step.has("left")) {
      sequencer.leave(ROOM);
    } else {
      throw new AssertionError("unknown step " + step);
    }
    return List.of();
  }

  /** Reads a field that holds one number or an array, or is absent. */
  private static List<Long> seqs(JsonNode step, String name) {
    List<Long> seqs = new ArrayList<>();
    JsonNode value = step.path(name);
    if (value.isNumber()) {
      seqs.add(value.longValue());
    }
    value.forEach(seq -> seqs.add(seq.longValue()));
    return seqs;
  }

  private static Post message(long seq) {
    return Post.of(new Message(ROOM, seq, "1", "u", "c", "text", "text", Instant.EPOCH)).build();
  }
}
