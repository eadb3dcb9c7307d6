package io.kodama.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.SeededProperty;
import io.kodama.client.frame.FrameCodec;
import io.kodama.client.frame.ServerFrame;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Checks that each side reads what the other writes, for any message content. */
class WireRoundTripTest {

  private final FrameCodec client = new FrameCodec();

  /** Returns random content with every kind of character that a message may contain. */
  private static String randomContent(Random random) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(60); i >= 0; i--) {
      int c = random.nextInt(4) == 0 ? 1 + random.nextInt(0x10FFFF) : 1 + random.nextInt(300);
      text.appendCodePoint(c >= 0xD800 && c < 0xE000 ? '"' : c);
    }
    return text.toString();
  }

  @Test
  void shouldReadWhatAClientWrites() {
    SeededProperty.check(
        random -> {
          String id = new UUID(random.nextLong(), random.nextLong()).toString();
          String content = randomContent(random);
          RoomId room = new RoomId(1 + random.nextLong(Long.MAX_VALUE));

          byte[] sent =
              client.encodeUtf8(
                  new io.kodama.client.frame.ClientFrame.Send(
                      id, room.toString(), content, "text"));

          assertThat(ClientFrameParser.parse(sent))
              .isInstanceOfSatisfying(
                  ClientFrame.Send.class,
                  send -> {
                    assertThat(send.clientId()).hasToString(id);
                    assertThat(send.roomId()).contains(room);
                    assertThat(send.content()).isEqualTo(content);
                  });
        });
  }

  @Test
  void shouldWriteWhatAClientReads() {
    SeededProperty.check(
        random -> {
          Message message =
              new Message(
                  new RoomId(1 + random.nextLong(Long.MAX_VALUE)),
                  random.nextLong(Long.MAX_VALUE),
                  new MessageId(random.nextLong(Long.MAX_VALUE)),
                  new UserId(1 + random.nextLong(Long.MAX_VALUE)),
                  new UUID(random.nextLong(), random.nextLong()),
                  "text",
                  randomContent(random),
                  Instant.ofEpochMilli(random.nextLong(4_000_000_000_000L)));
          List<ServerFrame> read = new ArrayList<>();

          client.parse(ServerFrames.message(message), read::add);

          assertThat(read)
              .singleElement()
              .isInstanceOfSatisfying(
                  ServerFrame.Live.class,
                  live -> {
                    assertThat(live.message().roomId()).isEqualTo(message.roomId().toString());
                    assertThat(live.message().seq()).isEqualTo(message.seq());
                    assertThat(live.message().content()).isEqualTo(message.content());
                    assertThat(live.message().clientId()).isEqualTo(message.clientId().toString());
                    assertThat(live.message().timestamp()).isEqualTo(message.timestamp());
                  });
        });
  }
}
