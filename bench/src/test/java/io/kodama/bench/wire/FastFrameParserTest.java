package io.kodama.bench.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.frame.FrameCodec;
import io.kodama.client.frame.ServerFrame;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class FastFrameParserTest {

  private final ClientIdCodec ids = new ClientIdCodec(UUID.randomUUID());
  private final FastFrameParser text = new FastFrameParser(ids, new FrameCodec());
  private final List<String> received = new ArrayList<>();

  private final FrameListener listener =
      new FrameListener() {
        @Override
        public void onUpgraded(MinimalWebSocket socket) {}

        @Override
        public void onAck(long message) {
          received.add("ack " + message);
        }

        @Override
        public void onMessage(byte[] bytes, int from, int to, long seq, long message) {
          String room = new String(bytes, from, to - from, StandardCharsets.UTF_8);
          received.add("message " + room + " " + seq + " " + message);
        }

        @Override
        public void onFrame(ServerFrame frame) {
          received.add(frame.getClass().getSimpleName());
        }

        @Override
        public void onClosed(String why) {}
      };

  private void read(String frame) {
    byte[] bytes = frame.getBytes(StandardCharsets.UTF_8);
    text.parse(bytes, bytes.length, listener);
  }

  private String message(long number, String content) {
    return """
        {"type":"message","room_id":"r1","seq":12,"message_id":"5","user_id":"u","client_id":"%s",\
        "content":"%s","message_type":"text","timestamp":"2026-01-01T00:00:00.000Z"}"""
        .formatted(ids.format(number), content);
  }

  @Test
  void shouldRoundTripClientIds() {
    assertThat(ids.parse(ids.format(123_456_789_012L))).isEqualTo(123_456_789_012L);
    assertThat(UUID.fromString(ids.format(7)).toString()).isEqualTo(ids.format(7));
    assertThat(ids.parse(UUID.randomUUID().toString())).isNegative();
    assertThat(ids.parse("short")).isNegative();
  }

  @Test
  void shouldParseSeveralObjectsInOneFrame() {
    read(
        "{\"type\":\"ack\",\"client_id\":\"%s\",\"timestamp\":\"2026-01-01T00:00:00.000Z\"}\n"
                .formatted(ids.format(3))
            + message(4, "hello")
            + "\n{\"type\":\"pong\",\"timestamp\":\"2026-01-01T00:00:00.000Z\"}");

    assertThat(received).containsExactly("ack 3", "message r1 12 4", "Pong");
  }

  @Test
  void shouldNotParseContentAsField() {
    read(message(4, "\\\"client_id\\\":\\\"" + ids.format(9) + "\\\""));

    assertThat(received).containsExactly("message r1 12 4");
  }

  @Test
  void shouldFallBackToCodecForDifferentFieldOrder() {
    read(
        """
        {"type":"message","seq":12,"room_id":"r1","message_id":"5","user_id":"u","client_id":"%s",\
        "content":"x","timestamp":"2026-01-01T00:00:00.000Z"}"""
            .formatted(ids.format(4)));

    assertThat(received).containsExactly("Live");
  }

  @Test
  void shouldReportMessagesFromOtherRunsAsUnknown() {
    read(message(4, "x").replace(ids.format(4), UUID.randomUUID().toString()));

    assertThat(received).containsExactly("message r1 12 -1");
  }
}
