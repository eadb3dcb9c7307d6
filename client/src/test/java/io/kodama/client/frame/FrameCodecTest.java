package io.kodama.client.frame;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.client.fake.WireJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class FrameCodecTest {

  private static final Instant TIME = Instant.parse("2026-01-02T03:04:05.678Z");
  private static final String MESSAGE =
      "\"room_id\":\"r\",\"seq\":7,\"message_id\":\"70\",\"user_id\":\"u\",\"client_id\":\"c\","
          + "\"content\":\"こだま 🌲\\n\",\"message_type\":\"text\","
          + "\"timestamp\":\"2026-01-02T03:04:05.678Z\"";
  private static final Message PARSED =
      new Message("r", 7, "70", "u", "c", "こだま 🌲\n", "text", TIME);

  private final FrameCodec codec = new FrameCodec();

  static Stream<Arguments> clientFrames() {
    return Stream.of(
        Arguments.of(
            new ClientFrame.Hello("t", "d", true),
            "{\"type\":\"hello\",\"token\":\"t\",\"device_id\":\"d\",\"batch\":true}"),
        Arguments.of(
            new ClientFrame.Send("c", "r", "a \"quoted\" 木霊\u0001", "text"),
            "{\"type\":\"send\",\"client_id\":\"c\",\"room_id\":\"r\","
                + "\"content\":\"a \\\"quoted\\\" 木霊\\u0001\",\"message_type\":\"text\"}"),
        Arguments.of(
            new ClientFrame.Sync("r", 9_007_199_254_740_993L, 200),
            "{\"type\":\"sync\",\"room_id\":\"r\",\"after_seq\":9007199254740993,\"limit\":200}"),
        Arguments.of(
            new ClientFrame.Read("r", 5), "{\"type\":\"read\",\"room_id\":\"r\",\"seq\":5}"),
        Arguments.of(
            new ClientFrame.Delivered("r", 5),
            "{\"type\":\"delivered\",\"room_id\":\"r\",\"seq\":5}"),
        Arguments.of(
            new ClientFrame.Typing("r", false),
            "{\"type\":\"typing\",\"room_id\":\"r\",\"is_typing\":false}"),
        Arguments.of(
            new ClientFrame.WatchPresence(List.of("1", "2")),
            "{\"type\":\"watch_presence\",\"user_ids\":[\"1\",\"2\"]}"),
        Arguments.of(new ClientFrame.Ping(), "{\"type\":\"ping\"}"));
  }

  @ParameterizedTest
  @MethodSource("clientFrames")
  void shouldEncodeEachClientFrame(ClientFrame frame, String json) throws IOException {
    ObjectMapper mapper = new ObjectMapper();

    assertThat(mapper.readTree(codec.encode(frame))).isEqualTo(mapper.readTree(json));
    assertThat(WireJson.readFrame(codec.encode(frame))).isEqualTo(frame);
    assertThat(new String(codec.encodeUtf8(frame), StandardCharsets.UTF_8))
        .isEqualTo(codec.encode(frame))
        .doesNotContain("\n");
  }

  static Stream<Arguments> serverFrames() {
    return Stream.of(
        Arguments.of(
            "{\"type\":\"welcome\",\"user_id\":\"u\",\"device_id\":\"d\",\"session_id\":\"s\","
                + "\"server_id\":\"n\",\"heartbeat_ms\":25000,\"max_content\":4000,"
                + "\"rooms\":[{\"room_id\":\"a\",\"last_seq\":5,\"read_seq\":3},"
                + "{\"room_id\":\"b\",\"last_seq\":0}],\"more_rooms\":true}",
            new ServerFrame.Welcome(
                "u",
                "d",
                "s",
                "n",
                25_000,
                4000,
                List.of(
                    new ServerFrame.RoomPosition("a", 5, 3),
                    new ServerFrame.RoomPosition("b", 0, 0)),
                true)),
        Arguments.of(
            "{\"type\":\"ack\",\"client_id\":\"c\",\"timestamp\":\"2026-01-02T03:04:05.678Z\"}",
            new ServerFrame.Ack("c", TIME)),
        Arguments.of("{\"type\":\"message\"," + MESSAGE + "}", new ServerFrame.Live(PARSED)),
        Arguments.of(
            "{\"has_more\":true,\"messages\":[{"
                + MESSAGE
                + "}],\"room_id\":\"r\",\"type\":\"sync\"}",
            new ServerFrame.SyncPage("r", List.of(PARSED), true)),
        Arguments.of(
            "{\"type\":\"read\",\"room_id\":\"r\",\"user_id\":\"u\",\"seq\":4}",
            new ServerFrame.Read("r", "u", 4)),
        Arguments.of(
            "{\"type\":\"typing\",\"room_id\":\"r\",\"user_id\":\"u\",\"is_typing\":true}",
            new ServerFrame.Typing("r", "u", true)),
        Arguments.of(
            "{\"type\":\"presence\",\"user_id\":\"u\",\"status\":\"online\",\"last_seen\":null}",
            new ServerFrame.Presence("u", "online", null)),
        Arguments.of(
            "{\"type\":\"presence\",\"user_id\":\"u\",\"status\":\"offline\","
                + "\"last_seen\":\"2026-01-02T03:04:05.678Z\"}",
            new ServerFrame.Presence("u", "offline", TIME)),
        Arguments.of(
            "{\"type\":\"room\",\"room_id\":\"r\",\"change\":\"added\",\"name\":null,"
                + "\"members_count\":3,\"last_seq\":12}",
            new ServerFrame.RoomChange("r", "added", 12L)),
        Arguments.of(
            "{\"type\":\"room\",\"room_id\":\"r\",\"change\":\"deleted\"}",
            new ServerFrame.RoomChange("r", "deleted", null)),
        Arguments.of("{\"type\":\"reconnect\",\"after_ms\":1500}", new ServerFrame.Reconnect(1500)),
        Arguments.of(
            "{\"type\":\"error\",\"code\":\"busy\",\"message\":\"m\",\"client_id\":\"c\","
                + "\"retry_after_ms\":250}",
            new ServerFrame.Refusal(ErrorCode.BUSY, "busy", "m", "c", null, 250L)),
        Arguments.of(
            "{\"type\":\"error\",\"code\":\"from_the_future\",\"message\":\"m\"}",
            new ServerFrame.Refusal(ErrorCode.UNKNOWN, "from_the_future", "m", null, null, null)),
        Arguments.of(
            "{\"type\":\"pong\",\"timestamp\":\"2026-01-02T03:04:05.678Z\"}",
            new ServerFrame.Pong(TIME)),
        Arguments.of("{\"type\":\"confetti\"}", new ServerFrame.Unknown("confetti")));
  }

  @ParameterizedTest
  @MethodSource("serverFrames")
  void shouldParseEachServerFrame(String json, ServerFrame frame) {
    assertThat(parse(json)).containsExactly(frame);
    assertThat(parseBytes(json)).containsExactly(frame);
  }

  @ParameterizedTest
  @MethodSource("serverFrames")
  void shouldIgnoreUnknownFields(String json, ServerFrame frame) {
    String more =
        "{\"new\":{\"rooms\":[1],\"seq\":[[2]]},\"huge\":123456789012345678901234567890,"
            + "\"half\":0.5,\"list\":[{\"a\":[]}],"
            + json.substring(1);

    assertThat(parse(more)).containsExactly(frame);
  }

  @Test
  void shouldParseBatchedFramesInOrder() {
    List<String> all = serverFrames().map(arguments -> (String) arguments.get()[0]).toList();
    List<Object> frames = serverFrames().map(arguments -> arguments.get()[1]).toList();

    assertThat(parse(String.join("\n", all))).isEqualTo(frames);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[]",
        "7",
        "{",
        "{\"type\":7}",
        "{\"room_id\":\"r\"}",
        "{\"type\":\"ack\"}",
        "{\"type\":\"ack\",\"client_id\":\"c\",\"timestamp\":\"yesterday\"}",
        "{\"type\":\"read\",\"room_id\":\"r\",\"user_id\":\"u\",\"seq\":\"4\"}",
        "{\"type\":\"sync\",\"room_id\":\"r\",\"messages\":[7],\"has_more\":false}",
        "{\"type\":\"message\",\"room_id\":\"r\",\"seq\":1}",
        "not json"
      })
  void shouldRejectInvalidFrame(String text) {
    assertThatThrownBy(() -> parse(text)).isInstanceOf(FrameException.class);
    assertThatThrownBy(() -> parseBytes(text)).isInstanceOf(FrameException.class);
  }

  @Test
  void shouldRejectInvalidUtf8() {
    byte[] bytes = "{\"type\":\"X\"}".getBytes(StandardCharsets.UTF_8);
    bytes[9] = (byte) 0xff;

    assertThatThrownBy(() -> codec.parse(bytes, frame -> {})).isInstanceOf(FrameException.class);
  }

  @Test
  void shouldDeliverFramesBeforeInvalidOne() {
    List<ServerFrame> frames = new ArrayList<>();

    assertThatThrownBy(
            () -> codec.parse("{\"type\":\"pong\"}\n{\"type\":\"pong\"}\n{\"type\"", frames::add))
        .isInstanceOf(FrameException.class);
    assertThat(frames).hasSize(2);
  }

  @Test
  void shouldClassifyTemporaryErrors() {
    assertThat(ErrorCode.values())
        .filteredOn(ErrorCode::temporary)
        .containsExactlyInAnyOrder(
            ErrorCode.BUSY, ErrorCode.RATE_LIMITED, ErrorCode.INTERNAL, ErrorCode.UNKNOWN);
    for (String word :
        List.of(
            "bad_request",
            "not_member",
            "too_large",
            "rate_limited",
            "busy",
            "not_found",
            "internal")) {
      assertThat(ErrorCode.of(word)).hasToString(word.toUpperCase(java.util.Locale.ROOT));
    }
  }

  private List<ServerFrame> parse(String text) {
    List<ServerFrame> frames = new ArrayList<>();
    codec.parse(text, frames::add);
    return frames;
  }

  private List<ServerFrame> parseBytes(String text) {
    List<ServerFrame> frames = new ArrayList<>();
    codec.parse(text.getBytes(StandardCharsets.UTF_8), frames::add);
    return frames;
  }
}
