package io.kodama.bench.live;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The NATS client protocol: text lines, with a payload after each {@code MSG} line. */
final class NatsProtocol implements PubSubProtocol {

  private static final String DATA = "x".repeat(LiveClient.DATA_BYTES);

  private final int[] watched;

  /**
   * @param watched the numbers of the rooms to watch
   */
  NatsProtocol(int... watched) {
    this.watched = watched.clone();
  }

  @Override
  public String path() {
    return "/";
  }

  @Override
  public @Nullable String subprotocol() {
    return null;
  }

  @Override
  public void onOpen(LiveClient client) {
    StringBuilder text = new StringBuilder("CONNECT {\"verbose\":false,\"pedantic\":false}\r\n");
    for (int room : watched) {
      text.append("SUB r.").append(room).append(' ').append(room + 1).append("\r\n");
    }
    text.append("PING\r\n");
    client.sendFrame(out -> out.writeCharSequence(text, StandardCharsets.US_ASCII));
  }

  @Override
  public void onData(LiveClient client, ByteBuf in) {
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
        client.sendFrame(out -> out.writeCharSequence("PONG\r\n", StandardCharsets.US_ASCII));
      } else if (first == 'P') {
        client.markReady();
      }
    }
    if (events > 0) {
      client.recordEvents(events);
    }
  }

  @Override
  public void encodePublish(int room, ByteBuf out) {
    out.writeCharSequence(
        "PUB r." + room + " " + LiveClient.DATA_BYTES + "\r\n", StandardCharsets.US_ASCII);
    out.writeCharSequence(DATA, StandardCharsets.US_ASCII);
    out.writeCharSequence("\r\n", StandardCharsets.US_ASCII);
  }
}
