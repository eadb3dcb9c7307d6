package io.kodama.client.frame;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.client.fake.WireExamples;
import io.kodama.client.fake.WireJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies the frames of calls, including their examples in {@code docs/wire}. */
class CallFramesTest {

  private final FrameCodec codec = new FrameCodec();

  static Stream<JsonNode> clientFrames() {
    return examples("client-frames.json");
  }

  static Stream<JsonNode> serverFrames() {
    return examples("server-frames.json");
  }

  static Stream<String> unusualData() {
    return Stream.of(
        "null",
        "1e9999999999",
        "[-0,1.10,{\"a\":1,\"a\":2}]",
        "9".repeat(1_000),
        "[".repeat(999) + "]".repeat(999));
  }

  @ParameterizedTest
  @MethodSource("clientFrames")
  void shouldEncodeExample(JsonNode frame) {
    byte[] encoded =
        codec.encodeSignal(
            frame.get("call_id").textValue(),
            frame.get("to").textValue(),
            frame.get("data").toPrettyString());

    assertThat(encoded).asString(UTF_8).isEqualTo(frame.toString());
  }

  @ParameterizedTest
  @MethodSource("serverFrames")
  void shouldParseExample(ObjectNode frame) {
    ObjectNode expected = frame.deepCopy();
    if (frame.has("data")) {
      expected.put("data", frame.get("data").toString());
    }

    assertThat(WireExamples.differences(expected, parse(frame.toString()), Set.of())).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("unusualData")
  void shouldDeliverDataUnchanged(String data) {
    JsonNode signal =
        parse("{\"type\":\"signal\",\"data\":" + data + ",\"call_id\":\"1\",\"from\":\"a\"}");

    assertThat(signal.get("data").textValue()).isEqualTo(data);
  }

  /** Returns the arguments of the frame's callback as JSON. */
  private JsonNode parse(String frame) {
    List<JsonNode> parsed = new ArrayList<>();
    codec.parsePosts(
        frame.getBytes(UTF_8),
        new FrameHandler() {
          @Override
          public void onCall(RoomCall call) {
            parsed.add(WireJson.typed("call", call));
          }

          @Override
          public void onCallDeclined(RoomCall call, List<String> userIds) {
            userIds.forEach(((ObjectNode) parsed.getFirst()).putArray("declined_by")::add);
          }

          @Override
          public void onSignal(CallSignal signal) {
            parsed.add(WireJson.typed("signal", signal));
          }

          @Override
          public void onSignalRefused(
              String callId, @Nullable String to, ServerFrame.Refusal rejection) {
            parsed.add(WireJson.writeFrame(rejection).put("call_id", callId).put("to", to));
          }
        });
    return parsed.getFirst();
  }

  private static Stream<JsonNode> examples(String file) {
    return WireExamples.of(file)
        .map(example -> example.path("frame"))
        .filter(frame -> frame.has("call_id"));
  }
}
