package io.kodama.bench.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.client.frame.FrameCodec;
import io.kodama.client.frame.ServerFrame;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Verifies that the fast paths that bypass the codec agree with the examples in {@code docs/wire}.
 */
@Tag("system")
class WireExamplesTest {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final ClientIdCodec ids = new ClientIdCodec(UUID.randomUUID());
  private final FrameCodec codec = new FrameCodec();

  private static Stream<JsonNode> examples(String file) throws IOException {
    JsonNode cases = JSON.readTree(Path.of("..", "docs", "wire", file).toFile());
    return StreamSupport.stream(cases.spliterator(), false);
  }

  /**
   * Returns the server frames, except the opt-in types that the load generator does not request.
   */
  static Stream<JsonNode> serverFrames() throws IOException {
    return examples("server-frames.json")
        .filter(
            example ->
                !Set.of(
                        "changes",
                        "unread",
                        "people",
                        "mention",
                        "state",
                        "sidebar",
                        "epoch",
                        "event",
                        "call",
                        "signal",
                        "head",
                        "ephemeral")
                    .contains(example.path("frame").path("type").asText()));
  }

  /** Returns plain messages, the only kind that the load generator sends. */
  static Stream<JsonNode> sends() throws IOException {
    return examples("client-frames.json")
        .map(example -> example.path("frame"))
        .filter(frame -> frame.path("type").asText().equals("send"))
        .filter(
            frame ->
                Stream.of(
                        "quote_seq",
                        "thread_seq",
                        "file_ids",
                        "poll",
                        "forward",
                        "data",
                        "request",
                        "note")
                    .noneMatch(frame::has));
  }

  /** Records the frame fields that the load generator uses. */
  private static final class RecordingListener implements FrameListener {
    final List<String> received = new ArrayList<>();

    @Override
    public void onUpgraded(MinimalWebSocket socket) {}

    @Override
    public void onAck(long message) {
      received.add("ack");
    }

    @Override
    public void onMessage(byte[] text, int roomFrom, int roomTo, long seq, long message) {
      String room = new String(text, roomFrom, roomTo - roomFrom, StandardCharsets.UTF_8);
      received.add("message " + room + " " + seq);
    }

    @Override
    public void onFrame(ServerFrame frame) {
      switch (frame) {
        case ServerFrame.Ack _ -> received.add("ack");
        case ServerFrame.Live(var message) ->
            received.add("message " + message.roomId() + " " + message.seq());
        case ServerFrame.Unknown _ -> {}
        default -> received.add("another");
      }
    }

    @Override
    public void onClosed(String why) {}
  }

  private static String describe(JsonNode frame) {
    return switch (frame.get("type").textValue()) {
      case "ack" -> "ack";
      case "message" -> "message " + frame.get("room_id").textValue() + " " + frame.get("seq");
      default -> "another";
    };
  }

  @ParameterizedTest
  @MethodSource("serverFrames")
  void shouldParseServerFrameExamples(JsonNode example) {
    String text =
        example.has("text") ? example.get("text").textValue() : example.get("frame").toString();
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    RecordingListener listener = new RecordingListener();

    new FastFrameParser(ids, codec).parse(bytes, bytes.length, listener);

    List<String> expected = new ArrayList<>();
    if (example.has("means")) {
      example.get("means").forEach(frame -> expected.add(describe(frame)));
    } else {
      expected.add(describe(example.get("frame")));
    }
    assertThat(listener.received).isEqualTo(expected);
  }

  @ParameterizedTest
  @MethodSource("sends")
  void shouldEncodeSendLikeTheClient(JsonNode frame) throws IOException {
    SendTemplate template =
        new SendTemplate(
            ids, codec, frame.get("room_id").textValue(), frame.get("content").textValue());
    ByteBuf written = Unpooled.buffer(template.length());

    template.write(7, written);

    ObjectNode expected = frame.deepCopy();
    expected.put("client_id", ids.format(7)).put("message_type", "text");
    assertThat(JSON.readTree(written.toString(StandardCharsets.UTF_8))).isEqualTo(expected);
  }
}
