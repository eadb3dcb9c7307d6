package io.kodama.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests that the data of a signal passes the parser and the encoder unchanged. */
class CallFramesTest {

  private static String signal(String data) {
    return "{\"data\": " + data + " ,\"type\":\"signal\",\"call_id\":\"8\",\"to\":\"a:2\"}";
  }

  private static ClientFrame parse(String text) {
    return ClientFrameParser.parse(text.getBytes(StandardCharsets.UTF_8));
  }

  private static void assertRelayed(String frame, String data) {
    ClientFrame.Signal signal = (ClientFrame.Signal) parse(frame);
    assertThat(CallFrames.signal(8, "a:1", signal.data()))
        .asString(StandardCharsets.UTF_8)
        .isEqualTo(
            "{\"type\":\"signal\",\"call_id\":\"8\",\"from\":\"a:1\",\"data\":" + data + "}");
  }

  @Test
  void shouldRelayAnyJsonValue() {
    Random random = new Random(43);
    for (int i = 0; i < 500; i++) {
      String data = value(random, 4);
      assertRelayed(signal(data.replace(",", "\n,\t")), data);
    }
  }

  private static String value(Random random, int depth) {
    List<String> scalars =
        List.of(
            "null",
            "false",
            "-0.10E+400",
            "9".repeat(60),
            "{}",
            "\"\"",
            "\"満開 🌸\"",
            "\"\\ud800\\u0000\\\" \\\\\"");
    return switch (depth == 0 ? 0 : random.nextInt(3)) {
      case 0 -> scalars.get(random.nextInt(scalars.size()));
      case 1 -> "[%s,%s]".formatted(value(random, depth - 1), value(random, depth - 1));
      default ->
          "{\"0\":%s,\"%d\":%s}"
              .formatted(value(random, depth - 1), random.nextInt(3), value(random, depth - 1));
    };
  }

  @Test
  void shouldRelayDeepAndLongValues() {
    for (String data :
        List.of("[".repeat(999) + "]".repeat(999), "\"" + "🌸a".repeat(13_000) + "\"")) {
      assertRelayed(signal(data), data);
    }
  }

  @Test
  void shouldSkipAByteOrderMark() {
    assertRelayed("\ufeff" + signal("[1]"), "[1]");
  }

  @Test
  void shouldRejectOtherEncodings() {
    assertThat(ClientFrameParser.parse(signal("1").getBytes(StandardCharsets.UTF_16LE)))
        .isInstanceOf(ClientFrame.Malformed.class);
  }

  @Test
  void shouldRejectDuplicateKeysInOtherFrames() {
    assertThat(parse("{\"type\":\"ping\",\"data\":{\"a\":1,\"a\":2}}"))
        .isInstanceOf(ClientFrame.Malformed.class);
  }
}
