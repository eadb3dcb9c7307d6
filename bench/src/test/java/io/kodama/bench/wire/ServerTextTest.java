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
class ServerTextTest {

  private final MessageIds ids = new MessageIds(UUID.randomUUID());
  private final ServerText text = new ServerText(ids, new FrameCodec());
  private final List<String> heard = new ArrayList<>();

  private final FrameListener listener =
      new FrameListener() {
        @Override
        public void upgraded(LeanSocket socket) {}

        @Override
        public void acked(long message) {
          heard.add("ack " + message);
        }

        @Override
        public void delivered(byte[] bytes, int from, int to, long seq, long message) {
          String room = new String(bytes, from, to - from, StandardCharsets.UTF_8);
          heard.add("message " + room + " " + seq + " " + message);
        }

        @Override
        public void heard(ServerFrame frame) {
          heard.add(frame.getClass().getSimpleName());
        }

        @Override
        public void closed(String why) {}
      };

  private void read(String frame) {
    byte[] bytes = frame.getBytes(StandardCharsets.UTF_8);
    text.read(bytes, bytes.length, listener);
  }

  private String message(long number, String content) {
    return """
        {"type":"message","room_id":"r1","seq":12,"message_id":"5","user_id":"u","client_id":"%s",\
        "content":"%s","message_type":"text","timestamp":"2026-01-01T00:00:00.000Z"}"""
        .formatted(ids.text(number), content);
  }

  @Test
  void shouldNumberWhatItNamed() {
    assertThat(ids.number(ids.text(123_456_789_012L))).isEqualTo(123_456_789_012L);
    assertThat(UUID.fromString(ids.text(7)).toString()).isEqualTo(ids.text(7));
    assertThat(ids.number(UUID.randomUUID().toString())).isNegative();
    assertThat(ids.number("short")).isNegative();
  }

  @Test
  void shouldReadSeveralFramesOfOneText() {
    read(
        "{\"type\":\"ack\",\"client_id\":\"%s\",\"timestamp\":\"2026-01-01T00:00:00.000Z\"}\n"
                .formatted(ids.text(3))
            + message(4, "hello")
            + "\n{\"type\":\"pong\",\"timestamp\":\"2026-01-01T00:00:00.000Z\"}");

    assertThat(heard).containsExactly("ack 3", "message r1 12 4", "Pong");
  }

  @Test
  void shouldNotTakeContentForAField() {
    read(message(4, "\\\"client_id\\\":\\\"" + ids.text(9) + "\\\""));

    assertThat(heard).containsExactly("message r1 12 4");
  }

  @Test
  void shouldLeaveFieldsInAnotherOrderToTheCodec() {
    read(
        """
        {"type":"message","seq":12,"room_id":"r1","message_id":"5","user_id":"u","client_id":"%s",\
        "content":"x","timestamp":"2026-01-01T00:00:00.000Z"}"""
            .formatted(ids.text(4)));

    assertThat(heard).containsExactly("Live");
  }

  @Test
  void shouldTellMessagesOfOthersFromItsOwn() {
    read(message(4, "x").replace(ids.text(4), UUID.randomUUID().toString()));

    assertThat(heard).containsExactly("message r1 12 -1");
  }
}
