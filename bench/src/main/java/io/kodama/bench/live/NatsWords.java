package io.kodama.bench.live;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The NATS client protocol: text lines, with a payload after each {@code MSG} line. */
final class NatsWords implements Words {

  private static final String DATA = "x".repeat(LiveClient.DATA_BYTES);

  private final int[] watched;

  /**
   * @param watched the numbers of the rooms to watch
   */
  NatsWords(int... watched) {
    this.watched = watched.clone();
  }

  @Override
  public String path() {
    return "/";
  }

  @Override
  public @Nullable String protocol() {
    return null;
  }

  @Override
  public void begin(LiveClient client) {
    StringBuilder text = new StringBuilder("CONNECT {\"verbose\":false,\"pedantic\":false}\r\n");
    for (int room : watched) {
      text.append("SUB r.").append(room).append(' ').append(room + 1).append("\r\n");
    }
    text.append("PING\r\n");
    client.say(out -> out.writeCharSequence(text, StandardCharsets.US_ASCII));
  }

  @Override
  public void hear(LiveClient client, ByteBuf in) {
    int events = 0;
    while (in.isReadable()) {
      int end = in.indexOf(in.readerIndex(), in.writerIndex(), (byte) '\n');
      if (end < 0) {
        break;
      }
      int line = end + 1 - in.readerIndex();
      byte first = in.getByte(in.readerIndex());
      if (first == 'M') {
        int whole = line + LiveClient.DATA_BYTES + 2;
        if (in.readableBytes() < whole) {
          break;
        }
        in.skipBytes(whole);
        events++;
        continue;
      }
      boolean isPing = first == 'P' && in.getByte(in.readerIndex() + 1) == 'I';
      in.skipBytes(line);
      if (isPing) {
        client.say(out -> out.writeCharSequence("PONG\r\n", StandardCharsets.US_ASCII));
      } else if (first == 'P') {
        client.isReady();
      }
    }
    if (events > 0) {
      client.heardEvents(events);
    }
  }

  @Override
  public void publish(int room, ByteBuf out) {
    out.writeCharSequence(
        "PUB r." + room + " " + LiveClient.DATA_BYTES + "\r\n", StandardCharsets.US_ASCII);
    out.writeCharSequence(DATA, StandardCharsets.US_ASCII);
    out.writeCharSequence("\r\n", StandardCharsets.US_ASCII);
  }
}
